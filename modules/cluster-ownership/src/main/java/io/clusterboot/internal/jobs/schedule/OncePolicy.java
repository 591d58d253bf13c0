package io.clusterboot.internal.jobs.schedule;

import java.time.Duration;
import java.time.Instant;

import org.jspecify.annotations.Nullable;

/**
 * Runs once after an initial delay, and not again while the members remember this.
 */
public record OncePolicy(Duration initialDelay) implements SchedulePolicy {

	public OncePolicy {
		initialDelay = SchedulePolicy.limit(initialDelay);
	}

	@Override
	public String definition() {
		return "once " + this.initialDelay;
	}

	@Override
	public Duration interval(Instant now) {
		return RunLedger.UNKNOWN_INTERVAL;
	}

	@Override
	public RunRecord withoutFuture(RunRecord record, Instant now) {
		return record.since().isAfter(now) ? record.withSince(now) : record;
	}

	@Override
	public @Nullable Instant due(RunRecord record, Instant ownedSince, Instant now) {
		return (record.last() == null) ? record.since().plus(this.initialDelay) : null;
	}

	@Override
	public String describe() {
		return "once, initial delay " + IntervalPolicy.print(this.initialDelay);
	}

}
