package io.clusterboot.benchmarks.fleet;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class JournalTests {

	private final Journal journal = Journal.parse("""
			1000 1 RUN second@a
			2000 1 RUN second@b
			5000 3 RUN minute@b
			9500 2 RUN second@c
			9000 2 RUN second@b
			""");

	@Test
	void countsRunsOfOneJobWithTheSameDueTime() {
		assertThat(this.journal.doubledRuns()).isOne();
	}

	@Test
	void findsThePauseOfTheQuickJobAlsoAtTheEnds() {
		assertThat(this.journal.longestPause(0, 10_000)).isEqualTo(7_000);
		assertThat(this.journal.longestPause(4_000, 10_000)).isEqualTo(5_000);
		assertThat(this.journal.longestPause(0, 20_000)).isEqualTo(10_500);
	}

	@Test
	void countsMovesFromTheOwnerBeforeThePeriod() {
		assertThat(this.journal.jobMoves(8_000)).isOne();
		assertThat(this.journal.jobMoves(9_200)).isZero();
	}

}
