package io.clusterboot.internal.spring.ownership;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;

import io.clusterboot.ownership.KeyClaim;
import io.clusterboot.spring.AfterCrash;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.mockito.ArgumentCaptor;

import org.springframework.core.task.TaskRejectedException;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.Trigger;
import org.springframework.scheduling.support.CronTrigger;
import org.springframework.scheduling.support.PeriodicTrigger;
import org.springframework.scheduling.support.SimpleTriggerContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.given;
import static org.mockito.BDDMockito.then;
import static org.mockito.BDDMockito.willThrow;
import static org.mockito.Mockito.atLeastOnce;
import static org.mockito.Mockito.mock;

/**
 * Tests when an {@link OwnedSchedule} runs after a change of its owner or a lost lease.
 */
class OwnedScheduleTests {

	private static final Trigger EACH_MINUTE = new CronTrigger("0 * * * * *", ZoneOffset.UTC);

	private static final Trigger MINUTE_AFTER_THE_LAST = new PeriodicTrigger(Duration.ofMinutes(1));

	private final TaskScheduler scheduler = mock();

	private final KeyClaim claim = mock();

	private final List<Instant> runs = new ArrayList<>();

	private AfterCrash afterCrash = AfterCrash.SKIP;

	private Instant now = Instant.parse("2026-12-20T12:00:30Z");

	/** The time of the next run; null for none. */
	private Instant next;

	@BeforeEach
	void prepare() throws InterruptedException {
		given(this.claim.saveCheckpoint(any())).willReturn(true);
		given(this.scheduler.getClock()).willAnswer((call) -> Clock.fixed(this.now, ZoneOffset.UTC));
		given(this.scheduler.schedule(any(), any(Trigger.class))).willAnswer((call) -> {
			Trigger once = call.getArgument(1);
			this.next = once.nextExecution(new SimpleTriggerContext());
			return null;
		});
		given(this.claim.isHandedOver()).willReturn(true);
		given(this.claim.isOwner()).willReturn(true);
		given(this.claim.checkpoint()).willReturn("");
	}

	@Test
	void continuesWhereTheFormerOwnerStopped() {
		assertThat(first(EACH_MINUTE, "2026-12-20T12:00:00Z")).isEqualTo("2026-12-20T12:01:00Z");
		assertThat(first(MINUTE_AFTER_THE_LAST, "2026-12-20T12:00:10Z")).isEqualTo("2026-12-20T12:01:10Z");
	}

	@Test
	void makesUpForTheLastRunThatWasMissed() {
		assertThat(first(EACH_MINUTE, "2026-12-20T11:30:00Z")).isEqualTo("2026-12-20T12:00:00Z");
		assertThat(first(MINUTE_AFTER_THE_LAST, "2026-12-20T11:30:00Z")).isEqualTo(this.now);
	}

	@Test
	void makesUpForAFirstRunThatWasMissed() {
		OwnedSchedule schedule = start(EACH_MINUTE, () -> {
		});
		schedule.stop(false);
		this.now = Instant.parse("2026-12-20T12:01:02Z");
		schedule.start(this.claim);
		assertThat(this.next).isEqualTo("2026-12-20T12:01:00Z");
	}

	@Test
	void missesNothingAfterAChangeOfTheCronExpression() {
		given(this.claim.checkpoint()).willReturn("job 0 59 * * * *=1000");
		start(EACH_MINUTE, () -> {
		});
		assertThat(this.next).isEqualTo("2026-12-20T12:01:00Z");
	}

	@Test
	void repeatsAnInterruptedRunIfRequested() {
		assertThat(first(EACH_MINUTE, "2026-12-20T12:00:00Z*")).isEqualTo("2026-12-20T12:01:00Z");
		this.afterCrash = AfterCrash.REPEAT;
		assertThat(first(EACH_MINUTE, "2026-12-20T12:00:00Z*")).isEqualTo("2026-12-20T12:00:00Z");
		assertThat(first(EACH_MINUTE, "2026-12-20T12:00:00Z")).isEqualTo("2026-12-20T12:01:00Z");
	}

