package io.clusterboot.internal.spring.jobs;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.clusterboot.internal.jobs.JobCommand;
import io.clusterboot.internal.jobs.JobCommandException;
import io.clusterboot.internal.jobs.JobReports;
import io.clusterboot.internal.jobs.RunReport.Outcome;
import io.clusterboot.internal.jobs.schedule.CronPolicy;
import io.clusterboot.internal.jobs.schedule.IntervalPolicy;
import io.clusterboot.internal.jobs.schedule.OncePolicy;
import io.clusterboot.internal.jobs.schedule.SchedulePolicy;
import io.clusterboot.internal.jobs.schedule.TriggerPolicy;
import io.clusterboot.internal.logging.Notices;
import io.clusterboot.internal.ownership.CheckpointKeeper;
import io.clusterboot.internal.spring.ownership.TestSingleton;
import io.clusterboot.ownership.KeyClaim;
import io.clusterboot.spring.JobRun;
import io.clusterboot.testsupport.Patience;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.mockito.ArgumentCaptor;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.scheduling.Trigger;
import org.springframework.scheduling.TriggerContext;
import org.springframework.scheduling.support.CronTrigger;
import org.springframework.util.Assert;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyBoolean;
import static org.mockito.ArgumentMatchers.anyLong;
import static org.mockito.ArgumentMatchers.contains;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.BDDMockito.given;
import static org.mockito.BDDMockito.then;
import static org.mockito.BDDMockito.willAnswer;
import static org.mockito.Mockito.atLeastOnce;
import static org.mockito.Mockito.clearInvocations;
import static org.mockito.Mockito.mock;

/**
 * Tests when a job runs while owners change, leases expire and operators send commands.
 */
class JobTests {

	private static final SchedulePolicy EACH_MINUTE = new CronPolicy(new SpringCron("0 * * * * *"), ZoneOffset.UTC);

	private static final SchedulePolicy TRIGGER = new TriggerPolicy();

	private final SteppedScheduler scheduler = new SteppedScheduler("2026-12-20T12:00:30Z");

	private final SpareThreads spareThreads = mock();

	private final JobReports reports = mock();

	private final Notices notices = new Notices();

	/** The due times, as minutes and seconds. */
	private final List<String> runs = new ArrayList<>();

	private final List<String> jobs = new ArrayList<>();

	private List<String> beans = List.of("bean");

	private Runnable work = () -> {
	};

	private boolean repeats;

	private Trigger trigger;

	private String copy;

	private TestSingleton owner;

	private JobDefinition definition;

	private Claim claim = new Claim(0, "", true);

	@BeforeEach
	void keepCopiesOfCheckpoints() {
		given(this.reports.notices()).willReturn(this.notices);
		given(this.reports.watch(any())).willReturn(mock(Runnable.class));
		given(this.reports.collectCheckpoints("job")).willReturn(CompletableFuture.completedFuture(null));
		given(this.reports.copyOfCheckpoint("job")).willAnswer((call) -> Optional.ofNullable(this.copy));
		willAnswer((call) -> this.copy = call.getArgument(2)).given(this.reports).onCheckpoint(any(), anyLong(), any());
	}

	@Test
	void aRunKnowsItsTokenAndItsDueTime() {
		List<JobRun> seen = new ArrayList<>();
		this.work = () -> seen.add(JobRun.current());
		takeOver(EACH_MINUTE);
		pass(30);
		assertThat(seen).singleElement().satisfies((run) -> {
			assertThat(run.token()).isOne();
			assertThat(run.dueTime()).isEqualTo("2026-12-20T12:01:00Z");
			assertThat(run.isOwner()).isTrue();
		});
		assertThat(JobRun.find()).isEmpty();
	}

