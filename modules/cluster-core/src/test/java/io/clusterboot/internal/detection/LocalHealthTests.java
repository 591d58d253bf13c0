package io.clusterboot.internal.detection;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link LocalHealth}.
 */
class LocalHealthTests {

	private final LocalHealth health = new LocalHealth();

	@Test
	void aNewNodeIsHealthy() {
		assertThat(this.health.score()).isZero();
		assertThat(this.health.mayStartAccusation()).isTrue();
		assertThat(this.health.stretch(3000)).isEqualTo(3000);
	}

	@Test
	void theScoreStaysBetweenZeroAndWorst() {
		this.health.improve();
		assertThat(this.health.score()).isZero();
		worsen(20);
		assertThat(this.health.score()).isEqualTo(LocalHealth.WORST);
		for (int i = 0; i < 8; i++) {
			this.health.improve();
		}
		assertThat(this.health.score()).isZero();
	}

	@Test
	void aNodeWithAScoreOfFourStartsNoAccusation() {
		worsen(3);
		assertThat(this.health.mayStartAccusation()).isTrue();
		worsen(1);
		assertThat(this.health.mayStartAccusation()).isFalse();
		this.health.improve();
		assertThat(this.health.mayStartAccusation()).isTrue();
	}

	@Test
	void theScoreStretchesTimeoutsUpToThreefold() {
		worsen(4);
		assertThat(this.health.stretch(3000)).isEqualTo(6000);
		worsen(4);
		assertThat(this.health.stretch(3000)).isEqualTo(9000);
	}

	private void worsen(int times) {
		for (int i = 0; i < times; i++) {
			this.health.worsen();
		}
	}

}