	@Test
	void doesNotRepeatARunThatFailed() throws Exception {
		this.afterCrash = AfterCrash.REPEAT;
		OwnedSchedule schedule = start(EACH_MINUTE, () -> {
			throw new IllegalStateException("The job fails");
		});
		this.now = Instant.parse("2026-12-20T12:01:00Z");
		assertThatIllegalStateException().isThrownBy(schedule::run);
		then(this.claim).should().saveCheckpoint("job 0 * * * * *=" + this.now.toEpochMilli());
		assertThat(this.next).isEqualTo("2026-12-20T12:02:00Z");
	}

	@Test
	void waitsForAFullIntervalAfterACrash() {
		given(this.claim.isHandedOver()).willReturn(false);
		assertThat(first(MINUTE_AFTER_THE_LAST, "2026-12-20T11:30:00Z")).isEqualTo(this.now.plusSeconds(60));
	}

	@Test
	void triesARunAgainThatHadNoValidLease() {
		OwnedSchedule schedule = start(EACH_MINUTE, () -> this.runs.add(this.now));
		// the lease expires while the run is recorded
		given(this.claim.isOwner()).willReturn(true, false, true);
		this.now = Instant.parse("2026-12-20T12:01:00Z");
		schedule.run();
		assertThat(this.runs).isEmpty();
		assertThat(this.next).isEqualTo("2026-12-20T12:01:00.050Z");
		this.now = Instant.parse("2026-12-20T12:02:01Z");
		schedule.run();
		assertThat(this.runs).hasSize(1);
		assertThat(this.next).as("one run makes up for both").isEqualTo("2026-12-20T12:03:00Z");
	}

	@Test
	void startsARunOnlyWhenTheNextOwnerWillKnowOfIt() throws Exception {
		OwnedSchedule schedule = start(EACH_MINUTE, () -> this.runs.add(this.now));
		given(this.claim.saveCheckpoint(any())).willReturn(false, true);
		this.now = Instant.parse("2026-12-20T12:01:00Z");
		schedule.run();
		assertThat(this.runs).isEmpty();
		schedule.run();
		assertThat(this.runs).hasSize(1);
	}

	@Test
	void leavesAPostponedRunToTheNextOwner() throws Exception {
		OwnedSchedule schedule = start(EACH_MINUTE, () -> this.runs.add(this.now));
		given(this.claim.saveCheckpoint(any())).willReturn(false);
		this.now = Instant.parse("2026-12-20T12:01:00Z");
		schedule.run();
		ArgumentCaptor<String> saved = ArgumentCaptor.captor();
		then(this.claim).should(atLeastOnce()).saveCheckpoint(saved.capture());
		given(this.claim.checkpoint()).willReturn(saved.getValue());
		start(EACH_MINUTE, () -> this.runs.add(this.now));
		assertThat(this.next).isEqualTo("2026-12-20T12:01:00Z");
	}

	@Test
	void keepsAFixedRateAfterAHandOver() {
		PeriodicTrigger rate = new PeriodicTrigger(Duration.ofMinutes(1));
		rate.setFixedRate(true);
		OwnedSchedule schedule = start(rate, () -> this.now = this.now.plusSeconds(20));
		schedule.run();
		schedule.stop(false);
		schedule.start(this.claim);
		assertThat(this.next).isEqualTo("2026-12-20T12:01:30Z");
	}

	@Test
	void endsARunNormallyAfterTheSchedulerWasShutDown() {
		OwnedSchedule schedule = start(EACH_MINUTE, () -> this.runs.add(this.now));
		willThrow(new TaskRejectedException("shut down")).given(this.scheduler).schedule(any(), any(Trigger.class));
		schedule.run();
		assertThat(this.runs).hasSize(1);
	}

	/** Returns the first run after the former owner has recorded its last one. */
	private Instant first(Trigger trigger, String lastRun) {
		String name = (trigger == EACH_MINUTE) ? "job 0 * * * * *" : "job";
		long time = Instant.parse(lastRun.replace("*", "")).toEpochMilli();
		given(this.claim.checkpoint()).willReturn(name + "=" + time + (lastRun.endsWith("*") ? "*" : ""));
		start(trigger, () -> {
		});
		return this.next;
	}

	private OwnedSchedule start(Trigger trigger, Runnable task) {
		Singleton singleton = new Singleton("job", "");
		OwnedSchedule schedule = new OwnedSchedule(singleton, "job", task, trigger, this.scheduler, this.afterCrash);
		singleton.add(schedule);
		singleton.onGranted(this.claim);
		return schedule;
	}

}
