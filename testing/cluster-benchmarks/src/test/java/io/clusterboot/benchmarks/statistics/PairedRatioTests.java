package io.clusterboot.benchmarks.statistics;

import java.util.List;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link PairedRatio}.
 */
class PairedRatioTests {

	@Test
	void ignoresChangesThatAffectBothSeries() {
		assertThat(PairedRatio.of(List.of(110L, 220L, 440L), List.of(100L, 200L, 400L)))
			.isEqualTo(new PairedRatio(1.1, 1.1, 1.1));
	}

	@Test
	void usesTheDistributionOfStudentForTheInterval() {
		// The upper limit is exp(t * ln 2 / sqrt 3), with t = 4.303 for three rounds.
		assertThat(PairedRatio.of(List.of(50L, 100L, 200L), List.of(100L, 100L, 100L)))
			.isEqualTo(new PairedRatio(0.179, 1, 5.595));
	}

}
