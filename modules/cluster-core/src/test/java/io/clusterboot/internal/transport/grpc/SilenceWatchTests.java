package io.clusterboot.internal.transport.grpc;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import io.clusterboot.internal.time.Timings;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link SilenceWatch}.
 */
class SilenceWatchTests {

	private static final int LONG = 100;

	private final SilenceWatch watch = new SilenceWatch(Timings.usual());

	@Test
	void endsAConversationWithinTenSecondsOfTheLastHeartbeat() {
		assertThat(this.watch.onTick(true, true)).isFalse();
		List<Boolean> verdicts = silence(this.watch, LONG);
		assertThat((verdicts.indexOf(true) + 2) * SilenceWatch.TICK_MS).isBetween(8000L, 9000L);
	}

	@Test
	void waitsLongerIfLongerPausesAreTolerated() {
		assertThat(silence(new SilenceWatch(Timings.withAcceptablePause(Duration.ofSeconds(19))), 40))
			.containsOnlyOnce(true)
			.endsWith(true);
	}

	@Test
	void waitsLongerByTheTimeoutFactor() {
		assertThat(silence(new SilenceWatch(Timings.withFactor(4)), 32)).containsOnlyOnce(true).endsWith(true);
	}

	@Test
	void waitsLongerWhileThisProcessIsLate() {
		assertThat(silence(new SilenceWatch(Timings.veryLate()), 24)).containsOnlyOnce(true).endsWith(true);
	}

	@Test
	void waitsWhileALargeMessageArrives() {
		for (int i = 0; i < LONG; i++) {
			assertThat(silence(this.watch, SilenceWatch.SILENT_TICKS - 1)).containsOnly(false);
			assertThat(this.watch.onTick(true, true)).isFalse();
		}
	}

	@Test
	void countsNoSilenceOfAnUnreachableMember() {
		silence(this.watch, SilenceWatch.SILENT_TICKS - 1);
		for (int i = 0; i < LONG; i++) {
			assertThat(this.watch.onTick(false, false)).isFalse();
		}
		assertThat(silence(this.watch, LONG).indexOf(true)).isEqualTo(SilenceWatch.SILENT_TICKS - 1);
	}

	private static List<Boolean> silence(SilenceWatch watch, int ticks) {
		List<Boolean> verdicts = new ArrayList<>();
		for (int i = 0; i < ticks; i++) {
			verdicts.add(watch.onTick(false, true));
		}
		return verdicts;
	}

}
