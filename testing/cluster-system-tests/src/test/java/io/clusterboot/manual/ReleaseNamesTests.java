package io.clusterboot.manual;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import io.clusterboot.testsupport.Project;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the table of the releases has their commits.
 */
class ReleaseNamesTests {

	private static final Path ROOT = Project.ROOT;

	private static final Path VERSIONS = ROOT.resolve("docs/reference/versions.md");

	private static final Pattern ROW = Pattern.compile("(?m)^\\| (\\d\\S+) \\| ([0-9a-f]{8}) \\|$");

	private static final Pattern ENTRY_OF_THE_SCRIPT = Pattern.compile("\\[(\\d\\S+)]=([0-9a-f]{8})");

	@Test
	void tableHasTheReleasesThatCiChecks() throws IOException {
		Map<String, String> checked = commits(ROOT.resolve(".ci/released"), ENTRY_OF_THE_SCRIPT);
		assertThat(commits(VERSIONS, ROW)).isNotEmpty().isEqualTo(checked);
	}

	private static Map<String, String> commits(Path file, Pattern entry) throws IOException {
		return entry.matcher(Files.readString(file))
			.results()
			.collect(Collectors.toMap((match) -> match.group(1), (match) -> match.group(2)));
	}

}
