package io.clusterboot.internal.jobs;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

import io.clusterboot.internal.health.WatchdogSettings;
import io.clusterboot.internal.jobs.schedule.IntervalPolicy;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;
import static org.mockito.BDDMockito.then;
import static org.mockito.Mockito.mock;

/** Tests when a run is slow, and whose thread is interrupted. */
@Tag("slow")
@Tag("patient")
class WatchedRunTests {

	private final JobReports reports = mock();

	@ParameterizedTest
	@CsvSource({ "PT1S,,,PT1M", "PT10M,,,PT10M", "P1D,,,PT6H", "P1D,PT1H,,PT2H", "P1D,PT1S,,PT1M", "PT1S,PT5M,,PT10M",
			"PT1S,PT1S,PT3H,PT3H" })
	void aRunIsSlowAfterTheTimeThatIsKnownOfItsJob(Duration interval, Duration longest, Duration own, Duration slow) {
		given(this.reports.longestSuccess("job")).willReturn(Optional.ofNullable(longest));
		assertThat(run(interval, own).slowAfter(WatchdogSettings.DEFAULT)).isEqualTo(slow);
	}

	@Test
	void aRunThatHasEndedLeavesItsThreadAndItsRecordAlone() {
		WatchedRun run = run(Duration.ofSeconds(1), null);
		assertThat(run.end(null)).isNull();
		run.interrupt();
		run.onReported("on thread 'main'");
		assertThat(Thread.interrupted()).isFalse();
		then(this.reports).shouldHaveNoInteractions();
	}

	private WatchedRun run(Duration interval, Duration maxRunTime) {
		IntervalPolicy policy = new IntervalPolicy(true, interval, Duration.ZERO);
		return new WatchedRun("job",
				new Timetable(policy, maxRunTime, Clock.systemUTC(), Instant.EPOCH, "run", "bean", false), this.reports,
				() -> false);
	}

}
