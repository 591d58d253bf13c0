package io.clusterboot.internal.ownership;

import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

import io.clusterboot.internal.runtime.VitalTimer;
import io.clusterboot.internal.runtime.Watchdog;
import org.jspecify.annotations.Nullable;

/**
 * Runs a task at the earliest of the requested times. Has a thread only while a time is
 * set. Safe for use by many threads.
 */
final class Alarm {

	/** How long the thread waits for further work. */
	private static final long IDLE_SECONDS = 10;

	private final LongSupplier clock;

	private final Runnable task;

	private final VitalTimer timer = new VitalTimer("cluster-ownership");

	private @Nullable ScheduledFuture<?> next;

	private volatile long nextAt = Long.MAX_VALUE;

	/**
	 * Creates an alarm.
	 * @param clock returns the time in ms
	 * @param task must set all times again that are still due
	 */
	Alarm(LongSupplier clock, Runnable task, Watchdog watchdog) {
		this.clock = clock;
		this.task = task;
		this.timer.reportTo(watchdog);
		this.timer.setKeepAliveTime(IDLE_SECONDS, TimeUnit.SECONDS);
		this.timer.allowCoreThreadTimeOut(true);
		this.timer.setRemoveOnCancelPolicy(true);
	}

	void setFor(long time) {
		if (time < this.nextAt) {
			schedule(time);
		}
	}

	void setForNow() {
		setFor(this.clock.getAsLong());
	}

	private synchronized void schedule(long time) {
		if (time >= this.nextAt || this.timer.isShutdown()) {
			return;
		}
		if (this.next != null) {
			this.next.cancel(false);
		}
		this.nextAt = time;
		this.next = this.timer.schedule(this::ring, Math.max(0, time - this.clock.getAsLong()), TimeUnit.MILLISECONDS);
	}

	private void ring() {
		synchronized (this) {
			this.nextAt = Long.MAX_VALUE;
			this.next = null;
		}
		this.task.run();
	}

	synchronized void close() {
		this.timer.shutdownNow();
	}

}
