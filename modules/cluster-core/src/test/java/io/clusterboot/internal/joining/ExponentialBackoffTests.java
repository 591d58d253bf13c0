package io.clusterboot.internal.joining;

import io.clusterboot.internal.ExponentialBackoff;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ExponentialBackoff}.
 */
class ExponentialBackoffTests {

	private final ExponentialBackoff backoff = new ExponentialBackoff(50);

	@Test
	void pausesDoubleUpToTheLimitUntilTheReset() {
		for (long expected : new long[] { 50, 100, 200, 300, 300 }) {
			assertThat(this.backoff.next(300)).isEqualTo(expected);
		}
		this.backoff.reset();
		assertThat(this.backoff.next(300)).isEqualTo(50);
	}

	@Test
	void aHigherLimitContinuesFromTheLowerOne() {
		for (int i = 0; i < 5; i++) {
			this.backoff.next(300);
		}
		assertThat(this.backoff.next(1000)).isEqualTo(300);
		assertThat(this.backoff.next(1000)).isEqualTo(600);
	}

}
