package io.clusterboot.manual;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import io.clusterboot.testsupport.Project;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the page about upgrading starts from the release, and leaves the steps to
 * the changelog.
 */
class UpgradingPageTests {

	static final Path PAGE = Project.ROOT.resolve("docs/reference/upgrading.md");

	@Test
	void namesTheReleaseAndLinksToTheChangelog() {
		assertThat(PAGE).content().contains(Release.VERSION, "](../../CHANGELOG.md");
	}

	@Test
	void namesEarlierReleasesInUpToOneSentence() throws IOException {
		assertThat(Files.readString(PAGE).split("\\.\\s|\\n", -1)).filteredOn(Release::isAnotherNamedIn)
			.hasSizeLessThanOrEqualTo(1);
	}

}
