package io.clusterboot.spring.autoconfigure.ownership;

import java.nio.file.Path;

import io.clusterboot.spring.OnOneMember;
import io.clusterboot.spring.autoconfigure.AheadOfTime;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that {@link OnOneMember} guards an application that starts from generated code.
 */
@Tag("long")
class GuardedAheadOfTimeTests {

	@Test
	void theGeneratedInitializerKeepsTheGuards(@TempDir Path directory) throws Exception {
		assertThat(AheadOfTime.run(GuardedAotApplication.class, directory)).contains("Starting AOT-processed",
				"The guards have held");
	}

}
