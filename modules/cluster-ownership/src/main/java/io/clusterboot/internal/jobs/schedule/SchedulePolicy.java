package io.clusterboot.internal.jobs.schedule;

import java.time.Duration;
import java.time.Instant;

import org.jspecify.annotations.Nullable;

/** The rules of one kind of trigger. */
public sealed interface SchedulePolicy permits CronPolicy, IntervalPolicy, OncePolicy, TriggerPolicy {

	/** The clocks of members may differ by this time without being wrong. */
	Duration CLOCK_TOLERANCE = Duration.ofMinutes(1);

	/**
	 * Stands for all longer times, such as {@code Long.MAX_VALUE} for "never". A
	 * scheduler counts in nanoseconds, which overflow after 292 years.
	 */
	Duration LONGEST = Duration.ofDays(100 * 365);

	/** Returns the values after whose change the schedule begins anew. */
	String definition();

	/** Returns the time between two runs, for which an unused record is kept. */
	Duration interval(Instant now);

	/**
	 * Returns the {@link RunRecord#since} of a schedule that is new or changed.
	 * @param appeared when this member first had the schedule
	 */
	default Instant begin(Instant appeared, Instant now) {
		return appeared;
	}

	/** Returns the record with which a schedule continues that was gone for some time. */
	default RunRecord restore(RunRecord record, Instant now) {
		return record;
	}

	/** Returns the record with which a member continues after the owner has failed. */
	default RunRecord afterCrash(RunRecord record, Instant now) {
		return record;
	}

	/** Returns the latest time of a record that is not a plan. */
	default Instant latest(RunRecord record) {
		return record.latest();
	}

	/** Returns the record without the times that only a wrong clock can have written. */
	RunRecord withoutFuture(RunRecord record, Instant now);

	/**
	 * Returns when the next run is due, which may be in the past; null for never.
	 * @param ownedSince since when this member has been the owner
	 */
	@Nullable Instant due(RunRecord record, Instant ownedSince, Instant now);

	/** Returns the first run that is left out in favor of a later one; null for none. */
	default @Nullable Instant firstMissed(RunRecord record, Instant due) {
		return null;
	}

	/** Returns the last run that is left out because a run took long; null for none. */
	default @Nullable Instant lastOverrun(Instant due, Duration duration) {
		return null;
	}

	/** Returns the {@link RunRecord#last} of a run that starts or ends now. */
	default Instant timeOfRun(Instant due, Instant now) {
		return due;
	}

	/** Returns the record with a run that starts or ends now. */
	default RunRecord withRun(RunRecord record, Instant due, Instant now, RunRecord.Progress progress) {
		return record.withLast(timeOfRun(due, now), progress);
	}

	/**
	 * Returns the record with a run that has ended or was skipped.
	 * @param overrun its {@link #lastOverrun}
	 */
	default RunRecord afterRun(RunRecord record, Instant due, @Nullable Instant overrun, Instant now) {
		RunRecord ended = withRun(record, due, now, RunRecord.Progress.ENDED);
		return (overrun != null) ? ended.withSince(overrun) : ended;
	}

	/**
	 * Whether a run must not start before the other members know of it.
	 * @param unconfirmedFor the time since they have confirmed a run of the schedule
	 */
	default boolean confirmsStart(Duration unconfirmedFor) {
		return true;
	}

	/** Whether {@link #afterCrash} needs to know that a run has ended. */
	default boolean confirmsEnd() {
		return false;
	}

	/** Returns the schedule as text for operators. */
	String describe();

	/** Returns a time that is not longer than {@link #LONGEST}. */
	static Duration limit(Duration time) {
		return (time.compareTo(LONGEST) > 0) ? LONGEST : time;
	}

}