	@Test
	void theNextOwnerMakesUpForTheLastRunAndReportsTheOthers() {
		takeOver(EACH_MINUTE);
		crash();
		pass(180);
		takeOver(EACH_MINUTE);
		pass(30);
		assertThat(this.runs).containsExactly("03:00", "04:00");
		then(this.reports).should()
			.onSkipped(eq("job"), anyLong(), eq(Instant.parse("2026-12-20T12:01:00Z")), contains("no member"));
	}

	@Test
	void anInterruptedRunIsRepeatedOnlyOnRequest() {
		for (boolean repeats : List.of(false, true)) {
			this.repeats = repeats;
			this.work = this::crash;
			takeOver(EACH_MINUTE);
			pass(60);
			this.work = () -> {
			};
			takeOver(EACH_MINUTE);
			pass(0);
			handOver();
		}
		assertThat(this.runs).containsExactly("01:00", "02:00", "02:00");
	}

	@Test
	void anInterruptedRunIsRepeatedByAnOwnerWithAnotherInitialDelay() {
		this.repeats = true;
		this.work = this::crash;
		takeOver(new IntervalPolicy(true, Duration.ofHours(1), Duration.ofSeconds(17)));
		pass(60);
		this.work = () -> {
		};
		takeOver(new IntervalPolicy(true, Duration.ofHours(1), Duration.ofSeconds(42)));
		pass(60);
		assertThat(this.runs).containsExactly("00:47", "00:47");
	}

	@Test
	void aFailedRunIsReportedAndNotRepeated() {
		this.repeats = true;
		this.work = () -> {
			throw new IllegalStateException("no database");
		};
		takeOver(EACH_MINUTE);
		pass(30);
		crash();
		takeOver(EACH_MINUTE);
		pass(30);
		assertThat(this.runs).containsExactly("01:00");
		assertThat(this.scheduler.failures).hasSize(1);
		then(this.reports).should()
			.onEnded(eq("job"), eq(Outcome.FAILED), any(), eq("java.lang.IllegalStateException: no database"));
	}

	@Test
	void aRunWaitsForAValidLease() {
		takeOver(EACH_MINUTE);
		this.claim.valid = false;
		pass(91);
		assertThat(this.runs).isEmpty();
		this.claim.valid = true;
		pass(1);
		assertThat(this.runs).as("one run makes up for both").containsExactly("02:00");
	}

	@Test
	void aRunThatTheLeaderDoesNotConfirmIsLeftToTheNextOwner() {
		takeOver(EACH_MINUTE);
		this.claim.confirms = false;
		pass(31);
		assertThat(this.runs).isEmpty();
		crash();
		takeOver(EACH_MINUTE);
		pass(0);
		assertThat(this.runs).containsExactly("01:00");
	}

	@Test
	void aLeaseThatExpiresWhileARunIsRecordedIsReported() {
		takeOver(EACH_MINUTE);
		this.claim.onSave = this::crash;
		pass(30);
		assertThat(this.runs).isEmpty();
		then(this.reports).should().onSkipped(eq("job"), anyLong(), any(), eq("no leader answered"));
	}

	@Test
	void aRunThatWasRecordedButNotStartedWhenTheLeaseExpiredIsMadeUpFor() {
		takeOver(EACH_MINUTE);
		this.claim.onSave = this::crash;
		pass(30);
		handOver();
		assertThat(this.runs).isEmpty();
		takeOver(EACH_MINUTE);
		pass(0);
		assertThat(this.runs).containsExactly("01:00");
	}

