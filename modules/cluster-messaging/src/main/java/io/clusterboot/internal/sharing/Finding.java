package io.clusterboot.internal.sharing;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

import io.clusterboot.internal.logging.Printable;

/**
 * A statement of a member for operators. On the wire, it is a line with tabs between its
 * fields. Later versions may append fields, and add states.
 *
 * @param state a word on which tools rely
 * @param detail a text for people
 */
public record Finding(String state, String detail) {

	private static final int MAX_SENT_LENGTH = 1000;

	public Finding(Enum<?> state, String detail) {
		this(nameOf(state), detail);
	}

	/** Returns a state as the endpoint and the meters show it. */
	public static String nameOf(Enum<?> state) {
		return nameOf(state.name());
	}

	/** Returns the name of a constant as the endpoint and the meters show it. */
	public static String nameOf(String constant) {
		return constant.toLowerCase(Locale.ROOT).replace('_', '-');
	}

	static String format(List<Finding> findings) {
		return findings.stream()
			.map((finding) -> finding.state + "\t" + Printable.of(finding.detail))
			.map((line) -> (line.length() > MAX_SENT_LENGTH) ? line.substring(0, MAX_SENT_LENGTH) + "..." : line)
			.collect(Collectors.joining("\n"));
	}

	static List<Finding> parse(String text) {
		return text.lines()
			.map((line) -> line.split("\t", -1))
			.filter((row) -> row.length > 1)
			.map((row) -> new Finding(row[0], row[1]))
			.toList();
	}

}
