package io.clusterboot.manual;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.clusterboot.testsupport.Project;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the id in a log line leads to the page for operators, and that the page has
 * no other.
 */
class TroubleshootingPageTests {

	private static final Path ROOT = Project.ROOT;

	private static final Path PAGE = ROOT.resolve("docs/reference/troubleshooting.md");

	private static final Pattern ID = Pattern.compile("(?:membership|network|messaging|ownership|entities)\\.[a-z-]+");

	/** A notice of the engine that operators can see. Its id lacks the first part. */
	private static final Pattern ENGINE_NOTICE = Pattern
		.compile("(?:\\snotice|membership\\.notice|Output\\.Notice)\\((?!Output.Severity.DEBUG)[^\";]*\"([a-z-]+)");

	@Test
	void thePageHasTheIdsOfTheNotices() throws IOException {
		Set<String> ids = new TreeSet<>();
		for (String source : sources()) {
			ENGINE_NOTICE.matcher(source).results().forEach((id) -> ids.add("membership." + id.group(1)));
			Pattern.compile("\"(" + ID + ")\"").matcher(source).results().forEach((id) -> ids.add(id.group(1)));
		}
		assertThat(
				Pattern.compile("\\[(" + ID + ")]").matcher(Files.readString(PAGE)).results().map((id) -> id.group(1)))
			.isNotEmpty()
			.hasSameElementsAs(ids);
	}

	private static List<String> sources() throws IOException {
		List<String> sources = new ArrayList<>();
		for (Path module : Stream.concat(Project.libraries().stream(), Stream.of(Project.module("lighthouse")))
			.toList()) {
			try (Stream<Path> files = Files.walk(module.resolve("src/main/java"))) {
				for (Path file : files.filter((path) -> path.toString().endsWith(".java")).toList()) {
					sources.add(Files.readString(file));
				}
			}
		}
		return sources;
	}

}
