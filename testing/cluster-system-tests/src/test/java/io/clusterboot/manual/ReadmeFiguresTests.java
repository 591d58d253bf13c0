package io.clusterboot.manual;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.clusterboot.testsupport.Project;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Compares each figure of the README with its table. A figure is the text of a link to
 * the section that has the table.
 */
class ReadmeFiguresTests {

	private static final Path ROOT = Project.ROOT;

	private static final String TOPOLOGIES = "docs/concepts/guarantees.md#by-topology";

	private static final String FIVE = "docs/measurements/membership.md#5-nodes";

	private static final String TWENTY_FIVE = "docs/measurements/membership.md#25-nodes";

	private static final String REDIS = "docs/measurements/benchmarks.md#against-redis";

	private static final String TAKEOVER = "docs/measurements/reliability.md#takeover-of-a-singleton";

	private static final String HAZELCAST = "docs/measurements/benchmarks.md#against-hazelcast";

	private static final String START = "docs/measurements/start-up.md#results";

	private static final String SECRET = "docs/measurements/start-up.md#a-shared-secret";

	private static final String SIZE = "docs/measurements/start-up.md#size";

	/** The sources of the figures, in the order of the README. */
	private static final List<Source> LIMITS = List.of(
			new Source(TOPOLOGIES, "the leader fails", "two seed nodes and a witness", Unit.SECONDS),
			new Source(TOPOLOGIES, "all members start after a crash", "no seed nodes", Unit.SECONDS));

	/** Each row has the same measure for each system, in both sizes. */
	private static final List<Source> MEMBERSHIP = Stream
		.of("form, s", "join, s", "leave: reported", "crash: removed", "silent node: removed", "idle: processor time")
		.flatMap((row) -> Stream.of("Cluster Boot", "Pekko", "ScaleCube")
			.flatMap((system) -> Stream.of(FIVE, TWENTY_FIVE)
				.map((size) -> new Source(size, row, system,
						row.startsWith("idle") ? Unit.MILLISECONDS : Unit.SECONDS))))
		.toList();

	private static final List<Source> OTHERS = List.of(
			new Source(REDIS, "free lock", "Cluster Boot", Unit.MICROSECONDS),
			new Source(REDIS, "free lock", "Redis", Unit.MICROSECONDS),
			new Source(REDIS, "exchange call, µs", "Cluster Boot", Unit.MICROSECONDS),
			new Source(REDIS, "exchange call, µs", "Redis", Unit.MICROSECONDS),
			new Source(REDIS, "exchange calls with 16", "Cluster Boot", Unit.PLAIN),
			new Source(REDIS, "exchange calls with 16", "Redis", Unit.PLAIN),
			new Source(REDIS, "one event", "Cluster Boot", Unit.MICROSECONDS),
			new Source(REDIS, "one event", "Redis", Unit.MICROSECONDS),
			new Source(TAKEOVER, "only a witness", "killed", Unit.SECONDS),
			new Source(TAKEOVER, "only a witness", "killed, and was the leader", Unit.SECONDS),
			new Source(HAZELCAST, "entity call, µs", "Cluster Boot", Unit.MICROSECONDS),
			new Source(HAZELCAST, "entity call, µs", "Hazelcast", Unit.MICROSECONDS),
			new Source(START, "time", "added", Unit.MILLISECONDS),
			new Source(START, "time", "`plain`", Unit.MILLISECONDS),
			new Source(SECRET, "time", "added", Unit.MILLISECONDS), new Source(SIZE, "jars", "added", Unit.MEGABYTES),
			new Source(SIZE, "memory", "added", Unit.MEBIBYTES));

	private static final Pattern FIGURE = Pattern.compile("\\[\\d[^]]*]\\([^)]*\\)");

	/** Blocks of code, code within a line, and the destinations of links. */
	private static final Pattern NOT_PROSE = Pattern.compile("(?s)```.*?```|`[^`\\n]*`|]\\([^)\\s]*\\)");

	/** A number with a unit, or one that is too large for a version or a port. */
	private static final Pattern QUANTITY = Pattern
		.compile("\\d ?(%|([µunm]?s|min|[KMG]i?B|(second|minute|time)s?|thousand|million|(\\w+ )?per)\\b)|\\d,\\d{3}");

	@Test
	void eachFigureIsThatOfItsTable() throws IOException {
		List<String> expected = new ArrayList<>();
		for (Source source : Stream.of(LIMITS, MEMBERSHIP, OTHERS).flatMap(List::stream).toList()) {
			expected.add("[" + source.figure() + "](" + source.link() + ")");
		}
		assertThat(FIGURE.matcher(readme()).results().map(MatchResult::group)).containsExactlyElementsOf(expected);
	}

	@Test
	void noFigureLacksASource() throws IOException {
		String rest = NOT_PROSE.matcher(FIGURE.matcher(readme()).replaceAll("")).replaceAll("");
		assertThat(rest.lines().filter(QUANTITY.asPredicate())).as("lines with a figure that links to no table")
			.isEmpty();
		assertThat(section(rest, "figures")).isNotEmpty().noneMatch((line) -> line.matches(".*\\d.*"));
	}

	private static String readme() throws IOException {
		return Files.readString(ROOT.resolve("README.md"));
	}

	private static List<String> section(String page, String anchor) {
		return page.lines()
			.dropWhile((line) -> !line.toLowerCase(Locale.ROOT).replace(' ', '-').matches("#+-" + anchor))
			.skip(1)
			.takeWhile((line) -> !line.startsWith("#"))
			.toList();
	}

	/** A cell in the first table of a section, by the starts of its row and column. */
	private record Source(String link, String row, String column, Unit unit) {

		/** The first number of a cell, or the median of "minimum - median - maximum". */
		private static final Pattern VALUE = Pattern.compile("^(?:[\\d,.]+ - )?(\\d+(?:[,.]\\d+)*)");

		String figure() throws IOException {
			String[] place = this.link.split("#", 2);
			List<List<String>> table = section(Files.readString(ROOT.resolve(place[0])), place[1]).stream()
				.dropWhile((line) -> !line.startsWith("|"))
				.takeWhile((line) -> line.startsWith("|"))
				.map((line) -> Stream.of(line.split("\\|")).skip(1).map(String::strip).toList())
				.toList();
			List<String> cells = table.get(indexOf(this.row, table.stream().map((line) -> line.get(0)).toList()));
			String cell = cells.get(indexOf(this.column, table.get(0)));
			assertThat(cell).as("%s", this).containsPattern(VALUE);
			return this.unit.format(VALUE.matcher(cell).results().findFirst().orElseThrow().group(1));
		}

		private int indexOf(String start, List<String> names) {
			return names.indexOf(names.stream()
				.filter((name) -> name.startsWith(start))
				.findFirst()
				.orElseThrow(() -> new AssertionError(this.link + " has no '" + start + "' among " + names)));
		}

	}

	private enum Unit {

		SECONDS, MILLISECONDS, MICROSECONDS, MEGABYTES, MEBIBYTES, PLAIN;

		String format(String value) {
			return switch (this) {
				case SECONDS -> value + " s";
				case MILLISECONDS -> value + " ms";
				case MICROSECONDS -> value + " µs";
				case MEGABYTES -> value + " MB";
				case MEBIBYTES -> value + " MiB";
				case PLAIN -> value;
			};
		}

	}

}
