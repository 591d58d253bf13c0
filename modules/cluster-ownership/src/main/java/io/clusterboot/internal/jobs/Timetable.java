package io.clusterboot.internal.jobs;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;

import io.clusterboot.internal.jobs.schedule.RunLedger;
import io.clusterboot.internal.jobs.schedule.RunRecord;
import io.clusterboot.internal.jobs.schedule.RunRecord.Progress;
import io.clusterboot.internal.jobs.schedule.Schedule;
import io.clusterboot.internal.jobs.schedule.SchedulePolicy;
import io.clusterboot.internal.logging.Notices;
import org.jspecify.annotations.Nullable;

/**
 * Applies the policy of one schedule of a {@code Job} to its record. The job guards it,
 * and leaves it to a run in progress.
 */
public final class Timetable {

	private final @Nullable Duration maxRunTime;

	private final Clock clock;

	private final Schedule schedule;

	private final SchedulePolicy policy;

	private final boolean repeats;

	private Instant ownedSince = Instant.EPOCH;

	/** When the other members last confirmed a run. */
	private Instant confirmedAt = Instant.EPOCH;

	/**
	 * Creates the timetable.
	 * @param repeats whether a run is repeated if it was interrupted
	 */
	public Timetable(SchedulePolicy policy, @Nullable Duration maxRunTime, Clock clock, Instant appeared, String method,
			String bean, boolean repeats) {
		this.maxRunTime = maxRunTime;
		this.clock = clock;
		this.policy = policy;
		this.schedule = new Schedule(method, bean, this.policy, appeared);
		this.repeats = repeats;
	}

	@Nullable Duration maxRunTime() {
		return this.maxRunTime;
	}

	public Clock clock() {
		return this.clock;
	}

	public Schedule schedule() {
		return this.schedule;
	}

	public Instant now() {
		return this.clock.instant();
	}

	/** Returns the first run, if the schedule is new to the cluster. */
	public @Nullable Instant firstRun() {
		Instant now = now();
		return this.policy.due(RunRecord.first(this.policy.begin(this.schedule.appeared(), now)), now, now);
	}

	public void takeOver(Tenure tenure) {
		RunRecord record = tenure.ledger().get(this.schedule);
		this.ownedSince = now();
		this.confirmedAt = Instant.EPOCH;
		if (!tenure.isHandedOver() && !isRepeated(record)) {
			record = this.policy.afterCrash(record, this.ownedSince);
		}
		tenure.ledger().set(this.schedule, record);
	}

	private boolean isRepeated(RunRecord record) {
		return this.repeats && record.progress() == Progress.UNFINISHED && record.last() != null;
	}

	/** Returns when the next run is due, while none is in progress; null for never. */
	public @Nullable Instant due(RunLedger ledger, String job, Notices notices) {
		Instant now = now();
		RunRecord found = ledger.get(this.schedule);
		RunRecord record = this.policy.withoutFuture(found, now);
		ledger.set(this.schedule, record);
		this.ownedSince = this.ownedSince.isAfter(now) ? now : this.ownedSince;
		Instant due = isRepeated(record) ? record.last() : this.policy.due(record, this.ownedSince, now);
		Instant latest = this.policy.latest(found);
		if (latest.isAfter(now.plus(SchedulePolicy.CLOCK_TOLERANCE))) {
			notices.warnOnce("ownership.run-in-future", job + latest, "The last run of job '" + job
					+ "' is recorded for " + latest
					+ ", which is in the future. The clock of a member is wrong, or was. The next run is due at " + due
					+ ". A cron job may leave out up to three runs. Synchronize the clocks of all machines");
		}
		return due;
	}

	/**
	 * Returns when a run that is in progress begins to cost the next one; null for never.
	 */
	public @Nullable Instant following(RunLedger ledger, Instant due) {
		return this.policy.timeOfRun(due, Instant.MAX).equals(due)
				? this.policy.due(ledger.get(this.schedule), this.ownedSince, due) : null;
	}

	/** Records a run before it starts. */
	public Start start(RunLedger ledger, Instant due) {
		Instant now = now();
		RunRecord before = ledger.get(this.schedule);
		ledger.set(this.schedule,
				this.policy.withRun(before, due, now, this.repeats ? Progress.UNFINISHED : Progress.UNKNOWN));
		return new Start(before, this.policy.firstMissed(before, due),
				this.repeats || this.policy.confirmsStart(Duration.between(this.confirmedAt, now).abs()));
	}

	public void onConfirmed() {
		this.confirmedAt = now();
	}

	/** Takes back the record of a run that did not start. */
	public void undo(RunLedger ledger, Start start) {
		ledger.set(this.schedule, start.before());
	}

	/**
	 * Records the end of a run, or that it was skipped.
	 * @return the last run that is left out because this one took long; null for none
	 */
	public @Nullable Instant end(RunLedger ledger, Instant due, Duration duration) {

		Instant overrun = this.policy.lastOverrun(due, duration);
		ledger.set(this.schedule, this.policy.afterRun(ledger.get(this.schedule), due, overrun, now()));
		return overrun;
	}

	/** Whether the next owner needs to know that a run has ended. */
	public boolean confirmsEnd() {
		return this.repeats || this.policy.confirmsEnd();
	}

	/**
	 * The record of a run that is about to start.
	 *
	 * @param missed the first run that is left out in its favor; null for none
	 * @param needsConfirmation whether the other members must know of it first
	 */
	public record Start(RunRecord before, @Nullable Instant missed, boolean needsConfirmation) {
	}

}
