package io.clusterboot.internal.entities.protocol;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.stream.Stream;

import io.clusterboot.internal.entities.protocol.ScheduledRun.State;
import io.clusterboot.internal.jobs.schedule.RunRecord;
import io.clusterboot.internal.jobs.schedule.RunRecord.Progress;
import io.clusterboot.internal.jobs.schedule.SchedulePolicy;
import org.jspecify.annotations.Nullable;

/**
 * Puts the scheduled runs of one type into their mailboxes. A {@link SchedulePolicy} says
 * when each is due, as it does for a job. A run then waits in its {@link RunLane}, where
 * it holds up no call, and an id has one run at a time in its mailbox.
 * <p>
 * When the turn of a cron run has come, {@link CronHandOver} announces it to the other
 * hosts. The run leaves the turn to others until they have confirmed that.
 */
public final class RunScheduler {

	/**
	 * A run does not keep its turn while it waits for a call that has taken this long.
	 */
	private static final long LONG_CALL_MS = 1000;

	private final Mailboxes mailboxes;

	private final Output output;

	private final List<Schedule> schedules = new ArrayList<>();

	/** The number of the last run that was to be announced. */
	private long lastAnnounced;

	private Instant lastAnnouncedAt = Instant.EPOCH;

	/** The runs up to this number may start. */
	private long confirmed;

	/** False while no other host needs to know of a run. */
	private boolean awaitsConfirmations;

	/** See {@link #takeNews}. */
	private boolean hasNews;

	private long failed;

	private EntityStatistics.@Nullable FailedRun lastFailure;

	private EntityStatistics.Missed skipped = EntityStatistics.Missed.NONE;

	private EntityStatistics.Missed lost = EntityStatistics.Missed.NONE;

	RunScheduler(Mailboxes mailboxes, List<RunRule> rules, Function<RunRule, RunLane> lanes, Output output) {
		this.mailboxes = mailboxes;
		this.output = output;
		for (RunRule rule : rules) {
			RunLane lane = lanes.apply(rule);
			this.schedules.add(new Schedule(this.schedules.size(), rule, rule.isAnnounced(), lane, lane.newShare(rule),
					new LinkedHashSet<>()));
		}
	}

	List<RunRule> cronRules() {
		return this.schedules.stream().map(Schedule::rule).filter(RunRule::isCron).toList();
	}

	Instant wallTime() {
		return this.output.wallTime();
	}

	/**
	 * Gives new ids of one shard their schedules. An interval begins with their instance.
	 * @param times what the former holder has left; null for ids that are listed later
	 */
	private void addSchedules(List<ListedId> ids, @Nullable CronTimes times) {
		Instant now = wallTime();
		ids.forEach((listed) -> listed.runs = new ScheduledRun[this.schedules.size()]);
		for (Schedule schedule : this.schedules) {
			String key = schedule.rule().key();
			// most ids share their time
			Map<Instant, ScheduledRun> planned = new HashMap<>();
			for (ListedId listed : ids) {
				ScheduledRun run = new ScheduledRun(listed, schedule);
				listed.runs[schedule.index()] = run;
				if (schedule.rule().isCron()) {
					Instant done = CronTimes.doneUntil(times, key, listed.id, now);
					ScheduledRun alike = planned.putIfAbsent(done, run);
					run.record = (alike != null) ? alike.record
							: new RunRecord(done.isAfter(now) ? now : done, done, Progress.ENDED);
					run.due = (alike != null) ? alike.due : schedule.rule().policy().due(record(run), now, now);
				}
			}
		}
	}

	/** A new instance continues the schedules, and begins those that had ended. */
	void onAwake(ListedId listed) {
		Instant now = wallTime();
		for (ScheduledRun run : listed.runs) {
			if (run.due == null) {
				run.record = RunRecord.first(now);
			}
			if (run.due != null && run.due.isAfter(now)) {
				setAlarm(run, now);
			}
			else {
				plan(run, now);
			}
		}
	}

