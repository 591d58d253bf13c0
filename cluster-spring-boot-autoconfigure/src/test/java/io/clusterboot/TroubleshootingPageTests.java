package io.clusterboot;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.clusterboot.testsupport.Project;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the page for operators lists each warning and error that the modules for
 * applications log.
 */
class TroubleshootingPageTests {

	private static final Path ROOT = Path.of("..");

	private static final Path PAGE = ROOT.resolve("docs/reference/troubleshooting.md");

	private static final List<String> MODULES = List.of("cluster-core", "cluster-messaging", "cluster-ownership",
			"cluster-spring", "cluster-stores", "cluster-spring-boot-autoconfigure", "lighthouse");

	/** One of the log lines with which an item of a list begins, and its level. */
	private static final Pattern LISTED_LINE = Pattern.compile("(?:^- |\\G(?!^), )(ERROR |INFO )?`([^`]+)`");

	/** A statement that logs a warning or an error. */
	private static final Pattern STATEMENT = Pattern
		.compile("(?:\\.(?:warn|warnOnce|error)\\(|Severity\\.(?:WARN|ERROR),)[^;]*;");

	/** A text, with the concatenations that only break a line. */
	private static final Pattern TEXT = Pattern.compile("\"((?:[^\"\\\\]|\\\\.)*)\"");

	private static final Pattern ID = Pattern.compile("(?:membership|network|messaging|ownership|entities)\\.[a-z-]+");

	/** A notice of the engine that operators can see. Its id lacks the first part. */
	private static final Pattern ENGINE_NOTICE = Pattern
		.compile("(?:\\snotice|membership\\.notice|Output\\.Notice)\\((?!Output.Severity.DEBUG)[^\";]*\"([a-z-]+)");

	private static final Pattern LINE_BREAK = Pattern.compile("\"\\s*\\+\\s*\"");

	@Test
	void pageListsEachWarningAndError() throws IOException {
		List<Pattern> listed = listedLines();
		assertThat(loggedLines()).hasSizeGreaterThan(20)
			.filteredOn((line) -> listed.stream().noneMatch((pattern) -> pattern.matcher(line).lookingAt()))
			.as("not in %s", PAGE)
			.isEmpty();
	}

	@Test
	void pageExplainsEachNoticeByItsId() throws IOException {
		Set<String> ids = new TreeSet<>();
		for (String source : sources()) {
			ENGINE_NOTICE.matcher(source).results().forEach((id) -> ids.add("membership." + id.group(1)));
			if (!source.contains(" LegacyProperties(")) {
				Pattern.compile("\"(" + ID + ")\"").matcher(source).results().forEach((id) -> ids.add(id.group(1)));
			}
		}
		assertThat(
				Pattern.compile("\\[(" + ID + ")]").matcher(Files.readString(PAGE)).results().map((id) -> id.group(1)))
			.hasSizeGreaterThan(20)
			.hasSameElementsAs(ids);
	}

	/**
	 * Returns the warnings and errors of the page, in which "..." stands for any text.
	 */
	private static List<Pattern> listedLines() throws IOException {
		return Files.readAllLines(PAGE)
			.stream()
			.takeWhile((row) -> !row.equals("## Alerts"))
			.flatMap((row) -> LISTED_LINE.matcher(row).results())
			.filter((line) -> !"INFO ".equals(line.group(1)))
			.map((line) -> toPattern(line.group(2)))
			.toList();
	}

	private static Pattern toPattern(String line) {
		String[] parts = line.split(" ?\\.\\.\\. ?", -1);
		return Pattern.compile(String.join(".*", Stream.of(parts).map(Pattern::quote).toList()));
	}

	private static List<String> loggedLines() throws IOException {
		List<String> lines = new ArrayList<>();
		for (String source : sources()) {
			STATEMENT.matcher(source).results().forEach((statement) -> addText(statement.group(), lines));
		}
		return lines;
	}

	private static List<String> sources() throws IOException {
		List<String> sources = new ArrayList<>();
		for (String module : MODULES) {
			try (Stream<Path> files = Files.walk(Project.module(module).resolve("src/main/java"))) {
				for (Path file : files.filter((path) -> path.toString().endsWith(".java")).toList()) {
					sources.add(Files.readString(file));
				}
			}
		}
		return sources;
	}

	/** Adds the text of a statement, in which an underscore stands for each value. */
	private static void addText(String statement, List<String> lines) {
		Matcher texts = TEXT.matcher(LINE_BREAK.matcher(statement).replaceAll(""));
		List<String> parts = new ArrayList<>();
		while (texts.find()) {
			parts.add(texts.group(1).replace("{}", "_"));
		}
		if (!parts.isEmpty() && (statement.startsWith("Severity") || ID.matcher(parts.get(0)).matches())) {
			// the first text is the id of a notice
			parts.remove(0);
		}
		parts.removeIf((part) -> part.isEmpty() && statement.startsWith(".warnOnce"));
		String line = String.join("_", parts);
		if (line.chars().anyMatch(Character::isLetter)) {
			lines.add(line);
		}
	}

}
