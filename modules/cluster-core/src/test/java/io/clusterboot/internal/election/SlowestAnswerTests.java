package io.clusterboot.internal.election;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link SlowestAnswer}.
 */
class SlowestAnswerTests {

	private final SlowestAnswer slowest = new SlowestAnswer();

	@Test
	void quickAnswersHardlyExtendAWait() {
		this.slowest.onAnswer(0, 2);
		assertThat(this.slowest.extend(1700)).isEqualTo(1704);
	}

	@Test
	void aLateAnswerCountsForFifteenSeconds() {
		this.slowest.onAnswer(0, 1000);
		this.slowest.onAnswer(15_000, 15_002);
		assertThat(this.slowest.extend(1700)).isEqualTo(3700);
		this.slowest.onAnswer(16_000, 16_002);
		assertThat(this.slowest.extend(1700)).isEqualTo(1704);
	}

	@Test
	void aWaitAtMostTriples() {
		this.slowest.onAnswer(0, 60_000);
		assertThat(this.slowest.extend(1700)).isEqualTo(5100);
	}

}