	/**
	 * The id has lost its instance, or has left this host. A run may still have to end.
	 */
	void onAsleep(ListedId listed) {
		for (ScheduledRun run : listed.runs) {
			takeBack(run);
			if (run.state != State.ADMITTED) {
				run.withdraw();
				cancelAlarm(run);
				run.state = State.UNPLANNED;
			}
		}
	}

	/** Sets the times from which the ids of a shard continue under a new lock. */
	void onGranted(Shard shard, CronTimes times) {
		shard.times = times;
		shard.progress = null;
	}

	/**
	 * Adapts the runs of a shard to its state, and to whether runs may begin. Its cron
	 * times pass to its ids when these come on, and back when they go off.
	 * @param on whether its listed ids are on from now on
	 * @param added those of them that are new
	 */
	void update(Shard shard, boolean on, List<ListedId> added) {
		if (!added.isEmpty()) {
			addSchedules(added, shard.times);
		}
		updateQueues(shard);
		shard.progressed = true;
		if (on) {
			shard.times = null;
		}
		else if (shard.scheduled && !cronRules().isEmpty()) {
			shard.times = CronTimes.last(shard, cronRules(), wallTime());
		}
		shard.scheduled = on;
	}

	/** Returns the times of a shard that a host must assume if this one fails now. */
	CronTimes progressOf(Shard shard) {
		if (shard.times != null) {
			return shard.times;
		}
		if (shard.progress == null || shard.progressed) {
			shard.progress = CronTimes.announced(shard,
					this.schedules.stream().filter(Schedule::isAnnounced).map(Schedule::rule).toList(), wallTime());
			shard.progressed = false;
		}
		return shard.progress;
	}

	private void updateQueues(Shard shard) {
		boolean serves = shard.isServing() && shard.duty == Shard.Duty.ALL;
		for (ListedId listed : shard.listed.values()) {
			for (ScheduledRun run : listed.runs) {
				if (!serves || !this.mailboxes.allowsRuns(shard.type)) {
					takeBack(run);
				}
				if (!serves && (run.state == State.QUEUED || run.state == State.UNCONFIRMED)) {
					run.withdraw();
				}
				else if (run.state == State.DUE) {
					queue(run, false);
				}
			}
		}
	}

	/** Takes a run out of its mailbox, and returns false if it is not there. */
	private boolean takeBack(ScheduledRun run) {
		Mailbox mailbox = (run.state == State.ADMITTED) ? mailboxOf(run) : null;
		if (mailbox != null && !this.mailboxes.take(mailbox, run::equals).isEmpty()) {
			run.withdraw();
			return true;
		}
		return false;
	}

	/** A timer may be early, as it does not follow the wall clock. */
	void onAlarm(ScheduledRun run) {
		if (run.state == State.PLANNED) {
			Instant now = wallTime();
			if (Objects.requireNonNull(run.due).isAfter(now)) {
				plan(run, now);
			}
			else if (run.schedule.isAnnounced()) {
				onShardDue(run, now);
			}
			else {
				onDue(run);
			}
		}
	}

	/**
	 * The runs of a shard follow each other in their lane, so that few shards at a time
	 * have to name their owed runs.
	 */
	private void onShardDue(ScheduledRun first, Instant now) {
		for (ListedId listed : first.listed.shard.listed.values()) {
			ScheduledRun run = listed.runs[first.index()];
			if (run.state == State.PLANNED && !Objects.requireNonNull(run.due).isAfter(now)) {
				cancelAlarm(run);
				onDue(run);
			}
		}
	}

	/**
	 * As the owner counts as new each time, a fixed rate does not catch up in a burst.
	 */
	private void plan(ScheduledRun run, Instant now) {
		SchedulePolicy policy = run.rule().policy();
		run.number = 0;
		run.listed.shard.progressed |= run.schedule.isAnnounced();
		run.record = policy.withoutFuture(record(run), now);
		run.due = policy.due(run.record, now, now);
		if (run.due == null) {
			run.state = State.UNPLANNED;
		}
		else if (run.due.isAfter(now)) {
			setAlarm(run, now);
		}
		else {
			onDue(run);
		}
	}

