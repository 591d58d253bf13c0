package io.clusterboot.system;

import java.util.List;

import io.clusterboot.manual.Release;
import io.clusterboot.system.UpgradeSteps.Kind;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** Tests for {@link UpgradeSteps}. */
class UpgradeStepsTests {

	private static final String CHANGELOG = """
			## [Unreleased]
			### Upgrade steps
			#### Replace `clusterboot.old`
			### Changed
			#### Not a step
			## [%s] - 2027-01-01
			### Upgrade steps
			#### A step of the release
			""".formatted(Release.VERSION);

	private final UpgradeSteps steps = new UpgradeSteps("""
			# A comment
			[Replace clusterboot.old]
			property clusterboot.old
			api Old
			api New#bind
			""", CHANGELOG);

	@Test
	void listOfThisBuildHasOnlyStepsOfTheChangelog() {
		assertThatNoException().isThrownBy(UpgradeSteps::read);
	}

	@Test
	void listedChangesPass() {
		assertThatNoException()
			.isThrownBy(() -> this.steps.assertListsExactly(Kind.API, List.of("Old#first", "Old#second", "New#bind")));
	}

	@Test
	void changeWithoutAnEntryFails() {
		assertThatThrownBy(
				() -> this.steps.assertListsExactly(Kind.PROPERTY, List.of("clusterboot.old", "clusterboot.other")))
			.hasMessageContaining("property clusterboot.other");
	}

	@Test
	void entryThatMatchesNothingFails() {
		assertThatThrownBy(() -> this.steps.assertListsExactly(Kind.API, List.of("Old#first")))
			.hasMessageContaining("api New#bind");
	}

	@Test
	void entryCoversNeitherALongerNameNorAnotherKind() {
		assertThat(this.steps.covers(Kind.API, "New#bindLists")).isFalse();
		assertThat(this.steps.covers(Kind.PROPERTY, "clusterboot.old.timeout")).isFalse();
		assertThat(this.steps.covers(Kind.METER, "clusterboot.old")).isFalse();
	}

	@ParameterizedTest
	@ValueSource(strings = { "Unknown", "Not a step", "A step of the release" })
	void stepThatTheChangelogLacksSinceTheReleaseFails(String title) {
		assertThatThrownBy(() -> new UpgradeSteps("[" + title + "]\napi Old", CHANGELOG))
			.hasMessageContaining("upgrade steps in CHANGELOG.md");
	}

	@Test
	void entryWithoutAStepFails() {
		assertThatThrownBy(() -> new UpgradeSteps("api Old", CHANGELOG))
			.hasMessageContaining("follows the [title] of a step");
	}

	@ParameterizedTest
	@ValueSource(strings = { "apis Old", "api" })
	void entryWithoutAKindOrANameFails(String entry) {
		assertThatThrownBy(() -> new UpgradeSteps("[Replace clusterboot.old]\n" + entry, CHANGELOG))
			.hasMessageContaining("is not one of");
	}

}
