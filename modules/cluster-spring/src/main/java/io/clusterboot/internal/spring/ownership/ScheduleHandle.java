package io.clusterboot.internal.spring.ownership;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.Delayed;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;

import org.jspecify.annotations.Nullable;

/** Stands for a schedule of a job in Spring's {@code ScheduledTask}. */
abstract class ScheduleHandle implements ScheduledFuture<@Nullable Object> {

	/** Returns null if this member plans no run. */
	abstract @Nullable Instant nextRun();

	@Override
	public boolean isDone() {
		return isCancelled();
	}

	@Override
	public @Nullable Object get() {
		throw new UnsupportedOperationException("A schedule has no result");
	}

	@Override
	public @Nullable Object get(long timeout, TimeUnit unit) {
		return get();
	}

	@Override
	public long getDelay(TimeUnit unit) {
		Instant next = nextRun();
		return (next != null) ? unit.convert(Duration.between(Instant.now(), next)) : 0;
	}

	@Override
	public int compareTo(Delayed other) {
		return Long.compare(getDelay(TimeUnit.MILLISECONDS), other.getDelay(TimeUnit.MILLISECONDS));
	}

}
