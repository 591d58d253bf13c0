package io.clusterboot.internal.jobs.schedule;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.zone.ZoneOffsetTransition;
import java.util.List;

import io.clusterboot.internal.jobs.schedule.RunRecord.Progress;
import org.jspecify.annotations.Nullable;

/**
 * Runs at the times of a cron expression. Of the times that have passed since the record,
 * only the last one is made up for.
 */
public record CronPolicy(Cron expression, ZoneId zone, boolean frequent) implements SchedulePolicy {

	/**
	 * An expression only has a method for the next time. To find the last one, the search
	 * starts shortly before its end, and earlier if there is none.
	 */
	private static final List<Duration> SEARCH = List.of(Duration.ofMinutes(1), Duration.ofHours(1), Duration.ofDays(1),
			Duration.ofDays(31), Duration.ofDays(366));

	/**
	 * So many runs that a member with a fast clock has done early are not done again. To
	 * wait for more of them would stop a frequent job.
	 */
	private static final int MAX_EARLY_RUNS = 3;

	public CronPolicy(Cron expression, ZoneId zone) {
		this(expression, zone, isFrequent(expression));
	}

	/** Vixie cron looks for a star in the minute or the hour. Its synonyms count too. */
	private static boolean isFrequent(Cron expression) {
		String[] fields = expression.toString().split("\\s+", -1);
		return fields[1].matches(".*[*/-].*") || fields[2].matches("(\\*|0/).*") || expression.matchesEachHour();
	}

	@Override
	public String definition() {
		return "cron " + this.expression + " " + this.zone.normalized();
	}

	@Override
	public Duration interval(Instant now) {
		Instant first = after(now);
		Instant second = (first != null) ? after(first) : null;
		return (second != null) ? Duration.between(first, second) : Duration.ZERO;
	}

	/** Until now, the former owner has followed another schedule, or none. */
	@Override
	public Instant begin(Instant appeared, Instant now) {
		return now;
	}

	@Override
	public RunRecord restore(RunRecord record, Instant now) {
		return record.withSince(now);
	}

	@Override
	public RunRecord withoutFuture(RunRecord record, Instant now) {
		Instant tolerated = now.plus(CLOCK_TOLERANCE);
		Instant last = record.last();
		if (last != null && last.isAfter(tolerated) && !areFew(now, last)) {
			return new RunRecord(now, null, Progress.ENDED);
		}
		return record.since().isAfter(tolerated) ? record.withSince(now) : record;
	}

	private boolean areFew(Instant from, Instant to) {
		Instant time = from;
		for (int runs = 0; runs <= MAX_EARLY_RUNS; runs++) {
			time = after(time);
			if (time == null || time.isAfter(to)) {
				return true;
			}
		}
		return false;
	}

	@Override
	public @Nullable Instant due(RunRecord record, Instant ownedSince, Instant now) {
		Instant missed = lastBetween(record.latest(), now);
		return (missed != null) ? missed : after(RunRecord.later(record.latest(), now));
	}

	@Override
	public @Nullable Instant firstMissed(RunRecord record, Instant due) {
		Instant first = after(record.latest());
		return (first != null && first.isBefore(due)) ? first : null;
	}

	/** Counts from the due time, so that a late start costs no further run. */
	@Override
	public @Nullable Instant lastOverrun(Instant due, Duration duration) {
		return lastBetween(due, due.plus(duration));
	}

	/** Returns the last time after one instant, up to another one. */
	private @Nullable Instant lastBetween(Instant from, Instant to) {
		for (Duration period : SEARCH) {
			Instant start = RunRecord.later(from, to.minus(period));
			Instant last = null;
			for (Instant next = after(start); next != null && !next.isAfter(to); next = after(next)) {
				last = next;
			}
			if (last != null || start.equals(from)) {
				return last;
			}
		}
		return null;
	}

	/**
	 * Whether a {@link StoredV1Run} of this schedule can have exactly this time. Its
	 * writer may have run a repeated local time twice.
	 */
	boolean isDueAt(Instant time) {
		LocalDateTime local = LocalDateTime.ofInstant(time, this.zone);
		return local.equals(this.expression.next(local.minusSeconds(1))) || time.equals(after(time.minusSeconds(1)));
	}

	private @Nullable Instant after(Instant time) {
		return this.frequent ? nextMatch(time) : nextFixedTime(time);
	}

	/** A skipped time is due when the clocks change, and a repeated one only at first. */
	private @Nullable Instant nextFixedTime(Instant time) {
		LocalDateTime next = LocalDateTime.ofInstant(time, this.zone);
		while ((next = this.expression.next(next)) != null) {
			ZoneOffsetTransition change = this.zone.getRules().getTransition(next);
			Instant due = (change != null && change.isGap()) ? change.getInstant() : next.atZone(this.zone).toInstant();
			if (due.isAfter(time)) {
				return due;
			}
		}
		return null;
	}

	/** Searches one offset at a time, as Spring loses runs around some changes. */
	private @Nullable Instant nextMatch(Instant time) {
		Instant first = time.plusSeconds(1);
		ZoneOffset offset = this.zone.getRules().getOffset(first);
		LocalDateTime next = this.expression.next(LocalDateTime.ofInstant(time, offset));
		ZoneOffsetTransition change = this.zone.getRules().nextTransition(first);
		if (next != null && change != null && !next.toInstant(offset).isBefore(change.getInstant())) {
			return nextMatch(change.getInstant().minusSeconds(1));
		}
		return (next != null) ? next.toInstant(offset) : null;
	}

	@Override
	public String describe() {
		return "cron " + this.expression + " (" + this.zone + ")";
	}

}
