package io.clusterboot;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.clusterboot.testsupport.Project;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the manual calls the releases by their names, and that one table has their
 * commits.
 */
class ReleaseNamesTests {

	private static final Path ROOT = Path.of("../..");

	private static final Path VERSIONS = ROOT.resolve("docs/reference/versions.md");

	private static final Pattern ROW = Pattern.compile("(?m)^\\| (\\d\\S+) \\| ([0-9a-f]{8}) \\|$");

	private static final Pattern ENTRY_OF_THE_SCRIPT = Pattern.compile("\\[(\\d\\S+)]=([0-9a-f]{8})");

	@Test
	void tableHasTheReleasesThatCiChecks() throws IOException {
		Map<String, String> checked = commits(ROOT.resolve(".ci/released"), ENTRY_OF_THE_SCRIPT);
		assertThat(commits(VERSIONS, ROW)).isNotEmpty().isEqualTo(checked);
	}

	@Test
	void noOtherPageNamesTheirCommits() throws IOException {
		String[] commits = commits(VERSIONS, ROW).values().toArray(String[]::new);
		List<Path> pages = new ArrayList<>(List.of(ROOT.resolve("README.md"), ROOT.resolve("CHANGELOG.md")));
		try (Stream<Path> files = Project.pages().stream()) {
			files.filter((file) -> file.toString().endsWith(".md") && !file.equals(VERSIONS)).forEach(pages::add);
		}
		for (Path page : pages) {
			// Git does not know the names, so a command may have a commit.
			assertThat(Files.readAllLines(page)).filteredOn((line) -> !line.startsWith("git "))
				.filteredOn((line) -> Stream.of(commits).anyMatch(line::contains))
				.as("lines of %s with a commit in place of its name in %s", page, VERSIONS)
				.isEmpty();
		}
	}

	private static Map<String, String> commits(Path file, Pattern entry) throws IOException {
		return entry.matcher(Files.readString(file))
			.results()
			.collect(Collectors.toMap((match) -> match.group(1), (match) -> match.group(2)));
	}

}