	private void setAlarm(ScheduledRun run, Instant now) {
		cancelAlarm(run);
		run.state = State.PLANNED;
		run.alarm = this.output.setAlarm(run, Duration.between(now, run.due));
	}

	private static void cancelAlarm(ScheduledRun run) {
		if (run.alarm != null) {
			run.alarm.cancel(false);
			run.alarm = null;
		}
	}

	private void onDue(ScheduledRun run) {
		run.alarm = null;
		run.state = State.DUE;
		queue(run, false);
	}

	private static void queue(ScheduledRun run, boolean hasHadTurn) {
		if (run.listed.shard.isServing()) {
			run.failing = run.listed.isFailing();
			run.schedule.lane().add(run, hasHadTurn);
			if (hasHadTurn) {
				run.listed.current = run;
			}
		}
	}

	/** Admits the runs whose turn has come, also those of types that share a lane. */
	void admit(long now) {
		for (Schedule schedule : this.schedules) {
			RunLane lane = schedule.lane();
			for (ScheduledRun run = lane.next(); run != null; run = lane.next()) {
				ListedId listed = run.listed;
				Mailbox mailbox = mailboxOf(run);
				if (mailbox == null || mailbox.instance == null || mailbox.ending != null
						|| (listed.current != null && !run.equals(listed.current))
						|| wouldWasteTurn(run, mailbox, now)) {
					passOver(run);
				}
				else if (!run.schedule.isAnnounced()
						|| Objects.requireNonNull(listed.shard.type.scheduler).mayStart(run)) {
					lane.admit(run);
					listed.current = run;
					listed.shard.runs++;
					mailbox.add(run);
					this.mailboxes.schedule(mailbox, now);
				}
			}
		}
	}

	/** Announces a run whose turn has come. Unless it may start, it leaves its lane. */
	private boolean mayStart(ScheduledRun run) {
		Shard shard = run.listed.shard;
		if (run.number == 0 && !shard.checkLease()) {
			// the next holder would leave out a run that cannot start here
			run.withdraw();
			this.mailboxes.onPlacementDue();
			return false;
		}
		if (run.number == 0) {
			run.number = ++this.lastAnnounced;
			this.lastAnnouncedAt = Instant.ofEpochMilli(wallTime().toEpochMilli());
			this.confirmed = this.awaitsConfirmations ? this.confirmed : run.number;
			shard.progressed = true;
		}
		if (run.number <= this.confirmed) {
			return true;
		}
		run.withdraw();
		run.state = State.UNCONFIRMED;
		run.schedule.unconfirmed().add(run);
		resume(run.listed);
		this.hasNews = true;
		this.mailboxes.onPlacementDue();
		return false;
	}

	/**
	 * Returns whether a run has begun to wait for the other hosts since the last call.
	 */
	boolean takeNews() {
		boolean news = this.hasNews;
		this.hasNews = false;
		return news;
	}

	long lastAnnounced() {
		return this.lastAnnounced;
	}

	Instant lastAnnouncedAt() {
		return this.lastAnnouncedAt;
	}

	void awaitConfirmations(boolean awaits) {
		this.awaitsConfirmations = awaits;
	}

	/** Lets the runs up to a number go first, and returns whether others still wait. */
	boolean onConfirmed(long number) {
		this.confirmed = Math.max(this.confirmed, number);
		boolean waits = false;
		for (Schedule schedule : this.schedules) {
			for (ScheduledRun run : schedule.unconfirmed()
				.stream()
				.filter((run) -> run.number <= this.confirmed)
				.toList()) {
				run.withdraw();
				schedule.lane().add(run, true);
			}
			waits |= !schedule.unconfirmed().isEmpty();
		}
		return waits;
	}

