package io.clusterboot.internal.jobs.schedule;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.clusterboot.internal.jobs.schedule.RunRecord.Progress;

/**
 * Runs at a fixed rate, or with a fixed delay after the end of the last run.
 */
public record IntervalPolicy(boolean fixedRate, Duration period, Duration initialDelay) implements SchedulePolicy {

	/** The minimum time between two confirmations of a frequent schedule. */
	private static final Duration CONFIRMATION_INTERVAL = Duration.ofSeconds(1);

	/** From this period on, it is worth a checkpoint not to wait for it after a crash. */
	private static final Duration LONG_PERIOD = Duration.ofMinutes(1);

	/** A fixed rate that is behind by more than this and its period does not catch up. */
	private static final Duration MAX_BACKLOG = Duration.ofMinutes(1);

	public IntervalPolicy {
		period = SchedulePolicy.limit(period);
		initialDelay = SchedulePolicy.limit(initialDelay);
	}

	/** A new period continues from the last run, so it is not part of the definition. */
	@Override
	public String definition() {
		return "interval " + this.initialDelay;
	}

	@Override
	public Duration interval(Instant now) {
		return this.period;
	}

	/** Unless the end of the last run is known, it may have been a moment ago. */
	@Override
	public RunRecord afterCrash(RunRecord record, Instant now) {
		boolean known = record.last() == null || (confirmsEnd() && record.progress() == Progress.ENDED);
		return known ? record : record.withLast(now, Progress.ENDED);
	}

	@Override
	public RunRecord withoutFuture(RunRecord record, Instant now) {
		Instant last = record.last();
		return new RunRecord(record.since().isAfter(now) ? now : record.since(),
				(last != null && last.isAfter(now)) ? now : last, record.progress());
	}

	@Override
	public Instant due(RunRecord record, Instant ownedSince, Instant now) {
		Instant first = RunRecord.later(record.since().plus(this.initialDelay), ownedSince);
		Instant last = record.last();
		Instant due = (last != null) ? RunRecord.later(first, last.plus(this.period)) : first;
		return (this.fixedRate && due.plus(this.period).plus(MAX_BACKLOG).isBefore(now)) ? now : due;
	}

	@Override
	public Instant timeOfRun(Instant due, Instant now) {
		return this.fixedRate ? due : now;
	}

	@Override
	public boolean confirmsStart(Duration unconfirmedFor) {
		return unconfirmedFor.compareTo(CONFIRMATION_INTERVAL) >= 0 || confirmsEnd();
	}

	@Override
	public boolean confirmsEnd() {
		return this.period.compareTo(LONG_PERIOD) >= 0;
	}

	@Override
	public String describe() {
		return (this.fixedRate ? "fixed rate " : "fixed delay ") + print(this.period)
				+ (this.initialDelay.isZero() ? "" : ", initial delay " + print(this.initialDelay));
	}

	static String print(Duration time) {
		if (time.isNegative()) {
			return "-" + print(time.negated());
		}
		long[] parts = { time.toDaysPart(), time.toHoursPart(), time.toMinutesPart(), time.toSecondsPart(),
				time.toMillisPart(), time.toNanosPart() / 1000 % 1000, time.toNanosPart() % 1000 };
		List<String> units = List.of("d", "h", "m", "s", "ms", "us", "ns");
		return time.isZero() ? "0s"
				: IntStream.range(0, parts.length)
					.filter((part) -> parts[part] != 0)
					.mapToObj((part) -> parts[part] + units.get(part))
					.collect(Collectors.joining());
	}

}
