package io.clusterboot.internal.feature;

import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

import org.jspecify.annotations.Nullable;

/**
 * Runs one task at the earliest time for which it is set. After that, the alarm is off
 * until it is set again. Setting it for a later time only reads a field, so a state
 * machine can state its deadline after each input. Thread-safe.
 */
public final class Alarm {

	/** The time of an alarm that does not ring. */
	public static final long OFF = Long.MAX_VALUE;

	private final Timer timer;

	private final LongSupplier clock;

	private final Runnable task;

	private @Nullable Future<?> next;

	private volatile long nextAt = OFF;

	/** Creates an alarm with the times of {@link Timer#now}. */
	public Alarm(Timer timer, Runnable task) {
		this(timer, Timer::now, task);
	}

	/** Creates an alarm with the times of a clock in monotonic ms. */
	public Alarm(Timer timer, LongSupplier clock, Runnable task) {
		this.timer = timer;
		this.clock = clock;
		this.task = task;
	}

	public void setFor(long time) {
		if (time < this.nextAt) {
			schedule(time);
		}
	}

	public void setForNow() {
		setFor(this.clock.getAsLong());
	}

	private synchronized void schedule(long time) {
		if (time >= this.nextAt || this.timer.isClosed()) {
			return;
		}
		if (this.next != null) {
			this.next.cancel(false);
		}
		long now = this.clock.getAsLong();
		this.nextAt = time;
		this.next = this.timer.schedule(this::ring, Math.max(time, now) - now, TimeUnit.MILLISECONDS);
	}

	private void ring() {
		synchronized (this) {
			this.nextAt = OFF;
		}
		this.task.run();
	}

}
