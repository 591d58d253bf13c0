package io.clusterboot.internal.messaging;

import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

import org.jspecify.annotations.Nullable;

/**
 * Runs a task at the earliest of the requested times, so that a timer wakes only when
 * something is due. Safe for use by many threads.
 */
public final class Alarm {

	/** The time of an alarm that is not set. */
	public static final long OFF = Long.MAX_VALUE;

	private static final long NANOS_PER_MS = 1_000_000;

	private final ScheduledExecutorService timer;

	private final Runnable task;

	private @Nullable Future<?> next;

	private volatile long nextAt = OFF;

	/**
	 * Creates an alarm.
	 * @param task must set the alarm again for all that it leaves undone
	 */
	public Alarm(ScheduledExecutorService timer, Runnable task) {
		this.timer = timer;
		this.task = task;
	}

	/** Returns the monotonic time in ms. */
	public static long now() {
		return Math.floorDiv(System.nanoTime(), NANOS_PER_MS);
	}

	/** Lets the task run no later than at a time of {@link #now}. */
	public void setFor(long time) {
		if (time < this.nextAt) {
			schedule(time);
		}
	}

	private synchronized void schedule(long time) {
		if (time >= this.nextAt || this.timer.isShutdown()) {
			return;
		}
		if (this.next != null) {
			this.next.cancel(false);
		}
		long now = now();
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
