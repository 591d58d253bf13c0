package io.clusterboot.spring.autoconfigure.diagnostics;

import io.clusterboot.testsupport.Project;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link MissingModuleCheck} with all modules that the starter brings. */
class MissingModuleCheckTests {

	@Test
	void knowsTheModuleOfEachPropertyOfAFeature() {
		assertThat(MissingModuleCheck.MODULES).containsOnlyKeys(MissingModuleCheck.presentNames(null));
		assertThat(Project.features()).map((module) -> module.getFileName().toString())
			.containsAll(MissingModuleCheck.MODULES.values());
	}

}
