package io.clusterboot.internal.feature;

import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Runs the short tasks of one feature, now or later, one at a time. Other features use
 * the same thread, so a task neither blocks nor runs code of the application, but hands
 * such work to an executor. A task that throws makes the liveness of the node fail,
 * because the feature has then lost its next step. A closed timer drops its tasks.
 * Thread-safe.
 */
public final class Timer implements Executor, AutoCloseable {

	private final TimerThread thread;

	private final ScheduledExecutorService executor;

	private final AtomicBoolean closed = new AtomicBoolean();

	Timer(TimerThread thread) {
		this.thread = thread;
		this.executor = thread.acquire();
	}

	/** Returns the time of the clock of all timers, in monotonic ms. */
	public static long now() {
		return Math.floorDiv(System.nanoTime(), 1_000_000L);
	}

	@Override
	public void execute(Runnable task) {
		after(0, task);
	}

	/** Runs a task after a delay. Use an {@link Alarm} for a time that changes. */
	public void after(long delayMs, Runnable task) {
		Future<?> unused = schedule(task, delayMs, TimeUnit.MILLISECONDS);
	}

	/** Hands a task that may block to an executor after a delay. */
	public void after(long delayMs, Executor worker, Runnable task) {
		after(delayMs, () -> worker.execute(task));
	}

	/** Runs a task after a delay, unless the result is cancelled. */
	public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
		return this.executor.schedule(() -> {
			if (!isClosed()) {
				task.run();
			}
		}, delay, unit);
	}

	public boolean isClosed() {
		return this.closed.get();
	}

	@Override
	public void close() {
		if (this.closed.compareAndSet(false, true)) {
			this.thread.release();
		}
	}

}
