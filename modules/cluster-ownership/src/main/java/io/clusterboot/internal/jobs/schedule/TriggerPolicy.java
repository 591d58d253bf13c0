package io.clusterboot.internal.jobs.schedule;

import java.time.Duration;
import java.time.Instant;

import io.clusterboot.internal.jobs.schedule.RunRecord.Progress;
import org.jspecify.annotations.Nullable;

/**
 * Runs when a trigger of the application says so. The owner asks it, and writes the
 * answer to {@link RunRecord#since}, so the next owner knows of a run that is planned.
 * {@link RunRecord#last} is the due time of a run until it has ended, and then its end.
 */
public record TriggerPolicy() implements SchedulePolicy {

	private static final Instant NOT_PLANNED = Instant.EPOCH;

	/** Returns the record with an answer of the trigger, which is null for never. */
	public static RunRecord plan(RunRecord record, @Nullable Instant answer, Instant now) {
		if (answer == null) {
			return record.withSince(NOT_PLANNED);
		}
		Instant limit = now.plus(LONGEST);
		Instant due = answer.isAfter(limit) ? limit : answer;
		// a checkpoint has only positive milliseconds
		return record.withSince(due.isBefore(NOT_PLANNED.plusMillis(1)) ? now : due);
	}

	@Override
	public String definition() {
		return "trigger";
	}

	@Override
	public Duration interval(Instant now) {
		return Duration.ofDays(31);
	}

	@Override
	public Instant begin(Instant appeared, Instant now) {
		return NOT_PLANNED;
	}

	/** The planned run may have taken place, and others after it. */
	@Override
	public RunRecord restore(RunRecord record, Instant now) {
		if (record.since().isAfter(now) || record.progress() == Progress.UNFINISHED) {
			return record;
		}
		return new RunRecord(NOT_PLANNED, (record.last() != null) ? RunRecord.later(record.last(), now) : null,
				Progress.ENDED);
	}

	@Override
	public RunRecord afterCrash(RunRecord record, Instant now) {
		Instant last = record.last();
		return (last == null || record.progress() == Progress.ENDED) ? record
				: record.withLast(RunRecord.later(last, now), Progress.ENDED);
	}

	@Override
	public Instant latest(RunRecord record) {
		return record.withSince(NOT_PLANNED).latest();
	}

	@Override
	public RunRecord withoutFuture(RunRecord record, Instant now) {
		return latest(record).isAfter(now.plus(CLOCK_TOLERANCE)) ? record.withLast(now, record.progress()) : record;
	}

	@Override
	public @Nullable Instant due(RunRecord record, Instant ownedSince, Instant now) {
		return record.since().equals(NOT_PLANNED) ? null : record.since();
	}

	@Override
	public RunRecord withRun(RunRecord record, Instant due, Instant now, Progress progress) {
		return new RunRecord(NOT_PLANNED, (progress == Progress.ENDED) ? RunRecord.later(due, now) : due, progress);
	}

	@Override
	public String describe() {
		return "trigger";
	}

}
