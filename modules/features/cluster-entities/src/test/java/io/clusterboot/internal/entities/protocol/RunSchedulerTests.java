package io.clusterboot.internal.entities.protocol;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.stream.IntStream;

import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.internal.jobs.schedule.CronPolicy;
import io.clusterboot.internal.jobs.schedule.IntervalPolicy;
import io.clusterboot.internal.jobs.schedule.OncePolicy;
import io.clusterboot.internal.jobs.schedule.SchedulePolicy;
import io.clusterboot.internal.spring.jobs.SpringCron;
import io.clusterboot.internal.time.Timings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link RunScheduler}, through the mailboxes of a single host. */
class RunSchedulerTests implements RunScheduler.Output {

	private static final Instant NOON = Instant.parse("2026-06-01T12:00:00Z");

	private static final Reply REFUSED = new Reply.Failure("IOException", "refused");

	private static final SchedulePolicy DAILY = new CronPolicy(new SpringCron("0 0 12 * * *"), ZoneOffset.UTC);

	private static final SchedulePolicy POLL = new IntervalPolicy(false, Duration.ofMillis(200), Duration.ZERO);

	private static final RunRule.Limit TWO = new RunRule.Limit("pool", 2);

	private static final long DAY_MS = 86_400_000;

	private final Mailboxes mailboxes = new Mailboxes(new MailboxLimits(1000, 10, 1 << 20, 8, 4), () -> {
	});

	private final SoleHost host = new SoleHost();

	private final List<Placement> placements = new ArrayList<>();

	private final List<Alarm> alarms = new ArrayList<>();

	private final List<Turn> running = new ArrayList<>();

	private long now;

	/** The wall clock begins a minute before noon. */
	private Instant epoch = NOON.minusSeconds(60);

	RunSchedulerTests() {
		this.mailboxes.allowRuns(true, 0);
	}

	@Test
	void cronSkipsATimeThatTheFormerHostMayHaveRun() {
		this.epoch = NOON.minusMillis(1001);
		host("Early", 1, new RunRule("bill", DAILY, null));
		advance(101);
		host("Late", 1, new RunRule("bill", DAILY, null));
		assertThat(advance(900)).containsExactly("Early 0 bill");
	}

	@Test
	void cronIsNeverEarlyAndMakesUpOnlyForItsLastRun() {
		HostedType type = host("Tenant", 1, new RunRule("bill", DAILY, null));
		this.epoch = this.epoch.minusSeconds(5);
		assertThat(advance(60_000)).isEmpty();
		assertThat(advance(5000)).hasSize(1);
		endAll(null);
		assertThat(advance(3 * DAY_MS + 1000)).hasSize(1);
		endAll(null);
		assertThat(advance(DAY_MS - 1001)).isEmpty();
		assertThat(type.statistics().runs().skipped())
			.isEqualTo(new EntityStatistics.Missed(1, "bill() at 2026-06-02T12:00:00Z"));
	}

	@Test
	void fixedRateKeepsItsPaceWithoutABurstAndDespiteAClockThatJumpsBack() {
		host("Meter", 1,
				new RunRule("read", new IntervalPolicy(true, Duration.ofSeconds(10), Duration.ofSeconds(2)), null));
		assertThat(nextRunIn()).isEqualTo(2000);
		advance(3000);
		endAll(null);
		assertThat(nextRunIn()).isEqualTo(7000);
		advance(35_000);
		endAll(null);
		assertThat(nextRunIn()).isZero();
		endAll(null);
		assertThat(nextRunIn()).isEqualTo(10_000);
		this.epoch = this.epoch.minusSeconds(3600);
		endAll(null);
		assertThat(nextRunIn()).isEqualTo(10_000);
	}

	@Test
	void aSingleRunTakesPlaceForEachInstance() {
		host("Cache", 1, new RunRule("warm", new OncePolicy(Duration.ofSeconds(1)), null));
		assertThat(nextRunIn()).isEqualTo(1000);
		endAll(REFUSED);
		assertThat(nextRunIn()).isEqualTo(1100);
		endAll(null);
		assertThat(advance(DAY_MS)).isEmpty();
	}

