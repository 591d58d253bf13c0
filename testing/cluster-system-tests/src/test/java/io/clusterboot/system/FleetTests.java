package io.clusterboot.system;

import java.time.Duration;
import java.util.List;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatNoException;

/**
 * Tests for {@link Fleet}.
 */
class FleetTests {

	private static final Duration LIMIT = Duration.ofSeconds(3);

	private static final Duration TOO_LONG = LIMIT.plusMillis(1);

	@Test
	void aTimeMayReachItsLimit() {
		assertThatNoException().isThrownBy(() -> Fleet.assertWithin("example", LIMIT, LIMIT));
	}

	@Test
	void aTimeAboveItsLimitFails() {
		assertThatExceptionOfType(AssertionError.class).isThrownBy(() -> Fleet.assertWithin("example", TOO_LONG, LIMIT))
			.withMessageContaining("example");
	}

	@Test
	void oneRoundWithinTheLimitIsEnough() {
		assertThatNoException()
			.isThrownBy(() -> Fleet.assertBestWithin("example", List.of(TOO_LONG, LIMIT, TOO_LONG), LIMIT));
	}

	@Test
	void roundsThatAllExceedTheLimitFail() {
		assertThatExceptionOfType(AssertionError.class)
			.isThrownBy(() -> Fleet.assertBestWithin("example", List.of(TOO_LONG, TOO_LONG), LIMIT))
			.withMessageContaining("example, best of [3001, 3001]");
	}

}
