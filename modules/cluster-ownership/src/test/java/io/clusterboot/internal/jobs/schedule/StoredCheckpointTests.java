package io.clusterboot.internal.jobs.schedule;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.clusterboot.internal.jobs.schedule.RunRecord.Progress;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

import org.springframework.core.io.ClassPathResource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

/**
 * Opens the checkpoints that releases have written. They are stored data, so these texts
 * never change.
 */
class StoredCheckpointTests {

	private static final Instant NOW = Instant.parse("2026-12-28T07:16:41.500Z");

	/** The pause and the records of the {@link #schedules}. */
	private static final String RECORDS = "|cHFl6ZhL." + "|KjtitT3b,Yniu9xZv,1ffuo0,my4daio0,/my57ark0,1,AOE-169V"
			+ "|cHFl6ZhL,7ocCQT6P,1ffuo0,my4daio0,/my5sqdiy,0,AOE-169V"
			+ "|HZKD2Ejq,4H4IMfKR,255s0,my4daio0,/,0,AOE-169V"
			+ "|O8gBoz6o,me9MMZVG,1e0etc0,my4daio0,/my4daio0,0,AOE-169V"
			+ "|DrtCn6ht,aDJZ_qu_,18aneo0,my8i9680,/,0,AOE-169V";

	/** Written by 0.1.0-M5. */
	private static final String BOTH_VERSIONS = "migrate=1798286400000;nightly 0 0 2 * * *=1798336800000*;"
			+ "poll=1798372800250;/2=FiMdbVzN" + RECORDS;

	/** The form that 0.1.0-M6 writes, and reads in a rollback. */
	private static final String VERSION_2 = "/2=47DEQpj8" + RECORDS;

	private final List<Schedule> schedules = List
		.of(nightly("nightly", "work"), delay("poll", "work", Duration.ofDays(1)),
				new Schedule("later", "work", new IntervalPolicy(true, Duration.ofHours(1), Duration.ofHours(100)),
						NOW),
				new Schedule("migrate", "work", new OncePolicy(Duration.ZERO), NOW),
				new Schedule("task", "work", new TriggerPolicy(), NOW));

	/** Saved by a node of 0.1.0-M1. */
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
		for (RunLedger ledger : readAndPassOn(checkpoint, schedules)) {
			assertThat(nextRuns(ledger, schedules)).isEqualTo(nextRuns);
		}
	}

	@Test
	void readsBothVersionsTogether() {
		for (RunLedger ledger : readAndPassOn(BOTH_VERSIONS, this.schedules)) {
			assertThat(nextRuns(ledger, this.schedules)).containsExactly("2026-12-28T02:00:00Z",
					"2026-12-28T12:00:00.250Z", "2026-12-30T16:00:00Z", "null", "2026-12-29T09:30:00Z");
			assertThat(this.schedules).map((schedule) -> ledger.get(schedule).progress())
				.startsWith(Progress.UNFINISHED, Progress.ENDED);
			assertThat(paused(ledger, this.schedules)).containsExactly(this.schedules.get(1));
		}
	}

	@Test
	void writesOnlyVersion2() {
		assertThat(new RunLedger(BOTH_VERSIONS, this.schedules, NOW).checkpoint(NOW)).isEqualTo(VERSION_2);
	}

	/** An owner of 0.1.0-M1 has changed its own entry, and has passed the rest on. */
	@Test
	void aNewerRunOfVersion1CountsIfTheDigestDoesNotMatch() {
		for (RunLedger ledger : readAndPassOn(BOTH_VERSIONS.replace("1798336800000*", "1798423200000"),
				this.schedules)) {
			assertThat(nextRuns(ledger, this.schedules)).containsExactly("2026-12-29T02:00:00Z",
					"2026-12-28T12:00:00.250Z", "2026-12-30T16:00:00Z", "null", "2026-12-29T09:30:00Z");
			assertThat(paused(ledger, this.schedules)).containsExactly(this.schedules.get(1));
		}
	}

	/**
	 * The last member of 0.1.0-M5 writes these when it stops, as both versions would be
	 * too long. The first 40 of 100 tenants have had today's run.
	 */
	@ParameterizedTest
	@CsvSource({ "version-1-alone.txt, false", "version-1-with-pauses.txt, true" })
	void readsTheRunsOfManyBeansFromVersion1(String file, boolean pause) throws IOException {
		String checkpoint = new ClassPathResource("stored-checkpoints/" + file)
			.getContentAsString(StandardCharsets.UTF_8);
		List<Schedule> tenants = IntStream.range(0, 100).mapToObj((i) -> nightly("run", "tenant" + i)).toList();
		for (RunLedger ledger : readAndPassOn(checkpoint.strip(), tenants)) {
			assertThat(nextRuns(ledger, tenants.subList(0, 40))).containsOnly("2026-12-29T02:00:00Z");
			assertThat(nextRuns(ledger, tenants.subList(40, 100))).containsOnly("2026-12-28T02:00:00Z");
			assertThat(paused(ledger, tenants)).isEqualTo(pause ? List.of(tenants.get(7)) : List.of());
		}
	}

	/**
	 * Returns the ledger of the owner that finds a checkpoint, and that of the next one.
	 */
	private static List<RunLedger> readAndPassOn(String checkpoint, List<Schedule> schedules) {
		RunLedger first = new RunLedger(checkpoint, schedules, NOW);
		List<RunLedger> ledgers = List.of(first, new RunLedger(first.checkpoint(NOW), schedules, NOW));
		assertThat(ledgers).noneMatch(RunLedger::isDamaged);
		return ledgers;
	}

	private static List<String> nextRuns(RunLedger ledger, List<Schedule> schedules) {
		return schedules.stream()
			.map((schedule) -> String.valueOf(schedule.policy().due(ledger.get(schedule), Instant.EPOCH, NOW)))
			.toList();
	}

	private static List<Schedule> paused(RunLedger ledger, List<Schedule> schedules) {
		return schedules.stream().filter((schedule) -> ledger.isPaused(schedule.method(), schedule.bean())).toList();
	}

	private static Schedule nightly(String method, String bean) {
		return new Schedule(method, bean, CronPolicyTests.cron("0 0 2 * * *", "UTC"), NOW);
	}

	private static Schedule cron(String method, String bean, String seconds, String zone) {
		return new Schedule(method, bean, CronPolicyTests.cron(seconds + " * * * * *", zone), NOW);
	}

	private static Schedule delay(String method, String bean, Duration delay) {
		return new Schedule(method, bean, new IntervalPolicy(false, delay, Duration.ZERO), NOW);
	}

}
