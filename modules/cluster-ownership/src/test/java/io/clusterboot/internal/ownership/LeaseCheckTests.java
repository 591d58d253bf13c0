package io.clusterboot.internal.ownership;

import io.clusterboot.internal.runtime.LeaseClock;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class LeaseCheckTests {

	private long monotonic = 10;

	private long timeOfDay = 1_000_000;

	private int questions;

	private final LeaseClock clock = new LeaseClock(() -> this.monotonic, () -> this.timeOfDay);

	private final LeaseCheck check = new LeaseCheck(() -> this.monotonic, () -> this.timeOfDay, () -> {
		this.questions++;
		return 2510 - this.clock.now();
	});

	@Test
	void asksTheSessionOnceForEachLease() {
		assertThat(isValidAfter(0, 0)).isTrue();
		assertThat(isValidAfter(2499, 2499)).isTrue();
		assertThat(this.questions).isOne();
		assertThat(isValidAfter(1, 0)).isFalse();
	}

	@Test
	void noticesASuspension() {
		assertThat(isValidAfter(0, 0)).isTrue();
		assertThat(isValidAfter(1, 2500)).isFalse();
	}

	@Test
	void noticesASuspensionAfterTheClockWasSetBack() {
		assertThat(isValidAfter(0, 0)).isTrue();
		assertThat(isValidAfter(1, -60_000)).isTrue();
		assertThat(isValidAfter(1, 60_000)).isFalse();
	}

	private boolean isValidAfter(long monotonic, long timeOfDay) {
		this.monotonic += monotonic;
		this.timeOfDay += timeOfDay;
		return this.check.isValid();
	}

}