	@Test
	void aFailedRunIsCountedAndNotRepeated() {
		HostedType type = host("Tenant", 1, new RunRule("bill", DAILY, null));
		advance(60_000);
		endAll(REFUSED);
		assertThat(advance(1000)).isEmpty();
		assertThat(type.statistics().runs().failed()).isOne();
		assertThat(type.statistics().runs().lastFailure())
			.isEqualTo(new EntityStatistics.FailedRun("0", "bill", NOON, "IOException: refused"));
	}

	@Test
	void aScheduleBacksOffWhileItsRunsFailAndHasItsPaceAgainAfterASuccess() {
		host("Outbox", 1, new RunRule("send", POLL, null));
		assertThat(timesAfter(Collections.nCopies(8, REFUSED))).containsExactly(200L, 200L, 400L, 800L, 1600L, 2000L,
				2000L, 2000L);
		assertThat(timesAfter(Arrays.asList(null, REFUSED, null, REFUSED, REFUSED, null))).containsOnly(200L);
	}

	@Test
	void aSlowScheduleKeepsItsPaceWhileItsRunsFail() {
		host("Feed", 1, new RunRule("read", new IntervalPolicy(true, Duration.ofSeconds(2), Duration.ZERO), null));
		assertThat(timesAfter(Collections.nCopies(20, REFUSED))).containsOnly(2000L);
	}

	@Test
	void aRunThatReturnsAfterARollbackGetsANewInstanceButHasNotFailed() {
		HostedType type = host("Inbox", 1, new RunRule("read", POLL, null));
		assertThat(timesAfter(Collections.nCopies(8, Reply.Failure.ROLLBACK))).containsOnly(200L);
		assertThat(type.discards).isEqualTo(8);
		assertThat(type.statistics().runs().failed()).isZero();
		assertThat(type.statistics().listed().failing()).isZero();
	}

	@Test
	void aSingleRunThatAlwaysCausesARollbackDoesNotSpin() {
		host("Cache", 1, new RunRule("warm", new OncePolicy(Duration.ZERO), null));
		assertThat(timesAfter(Collections.nCopies(3, Reply.Failure.ROLLBACK))).containsExactly(100L, 200L, 400L);
	}

	@Test
	void aSingleRunThatAlwaysFailsIsRepeatedEverMoreRarely() {
		host("Cache", 1, new RunRule("warm", new OncePolicy(Duration.ZERO), null));
		for (long pause = 100; pause < 30_000; pause *= 2) {
			endAll(REFUSED);
			assertThat(nextRunIn()).isEqualTo(pause);
		}
	}

	@Test
	void runsOfFailingIdsThatHangLeaveRoomForOthers() {
		HostedType type = host("Device", 20, new RunRule("poll", POLL, null));
		while (type.statistics().listed().failing() < 20) {
			endAll(REFUSED);
			advance(200);
		}
		assertThat(this.running).hasSize(4);
		this.mailboxes.onList(type, new IdList(IntStream.range(0, 21).mapToObj(String::valueOf).toList()), this.now);
		assertThat(advance(0)).containsExactly("Device 20 poll");
	}

	@Test
	void runsWithOneLimitTakeTurnsAcrossTypesAndSchedules() {
		host("Tenant", 100, new RunRule("bill", DAILY, TWO));
		assertThat(advance(60_000)).hasSize(2);
		host("Outbox", 1, new RunRule("send", POLL, TWO));
		assertThat(this.running).hasSize(2);
		assertThat(endAll(null)).hasSize(2).contains("Outbox 0 send");
		Set<String> billed = new HashSet<>();
		while (!this.running.isEmpty()) {
			billed.addAll(endAll(null));
			assertThat(this.running).hasSizeLessThanOrEqualTo(2);
		}
		assertThat(billed).hasSize(97);
	}

	@Test
	void longRunsOfSeveralTypesLeaveAPlaceForAFrequentSchedule() {
		RunRule.Limit four = new RunRule.Limit("pool", 4);
		host("Outbox", 1, new RunRule("send", POLL, four));
		host("Report", 10, new RunRule("write", DAILY, four));
		host("Tenant", 10, new RunRule("bill", DAILY, four));
		endAll(null);
		assertThat(advance(60_000)).hasSize(4).contains("Outbox 0 send");
		for (int i = 0; i < 5; i++) {
			Turn send = this.running.stream().filter((run) -> run.mailbox().type().equals("Outbox")).findAny().get();
			assertThat(end(send, null)).isEmpty();
			assertThat(advance(200)).containsExactly("Outbox 0 send");
		}
	}