	/**
	 * Records a run, and plans the next one.
	 * @param cause why it has failed; null if it has not
	 */
	void onEnded(ScheduledRun run, Duration duration, @Nullable String cause) {
		Instant now = wallTime();
		SchedulePolicy policy = run.rule().policy();
		Instant planned = Objects.requireNonNull(run.due);
		Instant start = Collections.max(List.of(planned, now.minus(duration)));
		Instant due = Objects.requireNonNullElse(policy.due(record(run), planned, start), planned);
		Instant missed = policy.firstMissed(record(run), due);
		if (missed != null) {
			this.skipped = this.skipped.plus(1, run.rule().method(), missed);
		}
		if (cause != null) {
			this.failed++;
			this.lastFailure = new EntityStatistics.FailedRun(run.listed.id, run.rule().method(), due, cause);
		}
		run.record = policy.afterRun(record(run), due, policy.lastOverrun(due, duration), now);
		run.withdraw();
		run.state = State.UNPLANNED;
		run.passedOver = 0;
		ListedId listed = run.listed;
		if (listed.equals(listed.shard.listed.get(listed.id))) {
			plan(run, now);
		}
	}

	/** A turn of an id has ended, so the run that was passed over first is next. */
	void resume(ListedId listed) {
		ScheduledRun first = null;
		for (ScheduledRun run : listed.runs) {
			boolean waits = run.passedOver > 0 && (run.state == State.DUE || run.state == State.QUEUED);
			first = (waits && (first == null || run.passedOver < first.passedOver)) ? run : first;
		}
		if (first != null && listed.current == null) {
			first.withdraw();
			queue(first, true);
		}
	}

	/** Frees the turns of the runs that wait in their mailboxes for a long call. */
	void review(long now) {
		for (Turn turn : this.mailboxes.runningTurns()) {
			Mailbox mailbox = turn.mailbox();
			ListedId listed = mailbox.shard.listed.get(mailbox.id);
			ScheduledRun run = (listed != null) ? listed.current : null;
			if (run != null && equals(mailbox.shard.type.scheduler) && wouldWasteTurn(run, mailbox, now)
					&& takeBack(run)) {
				passOver(run);
			}
		}
	}

	private static boolean wouldWasteTurn(ScheduledRun run, Mailbox mailbox, long now) {
		Turn turn = mailbox.turn;
		return turn != null && now >= turn.startedAt + LONG_CALL_MS && run.schedule.lane().hasLimit();
	}

	private static void passOver(ScheduledRun run) {
		run.withdraw();
		if (run.passedOver == 0) {
			run.passedOver = 1 + Stream.of(run.listed.runs).mapToInt((other) -> other.passedOver).max().orElse(0);
		}
	}

	/** Counts runs of which no host may ever know whether they have taken place. */
	void onLost(int runs, String method, Instant due) {
		this.lost = this.lost.plus(runs, method, due);
	}

	EntityStatistics.Runs statistics() {
		return new EntityStatistics.Runs(this.failed, this.lastFailure, this.skipped, this.lost);
	}

	private static @Nullable Mailbox mailboxOf(ScheduledRun run) {
		return run.listed.shard.mailboxes.get(run.listed.id);
	}

	private static RunRecord record(ScheduledRun run) {
		return Objects.requireNonNull(run.record);
	}

	/**
	 * A rule at this host, with its lane and its share of it.
	 *
	 * @param isAnnounced see {@link RunRule#isAnnounced}
	 * @param unconfirmed the runs that wait for the other hosts
	 */
	record Schedule(int index, RunRule rule, boolean isAnnounced, RunLane lane, RunLane.Share share,
			Set<ScheduledRun> unconfirmed) {
	}

	/** The clock of a scheduler. */
	public interface Output {

		Instant wallTime();

		/**
		 * Calls {@link Mailboxes#onAlarm} after a delay, unless the result is cancelled.
		 */
		Future<?> setAlarm(ScheduledRun run, Duration delay);

	}

}