	@Test
	void aRunThatWasInterruptedWhenTheLeaseExpiredIsNotRepeated() {
		this.work = this::crash;
		takeOver(EACH_MINUTE);
		pass(30);
		handOver();
		takeOver(EACH_MINUTE);
		pass(0);
		assertThat(this.runs).containsExactly("01:00");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			# a copy exists | waits for the key | age of the leader | made up for
			false           | 40                | 11                | true
			false           | 40                | 9                 | false
			false           | 5                 | 600               | false
			true            | 40                | 11                | true
			true            | 40                | 9                 | false
			""")
	void withoutACheckpointARunIsMadeUpForIfItWasDueUnderThePresentLeader(boolean copied, int waits, int leaderAge,
			boolean madeUp) {
		if (copied) {
			takeOver(EACH_MINUTE);
			crash();
			this.claim.checkpoint = "";
		}
		pass(40 - waits);
		declare(EACH_MINUTE);
		pass(waits);
		given(this.reports.leaderAge()).willReturn(Duration.ofSeconds(leaderAge));
		grant();
		pass(0);
		assertThat(this.runs).isEqualTo(madeUp ? List.of("01:00") : List.of());
	}

	@Test
	void aFixedRateKeepsItsTimesAndDoesNotCatchUpAfterAChangeOfTheOwner() {
		SchedulePolicy rate = new IntervalPolicy(true, Duration.ofSeconds(20), Duration.ZERO);
		takeOver(rate);
		pass(5);
		handOver();
		takeOver(rate);
		pass(20);
		handOver();
		pass(50);
		takeOver(rate);
		pass(0);
		assertThat(this.runs).containsExactly("00:30", "00:50", "01:45");
	}

	@Test
	void afterACrashAnIntervalStartsAnewUnlessTheEndOfItsRunIsKnown() {
		SchedulePolicy delay = new IntervalPolicy(false, Duration.ofMinutes(10), Duration.ZERO);
		takeOver(delay);
		pass(300);
		crash();
		this.work = this::crash;
		takeOver(delay);
		pass(360);
		takeOver(delay);
		pass(600);
		assertThat(this.runs).containsExactly("00:30", "10:30", "21:30");
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void aLastRunInTheFutureIsReportedAndStopsNoJob(CapturedOutput output) {
		for (SchedulePolicy policy : List.of(EACH_MINUTE,
				new IntervalPolicy(false, Duration.ofMinutes(1), Duration.ZERO))) {
			takeOver(policy);
			pass(60);
			handOver();
			this.scheduler.now = this.scheduler.now.minusSeconds(3600);
			this.runs.clear();
			takeOver(policy);
			pass(60);
			assertThat(this.runs).hasSize(1);
			handOver();
		}
		assertThat(output).contains("The last run of job 'job' is recorded for 2026-12-20T12:01:00Z");
	}

	@Test
	void aTimeThatMeansNeverOverflowsNothing() {
		Duration never = Duration.ofMillis(Long.MAX_VALUE);
		takeOver(new IntervalPolicy(false, never, Duration.ZERO), new IntervalPolicy(true, never, never));
		pass(60);
		handOver();
		takeOver(new IntervalPolicy(false, never, Duration.ZERO), new IntervalPolicy(true, never, never));
		pass(60);
		assertThat(this.runs).containsExactly("00:30");
		assertThat(this.scheduler.failures).isEmpty();
	}

	@Test
	void aRunEndsNormallyAfterTheSchedulerWasShutDown() {
		takeOver(EACH_MINUTE);
		this.scheduler.rejects = true;
		pass(30);
		assertThat(this.runs).hasSize(1);
		assertThat(this.scheduler.failures).isEmpty();
	}

	@Test
	void aPauseSurvivesACrashAndAChangedScheduleAndItsRunsAreNotMadeUpFor() {
		takeOver(new IntervalPolicy(false, Duration.ofMinutes(1), Duration.ofMinutes(1)));
		execute(JobCommand.PAUSE, "job");
		crash();
		takeOver(EACH_MINUTE);
		pass(120);
		execute(JobCommand.RESUME, "job");
		crash();
		takeOver(EACH_MINUTE);
		pass(30);
		assertThat(this.runs).containsExactly("03:00");
		then(this.reports).should(atLeastOnce()).onSkipped(eq("job"), anyLong(), any(), contains("paused"));
	}

	@Test
	void theLastRunsAndAPauseSurviveALeaderWithoutTheCheckpoint() {
		SchedulePolicy[] policies = { new IntervalPolicy(false, Duration.ofMinutes(10), Duration.ZERO),
				new OncePolicy(Duration.ofSeconds(10)) };
		takeOver(policies);
		pass(60);
		execute(JobCommand.PAUSE, "job");
		handOver();
		this.claim.checkpoint = "";
		takeOver(policies);
		pass(600);
		execute(JobCommand.RESUME, "job");
		pass(600);
		assertThat(this.runs).containsExactly("00:30", "00:40", "20:30");
	}

	@Test
	void aCopyThatLacksTheLastCronRunDoesNotRepeatIt() {
		takeOver(EACH_MINUTE);
		String outdated = this.copy;
		pass(40);
		crash();
		this.claim.checkpoint = "";
		this.copy = outdated;
		takeOver(EACH_MINUTE);
		pass(60);
		assertThat(this.runs).containsExactly("01:00", "02:00");
	}

	@Test
	void aSingleRunWaitsForTheEndOfAPause() {
		takeOver(new OncePolicy(Duration.ofSeconds(10)));
		execute(JobCommand.PAUSE, "job");
		pass(60);
		assertThat(this.runs).isEmpty();
		execute(JobCommand.RESUME, "job");
		pass(60);
		assertThat(this.runs).containsExactly("00:40");
	}

	@Test
	void aCommandMeansOneBeanOrAllOfThem() {
		this.beans = List.of("a", "b", "c");
		takeOver(EACH_MINUTE);
		execute(JobCommand.PAUSE, "job");
		execute(JobCommand.RESUME, "job[b]");
		pass(30);
		assertThat(this.jobs).containsExactly("job[b]");
	}

	@Test
	void aRequestedRunHappensDuringAPauseAndLeavesTheScheduleAsItIs() {
		takeOver(new IntervalPolicy(false, Duration.ofMinutes(1), Duration.ofMinutes(1)));
		execute(JobCommand.PAUSE, "job");
		pass(10);
		execute(JobCommand.RUN, "job");
		assertThatExceptionOfType(JobCommandException.class).isThrownBy(() -> execute(JobCommand.RUN, "job"))
			.withMessageStartingWith("'job' is running already");
		pass(10);
		execute(JobCommand.RESUME, "job");
		pass(40);
		assertThat(this.runs).containsExactly("00:40", "01:30");
	}

	@Test
	void aRequestedRunThatHangsLeavesTheNextRunVisible() {
		takeOver(EACH_MINUTE);
		execute(JobCommand.RUN, "job");
		List<Instant> planned = new ArrayList<>();
		willAnswer((call) -> planned.add(call.getArgument(2))).given(this.reports)
			.onPlanned(any(), any(), any(), anyBoolean());
		List<Instant> duringRun = new ArrayList<>();
		this.work = () -> duringRun.addAll(planned);
		pass(0);
		assertThat(duringRun).containsExactly(Instant.parse("2026-12-20T12:01:00Z"));
	}

	@Test
	void aPauseThatTheLeaderDoesNotConfirmFails() {
		takeOver(EACH_MINUTE);
		this.claim.confirms = false;
		assertThatExceptionOfType(JobCommandException.class).isThrownBy(() -> execute(JobCommand.PAUSE, "job"))
			.extracting(JobCommandException::getReason)
			.isEqualTo(JobCommandException.Reason.UNCONFIRMED);
	}

	@Test
	void shortOutagesOfAnyKindNeitherLoseNorRepeatARun() {
		Random random = new Random(38);
		this.beans = List.of("a", "b");
		takeOver(EACH_MINUTE);
		while (this.scheduler.now.isBefore(Instant.parse("2026-12-20T12:59:00Z"))) {
			this.claim.valid = random.nextInt(4) > 0;
			this.claim.confirms = random.nextInt(4) > 0;
			pass(random.nextInt(3));
			if (random.nextBoolean()) {
				crash();
			}
			else {
				handOver();
			}
			pass(random.nextInt(20));
			takeOver(EACH_MINUTE);
			pass(random.nextInt(20));
		}
		assertThat(this.runs).containsExactlyElementsOf(
				Stream.iterate(2, (i) -> i + 1).limit(2 * 59).map((i) -> "%02d:00".formatted(i / 2)).toList());
	}

	@Test
	void aTriggerIsAskedByTheFirstOwnerAndAfterEachScheduledRun() {
		List<String> contexts = new ArrayList<>();
		this.trigger = (context) -> {
			contexts.add(
					Stream.of(context.lastScheduledExecution(), context.lastActualExecution(), context.lastCompletion())
						.map((time) -> (time != null) ? time.toString().substring(14, 19) : "-")
						.collect(Collectors.joining(" ")));
			return new CronTrigger("0 * * * * *").nextExecution(context);
		};
		this.work = () -> this.scheduler.now = this.scheduler.now.plusSeconds(7);
		declare(TRIGGER);
		pass(10);
		assertThat(contexts).isEmpty();
		grant();
		pass(30);
		execute(JobCommand.RUN, "job");
		pass(10);
		handOver();
		takeOver(TRIGGER);
		this.work = this::crash;
		pass(50);
		takeOver(TRIGGER);
		pass(0);
		assertThat(this.runs).containsExactly("01:00", "01:10", "02:00");
		assertThat(contexts).containsExactly("- - -", "01:00 01:00 01:07", "02:10 02:10 02:10");
	}

	@Test
	void theNextOwnerMakesUpForTheRunThatATriggerHasPlanned() {
		this.trigger = (context) -> context.getClock().instant().plusSeconds(100);
		takeOver(TRIGGER);
		pass(10);
		crash();
		pass(300);
		takeOver(TRIGGER);
		pass(100);
		assertThat(this.runs).containsExactly("02:10", "07:20");
		assertThat(this.notices.count("ownership.run-in-future")).isZero();
	}

	@Test
	void aPlannedRunOfASlowTriggerSurvivesAMoveJustBeforeIt() {
		this.trigger = (context) -> {
			this.scheduler.now = this.scheduler.now.plusSeconds(2);
			return new CronTrigger("0 * * * * *").nextExecution(context);
		};
		takeOver(TRIGGER);
		pass(29);
		handOver();
		takeOver(TRIGGER);
		pass(10);
		assertThat(this.runs).containsExactly("01:00");
	}

	@Test
	void aChangedTriggerAppliesAfterThePlannedRunAndAddsNone() {
		this.trigger = new CronTrigger("0 * * * * *");
		takeOver(TRIGGER);
		pass(60);
		handOver();
		this.trigger = new CronTrigger("15 * * * * *");
		takeOver(TRIGGER);
		pass(50);
		assertThat(this.runs).containsExactly("01:00", "02:00", "02:15");
	}

	@Test
	void movesDoNotPostponeThePlannedRunOfATrigger() {
		this.trigger = (context) -> context.getClock().instant().plusSeconds(100);
		for (int i = 0; i < 3; i++) {
			takeOver(TRIGGER);
			pass(40);
			handOver();
		}
		assertThat(this.runs).containsExactly("02:10");
	}

	@Test
	void aTriggerThatThrowsACheckedExceptionIsAskedAgainLater() {
		this.trigger = mock();
		given(this.trigger.nextExecution(any())).willAnswer((call) -> {
			throw new IOException("no database");
		}).willReturn(Instant.MAX);
		takeOver(TRIGGER);
		pass(4);
		then(this.trigger).should().nextExecution(any());
		assertThat(this.notices.count("ownership.trigger-failed")).isOne();
	}

	@Test
	void anAnswerInThePastWaitsForTheEndOfAPause() {
		List<Instant> asked = new ArrayList<>();
		this.trigger = (context) -> {
			asked.add(this.scheduler.now);
			return (this.runs.isEmpty() && asked.size() < 100) ? Instant.parse("2026-12-20T12:00:00Z") : null;
		};
		takeOver(TRIGGER);
		execute(JobCommand.PAUSE, "job");
		pass(12);
		assertThat(asked).hasSize(3);
		execute(JobCommand.RESUME, "job");
		pass(5);
		assertThat(this.runs).containsExactly("00:00");
	}

	@Test
	void aRequestedRunStartsWhileTheTriggerHangs() {
		List<String> meanwhile = new ArrayList<>();
		this.trigger = (context) -> {
			if (this.runs.isEmpty()) {
				execute(JobCommand.RUN, "job");
				pass(10);
				meanwhile.addAll(this.runs);
			}
			return new CronTrigger("0 * * * * *").nextExecution(context);
		};
		takeOver(TRIGGER);
		pass(40);
		assertThat(meanwhile).containsExactly("00:30");
		assertThat(this.runs).containsExactly("00:30", "01:00");
	}

	@Test
	void theWatchdogKeepsNoSingletonWithoutJobs() {
		takeOver(EACH_MINUTE);
		assertThat(this.owner.jobs().cancelTask(this.definition, false)).isDone();
		then(this.reports).should().unwatchWaits(this.owner.jobs());
	}

	@Test
	void aTriggerThatWaitsForAThreadIsNoRunThatIsDue() {
		this.scheduler.future = mock();
		this.trigger = new CronTrigger("0 * * * * *");
		takeOver(TRIGGER);
		assertThat(this.owner.jobs().waits()).isEmpty();
		pass(0);
		assertThat(this.owner.jobs().waits()).as("the timer of the run").hasSize(1);
	}

	@Test
	void aSpareThreadAsksTheTriggerOfEachNewOwnerWhileTheSchedulerIsBusy() {
		this.scheduler.future = mock();
		this.trigger = this::nextFullMinute;
		this.work = this::crash;
		for (int owner = 0; owner < 2; owner++) {
			takeOver(TRIGGER);
			lastSpareTask(Duration.ZERO).run();
			occupyScheduler(60);
			pass(0);
		}
		assertThat(this.runs).containsExactly("01:00", "02:00");
	}

	@Test
	void aSpareThreadAsksAgainAfterAFailedRunAndAFailedAnswer() {
		this.scheduler.future = mock();
		this.trigger = mock();
		given(this.trigger.nextExecution(any())).willAnswer((call) -> nextFullMinute(call.getArgument(0)))
			.willThrow(new IllegalStateException("no database"))
			.willAnswer((call) -> nextFullMinute(call.getArgument(0)));
		this.work = () -> {
			this.scheduler.becomeBusy();
			throw new IllegalStateException("no printer");
		};
		takeOver(TRIGGER);
		pass(30);
		assertThat(this.scheduler.failures).hasSize(1);
		then(this.trigger).should().nextExecution(any());
		lastSpareTask(Duration.ZERO).run();
		occupyScheduler(5);
		lastSpareTask(Duration.ofSeconds(5)).run();
		occupyScheduler(60);
		pass(0);
		assertThat(this.runs).containsExactly("01:00", "02:00");
	}

	@Test
	void aSpareThreadLeavesOutAQuestionThatTheSchedulerHasAsked() {
		this.scheduler.future = mock();
		this.trigger = mock();
		takeOver(TRIGGER);
		pass(0);
		lastSpareTask(Duration.ZERO).run();
		then(this.trigger).should().nextExecution(any());
	}

	@Test
	void theThreadOfARunAsksTheTriggerBeforeItTakesAnotherTask() {
		this.trigger = this::nextFullMinute;
		this.work = this.scheduler::becomeBusy;
		takeOver(TRIGGER);
		pass(30);
		occupyScheduler(70);
		pass(0);
		assertThat(this.runs).containsExactly("01:00", "02:00");
	}

	@Test
	void aTriggerThatHangsAfterARunDelaysNoHandOver() {
		List<CompletableFuture<Void>> ends = new ArrayList<>();
		this.work = this.scheduler::becomeBusy;
		this.trigger = (context) -> {
			if (!this.runs.isEmpty()) {
				ends.add(CompletableFuture.runAsync(this::handOver));
				assertThat(ends.get(0)).succeedsWithin(Patience.LIMIT);
			}
			return nextFullMinute(context);
		};
		takeOver(TRIGGER);
		pass(30);
		assertThat(ends).hasSize(1);
		assertThat(this.notices.count("ownership.trigger-failed")).isZero();
	}

	@Test
	void anOwnerWithASlowClockDoesNotRepeatTheRunOfATrigger() {
		this.trigger = (context) -> context.getClock().instant().truncatedTo(ChronoUnit.MINUTES).plusSeconds(60);
		takeOver(TRIGGER);
		pass(31);
		handOver();
		this.scheduler.now = this.scheduler.now.minusSeconds(5);
		takeOver(TRIGGER);
		pass(70);
		assertThat(this.runs).containsExactly("01:00", "02:00");
	}

	@ParameterizedTest
	@CsvSource({ "false, 01:00 02:00", "true, 01:00 01:00 02:00" })
	void theInterruptedRunOfATriggerIsRepeatedOnlyOnRequest(boolean repeats, String expected) {
		this.repeats = repeats;
		this.trigger = new CronTrigger("0 * * * * *");
		this.work = this::crash;
		takeOver(TRIGGER);
		pass(40);
		this.work = Thread::onSpinWait;
		takeOver(TRIGGER);
		pass(60);
		assertThat(String.join(" ", this.runs)).isEqualTo(expected);
	}

	@Test
	void withOnlyACopyOfTheCheckpointThePlannedRunOfATriggerIsNotMadeUpFor() {
		this.trigger = new CronTrigger("0 * * * * *");
		takeOver(TRIGGER);
		pass(40);
		crash();
		pass(120);
		this.claim.checkpoint = "";
		takeOver(TRIGGER);
		pass(60);
		assertThat(this.runs).containsExactly("01:00", "04:00");
	}

	@Test
	void aTriggerThatFailsIsAskedAgainAndItsJobIsLateMeanwhile() {
		Instant start = this.scheduler.now;
		this.trigger = (context) -> {
			Assert.state(context.getClock().instant().isAfter(start.plusSeconds(12)), "no database");
			return new CronTrigger("0 * * * * *").nextExecution(context);
		};
		takeOver(TRIGGER);
		pass(6);
		clearInvocations(this.reports);
		pass(5);
		then(this.reports).should().onPlanned("job", "trigger", start, false);
		pass(20);
		assertThat(this.notices.count("ownership.trigger-failed")).isEqualTo(3);
		assertThat(this.runs).containsExactly("01:00");
	}

	@Test
	void aTriggerThatHasEndedDoesNotRunOnTheNextOwner() {
		this.trigger = (context) -> (context.lastCompletion() == null) ? Instant.MIN : null;
		takeOver(TRIGGER);
		pass(60);
		crash();
		takeOver(TRIGGER);
		pass(60);
		assertThat(this.runs).containsExactly("00:30");
	}

	@Test
	void aPauseSkipsTheRunsOfATrigger() {
		this.trigger = new CronTrigger("0 * * * * *");
		takeOver(TRIGGER);
		execute(JobCommand.PAUSE, "job");
		pass(120);
		execute(JobCommand.RESUME, "job");
		pass(60);
		assertThat(this.runs).containsExactly("03:00");
	}

	@Test
	void aTriggerThatHangsDelaysNoHandOverAndItsAnswerIsIgnored() {
		this.trigger = (context) -> {
			assertThat(CompletableFuture.runAsync(this::handOver)).succeedsWithin(Patience.LIMIT);
			return context.getClock().instant();
		};
		takeOver(TRIGGER);
		pass(60);
		assertThat(this.runs).isEmpty();
		assertThat(this.notices.count("ownership.trigger-failed")).isZero();
	}

	@Test
	void eachRunOfATriggerHappensOnceWhileOwnersChange() {
		Random random = new Random(1);
		this.trigger = new CronTrigger("0 * * * * *");
		takeOver(TRIGGER);
		while (this.runs.size() < 50) {
			pass(random.nextInt(40));
			if (random.nextBoolean()) {
				crash();
			}
			else {
				handOver();
			}
			pass(random.nextInt(20));
			takeOver(TRIGGER);
		}
		assertThat(this.runs)
			.containsExactlyElementsOf(Stream.iterate(1, (i) -> i + 1).limit(50).map("%02d:00"::formatted).toList());
	}

	/** Like a trigger that calls {@link Instant#now}, it ignores its context. */
	private Instant nextFullMinute(TriggerContext ignored) {
		return this.scheduler.now.truncatedTo(ChronoUnit.MINUTES).plusSeconds(60);
	}

	private Runnable lastSpareTask(Duration delay) {
		ArgumentCaptor<Runnable> task = ArgumentCaptor.captor();
		then(this.spareThreads).should(atLeastOnce()).backUp(task.capture(), eq(delay));
		return task.getValue();
	}

	private void occupyScheduler(int seconds) {
		this.scheduler.now = this.scheduler.now.plusSeconds(seconds);
	}

	private void takeOver(SchedulePolicy... policies) {
		declare(policies);
		grant();
	}

	private void declare(SchedulePolicy... policies) {
		this.owner = new TestSingleton();
		Runnable task = () -> {
			this.runs.add(JobRun.current().dueTime().toString().substring(14, 19));
			this.jobs.add(JobRun.current().job());
			this.work.run();
		};
		for (String bean : this.beans) {
			this.definition = new JobDefinition("run", bean, false, this.repeats,
					Stream.of(policies)
						.map((policy) -> new ScheduledCall(task, "", (zone) -> policy, null, this.trigger))
						.toList());
			this.owner.jobs().add(this.definition);
		}
		this.owner.jobs().activate(this.scheduler, this.spareThreads, this.reports, true);
	}

	private void grant() {
		this.claim = new Claim(this.claim.token + 1, this.claim.checkpoint, !this.claim.crashed);
		this.owner.onGranted(this.claim);
	}

	private void handOver() {
		this.owner.onRevoked(this.claim);
	}

	private void crash() {
		this.claim.crashed = true;
		assertThat(this.owner.jobs().stop()).isNotNull();
	}

	private void execute(JobCommand command, String name) {
		this.owner.jobs().execute(command, name);
	}

	private void pass(int seconds) {
		this.scheduler.pass(Duration.ofSeconds(seconds));
	}

	/** A checkpoint reaches the next owner even if the leader does not confirm it. */
	private static final class Claim implements KeyClaim, CheckpointKeeper {

		private final long token;

		private final boolean handedOver;

		private String checkpoint;

		private boolean valid = true;

		private boolean confirms = true;

		private boolean crashed;

		private Runnable onSave = () -> {
		};

		Claim(long token, String checkpoint, boolean handedOver) {
			this.token = token;
			this.checkpoint = checkpoint;
			this.handedOver = handedOver;
		}

		@Override
		public String key() {
			return "job";
		}

		@Override
		public boolean isOwner() {
			return this.valid && !this.crashed;
		}

		@Override
		public long token() {
			return this.token;
		}

		@Override
		public String checkpoint() {
			return this.checkpoint;
		}

		@Override
		public boolean isHandedOver() {
			return this.handedOver;
		}

		@Override
		public boolean saveCheckpoint(String text) {
			if (this.crashed) {
				throw new IllegalStateException("not the owner");
			}
			this.checkpoint = text;
			this.onSave.run();
			return this.confirms;
		}

		@Override
		public void keepCheckpoint(String text) {
			this.checkpoint = text;
		}

		@Override
		public void close() {
			this.valid = false;
		}

	}

}