	@ParameterizedTest
	@CsvSource({ "0, 4", "1, 3", "2, 2", "5, 2" })
	void onlyFrequentSchedulesKeepPlacesAndAtMostHalfOfThem(int frequent, int nightlyRuns) {
		RunRule.Limit four = new RunRule.Limit("pool", 4);
		SchedulePolicy later = new IntervalPolicy(false, Duration.ofSeconds(59), Duration.ofDays(1));
		IntStream.range(0, frequent).forEach((i) -> host("Outbox" + i, 1, new RunRule("send", later, four)));
		host("Feed", 1,
				new RunRule("read", new IntervalPolicy(false, Duration.ofMinutes(1), Duration.ofDays(1)), four));
		host("Tenant", 10, new RunRule("bill", DAILY, four));
		assertThat(advance(60_000)).hasSize(nightlyRuns);
	}

	@Test
	void aRunThatWaitsForItsTurnHoldsUpNoOtherRunOfItsId() {
		host("Tenant", 3, new RunRule("bill", DAILY, TWO),
				new RunRule("poll", new IntervalPolicy(false, Duration.ofDays(1), Duration.ofSeconds(61)), null));
		assertThat(advance(60_000)).hasSize(2);
		assertThat(advance(1000)).singleElement().asString().endsWith("poll");
	}

	@Test
	void anIdThatIsBusyWithAnotherRunWastesNoTurnAndGetsTheNextOne() {
		host("Tenant", 3, new RunRule("bill", DAILY, new RunRule.Limit("pool", 1)),
				new RunRule("poll", new IntervalPolicy(true, Duration.ofMillis(1), Duration.ZERO), null));
		advance(0);
		assertThat(advance(60_000)).isEmpty();
		Turn poll = this.running.get(2);
		assertThat(end(poll, null)).containsExactly("Tenant " + poll.mailbox().id() + " bill");
		assertThat(end(this.running.get(0), null)).isEmpty();
		assertThat(end(this.running.get(1), null)).hasSize(2).anyMatch((run) -> run.endsWith("bill"));
	}

	@Test
	void runsThatAlwaysFailDoNotKeepAnotherScheduleOfTheirIdFromItsTurn() {
		SchedulePolicy busy = new IntervalPolicy(true, Duration.ofSeconds(1), Duration.ZERO);
		host("Tenant", 1, new RunRule("poll", busy, null), new RunRule("push", busy, null),
				new RunRule("ping", busy, null), new RunRule("bill", DAILY, TWO));
		List<String> begun = new ArrayList<>();
		for (int i = 0; i < 40; i++) {
			endAll(REFUSED);
			begun.addAll(advance(2100));
		}
		assertThat(begun.subList(28, 36)).containsOnlyOnce("Tenant 0 bill")
			.contains("Tenant 0 poll", "Tenant 0 push", "Tenant 0 ping");
	}

	@ParameterizedTest
	@ValueSource(longs = { 0, 1000 })
	void idsThatAreBusyWithLongCallsLeaveTheirTurnsToOthers(long callMs) {
		HostedType type = host("Tenant", 4, new RunRule("bill", DAILY, TWO));
		advance(59_999 - callMs);
		List<Turn> calls = new ArrayList<>();
		for (Alarm alarm : this.alarms.subList(0, 2)) {

			Mailbox mailbox = alarm.run().listed.shard.mailboxes.get(alarm.run().listed.id);
			this.mailboxes.onTask(mailbox, type.instanceOf(mailbox.id()), new Chore() {
			}, this.now);
			calls.add(next());
		}
		assertThat(advance(callMs + 1)).hasSize((callMs > 0) ? 2 : 0);
		advance(3000);
		assertThat(this.running).hasSize(2);
		assertThat(endAll(null)).isEmpty();
		calls.forEach((call) -> this.mailboxes.onEnded(call, null, this.now));
		assertThat(start()).hasSize(2);
	}

	@Test
	void noRunBeginsWhileRunsAreNotAllowedAndThePresentOnesEnd() {
		host("Tenant", 20, new RunRule("bill", DAILY, null));
		assertThat(advance(60_000)).hasSize(8);
		this.mailboxes.allowRuns(false, this.now);
		assertThat(this.mailboxes.haveRunsEnded()).isFalse();
		assertThat(endAll(null)).isEmpty();
		assertThat(this.mailboxes.haveRunsEnded()).isTrue();
		this.mailboxes.allowRuns(true, this.now);
		assertThat(advance(0).size() + endAll(null).size()).isEqualTo(12);
		assertThat(endAll(null)).isEmpty();
	}

