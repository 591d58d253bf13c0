package io.clusterboot.manual;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import io.clusterboot.testsupport.Project;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the manual knows one release, which is the one that CI checks.
 */
class ReleaseNamesTests {

	private static final Path ROOT = Project.ROOT;

	@Test
	void versionsNamesTheReleaseAndItsCommit() {
		assertThat(ROOT.resolve("docs/reference/versions.md")).content().contains(Release.VERSION, Release.COMMIT);
	}

	@Test
	void onlyTheTablesOfStoredFormatsNameAnEarlierRelease() throws IOException {
		List<Path> pages = new ArrayList<>(Project.pages());
		pages.addAll(List.of(ROOT.resolve("README.md"), ROOT.resolve("CONTRIBUTING.md")));
		pages.remove(UpgradingPageTests.PAGE);
		List<String> mentions = new ArrayList<>();
		for (Path page : pages) {
			String heading = "";
			for (String line : Files.readAllLines(page)) {
				heading = line.startsWith("#") ? line : heading;
				if (Release.isAnotherNamedIn(line) && !(heading.matches("#+ Stored .*") && line.startsWith("|"))) {
					mentions.add(ROOT.relativize(page) + ": " + line);
				}
			}
		}
		assertThat(mentions).isEmpty();
	}

}
