package io.clusterboot.internal.runtime;

import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link LeaseClock}.
 */
class LeaseClockTests {

	private long monotonic = 1000;

	private long timeOfDay = 5_000_000;

	private final LeaseClock clock = new LeaseClock(() -> this.monotonic, () -> this.timeOfDay);

	@Test
	void countsTheTimeDuringWhichTheMachineWasSuspended() {
		pass(500, 500);
		assertThat(this.clock.now()).isEqualTo(1500);
		pass(100, 60_100);
		assertThat(this.clock.now()).isEqualTo(61_600);
		assertThat(this.clock.suspended()).isEqualTo(60_000);
		pass(100, 100);
		assertThat(this.clock.now()).isEqualTo(61_700);
	}

	@Test
	void neverGoesBackWhenTheTimeOfDayIsCorrected() {
		pass(100, 600);
		assertThat(this.clock.now()).isEqualTo(1100);
		pass(100, -60_000);
		assertThat(this.clock.now()).isEqualTo(1200);
	}

	@Test
	void aPauseBetweenTheReadingsOfTheTwoClocksIsNoSuspension() {
		AtomicLong pause = new AtomicLong();
		LongSupplier paused = () -> {
			long time = this.monotonic;
			pass(pause.get(), pause.getAndSet(0));
			return time;
		};
		for (LeaseClock clock : List.of(new LeaseClock(paused, () -> this.monotonic),
				new LeaseClock(() -> this.monotonic, paused))) {
			pause.set(5000);
			clock.now();
			clock.now();
			assertThat(clock.suspended()).isZero();
		}
	}

	private void pass(long monotonic, long timeOfDay) {
		this.monotonic += monotonic;
		this.timeOfDay += timeOfDay;
	}

}
