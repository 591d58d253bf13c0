package io.clusterboot.internal.jobs.schedule;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

/**
 * Opens the checkpoints that a node of commit 439da3da has saved for the jobs of
 * {@code cluster-system-tests/released-application}. They are format version 1, so they
 * never change.
 */
class FirstReleaseCheckpointTests {

	private static final Instant NOW = Instant.parse("2026-12-28T07:16:41.500Z");

	static Stream<Arguments> checkpoints() {
		return Stream.of(
				arguments("report 0/5 * * * * *=1798442200000", List.of(cron("report", "work", "0/5", "UTC")),
						List.of("2026-12-28T07:16:45Z")),
				arguments("unnamed 1/5 * * * * *=1798442196000", List.of(cron("unnamed", "methods", "1/5", "UTC")),
						List.of("2026-12-28T07:16:41Z")),
				arguments("run 2/5 * * * * *=1798442197000", List.of(cron("run", "unnamedClass", "2/5", "Asia/Tokyo")),
						List.of("2026-12-28T07:16:42Z")),
				arguments("first 3/5 * * * * *=1798442198000;second 4/5 * * * * *=1798442199000",
						List.of(cron("first", "namedClass", "3/5", "UTC"), cron("second", "namedClass", "4/5", "UTC")),
						List.of("2026-12-28T07:16:43Z", "2026-12-28T07:16:44Z")),
				arguments("run 4/5 * * * * *=1798442199000;run 4/5 * * * * *#2=1798442199000",
						List.of(cron("run", "northTenant", "4/5", "UTC"), cron("run", "southTenant", "4/5", "UTC")),
						List.of("2026-12-28T07:16:44Z", "2026-12-28T07:16:44Z")),
				arguments("delayed=1798442200669", List.of(delay("delayed", "methods", Duration.ofSeconds(8))),
						List.of("2026-12-28T07:16:48.669Z")),
				arguments("inventory=1798442151578", List.of(delay("inventory", "work", Duration.ofDays(1))),
						List.of("2026-12-29T07:15:51.578Z")));
	}

	@ParameterizedTest
	@MethodSource("checkpoints")
	void jobsContinueAfterTheirLastRunsAndPassThemOn(String checkpoint, List<Schedule> schedules,
			List<String> nextRuns) {
		RunLedger ledger = new RunLedger(checkpoint, schedules, false, NOW);
		assertThat(ledger.isDamaged()).isFalse();
		assertThat(schedules)
			.map((schedule) -> String.valueOf(schedule.policy().due(ledger.get(schedule), Instant.EPOCH, NOW)))
			.isEqualTo(nextRuns);
		assertThat(ledger.checkpoint(NextOwner.ANY_BUILD, NOW).split(";", -1)).contains(checkpoint.split(";", -1));
	}

	private static Schedule cron(String method, String bean, String seconds, String zone) {
		return new Schedule(method, bean, CronPolicyTests.cron(seconds + " * * * * *", zone), NOW);
	}

	private static Schedule delay(String method, String bean, Duration delay) {
		return new Schedule(method, bean, new IntervalPolicy(false, delay, Duration.ZERO), NOW);
	}

}