	@Test
	void aHostThatGetsItsShardsBackStartsTheRunsThatItOwes() {
		HostedType type = host("Tenant", 5, new RunRule("bill", DAILY, TWO));
		List<String> billed = new ArrayList<>(advance(60_000));
		this.host.loseLock();
		advance(0);
		billed.addAll(endAll(REFUSED));
		for (int i = 0; i < 5; i++) {
			billed.addAll(advance(1000));
			billed.addAll(endAll(null));
		}
		assertThat(billed).hasSize(5).doesNotHaveDuplicates();
		assertThat(type.statistics().runs().lost().count()).isZero();
	}

	@Test
	void theLastHostCountsTheRunsThatItLeavesBehind() {
		HostedType type = host("Tenant", 5, new RunRule("bill", DAILY, TWO));
		advance(60_000);
		this.mailboxes.allowRuns(false, this.now);
		this.placements.get(0).drain(0, this.now);
		endAll(null);
		advance(0);
		advance(0);
		assertThat(this.placements.get(0).isDrained()).isTrue();
		assertThat(type.statistics().runs().lost()).isEqualTo(new EntityStatistics.Missed(3, "bill() at " + NOON));
	}

	private HostedType host(String name, int ids, RunRule... rules) {
		HostedType type = this.mailboxes.addType(name, 60_000, List.of(rules), this);
		this.placements.add(new Placement(type, this.mailboxes, Hosts.alone(new NodeId(new NodeAddress("a", 1), 1)),
				Timings.usual(), null, this.host, this.now));
		this.mailboxes.onList(type, new IdList(IntStream.range(0, ids).mapToObj(String::valueOf).toList()), this.now);
		advance(0);
		return type;
	}

	/** Ends one run after the other, and returns the ms until each next one. */
	private List<Long> timesAfter(List<Reply> failures) {
		List<Long> times = new ArrayList<>();
		for (Reply failure : failures) {
			endAll(failure);
			times.add(nextRunIn());
		}
		return times;
	}

	/** Returns the ms until a run takes place. */
	private long nextRunIn() {
		long began = this.now;
		while (this.running.isEmpty()) {
			assertThat(this.now).isLessThan(began + 60_000);
			advance(25);
		}
		return this.now - began;
	}

	/** Returns the runs that begin. */
	private List<String> advance(long millis) {
		this.now += millis;
		List<Alarm> due = this.alarms.stream().filter((alarm) -> alarm.at() <= this.now).toList();
		this.alarms.removeAll(due);
		due.stream().filter((alarm) -> alarm.handle().complete(null)).map(Alarm::run).forEach(this.mailboxes::onAlarm);
		this.placements.forEach((placement) -> placement.tick(this.now));
		this.mailboxes.tick(this.now);
		return start();
	}

	private List<String> end(Turn run, Reply failure) {
		this.running.remove(run);
		this.mailboxes.onEnded(run, failure, this.now);
		return start();
	}

	private List<String> endAll(Reply failure) {
		return List.copyOf(this.running).stream().flatMap((run) -> end(run, failure).stream()).toList();
	}

	/** All other turns end at once. */
	private List<String> start() {
		List<String> begun = new ArrayList<>();
		for (Turn turn = next(); turn != null; turn = next()) {
			if (turn.kind() == Turn.Kind.CALL && turn.call() instanceof ScheduledRun run) {
				this.running.add(turn);
				begun.add(turn.mailbox().type() + " " + turn.mailbox().id() + " " + run.rule().method());
			}
			else {
				this.mailboxes.onEnded(turn, null, this.now);
			}
		}
		return begun;
	}

	private Turn next() {
		return this.mailboxes.next(this.now, (activation) -> new Object());
	}

	@Override
	public Instant wallTime() {
		return this.epoch.plusMillis(this.now);
	}

	@Override
	public Future<?> setAlarm(ScheduledRun run, Duration delay) {
		Alarm alarm = new Alarm(run, this.now + delay.toMillis(), new CompletableFuture<>());
		this.alarms.add(alarm);
		return alarm.handle();
	}

	private record Alarm(ScheduledRun run, long at, CompletableFuture<Void> handle) {
	}

}
