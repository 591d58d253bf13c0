package io.clusterboot.system;

import java.time.Duration;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatNoException;

/**
 * Tests for {@link Fleet}.
 */
class FleetTests {

	private static final Duration EXPECTED = Duration.ofSeconds(3);

	@Test
	void aMeasuredTimeMayBeLongerThanExpected() {
		assertThatNoException().isThrownBy(() -> Fleet.printMeasurement("example", Duration.ofSeconds(16), EXPECTED));
	}

	@Test
	void aMeasuredTimeAboveTheLimitFails() {
		assertThatExceptionOfType(AssertionError.class)
			.isThrownBy(() -> Fleet.printMeasurement("example", Duration.ofMillis(16001), EXPECTED))
			.withMessageContaining("example");
	}

}
