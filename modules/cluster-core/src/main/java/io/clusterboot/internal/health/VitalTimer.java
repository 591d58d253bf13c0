package io.clusterboot.internal.health;

import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;

import io.clusterboot.internal.logging.Loggers;
import org.jspecify.annotations.Nullable;

/**
 * A timer with one thread, without which a node does not work. It remembers that its
 * thread or a task has failed, whereas a plain executor silently drops the task and all
 * its repetitions.
 */
public final class VitalTimer extends ScheduledThreadPoolExecutor {

	private final String name;

	private volatile boolean failed;

	private volatile @Nullable Watchdog watchdog;

	public VitalTimer(String name) {
		super(1, new DiscardPolicy());
		this.name = name;
		setThreadFactory((task) -> {
			Thread thread = new Thread(task, name);
			thread.setDaemon(true);
			thread.setUncaughtExceptionHandler((ended, failure) -> onFailure(failure));
			return thread;
		});
	}

	public void reportTo(Watchdog watchdog) {
		this.watchdog = watchdog;
		watchdog.watchThread(this.name, () -> this.failed);
	}

	@Override
	protected void afterExecute(Runnable task, @Nullable Throwable thrown) {
		if (task instanceof Future<?> result && result.isDone() && !result.isCancelled()) {
			try {
				result.get();
			}
			catch (ExecutionException | InterruptedException ex) {
				onFailure(ex.getCause());
			}
		}
	}

	private void onFailure(@Nullable Throwable failure) {
		// the executors of a node that stops end one after the other
		if (!isShutdown() && !(failure instanceof RejectedExecutionException)) {
			// before the line, for which there may be no memory
			this.failed = true;
			Watchdog watchdog = this.watchdog;
			if (watchdog != null) {
				watchdog.onWork();
			}
			Loggers.MEMBERSHIP.error(
					"A task of the thread '{}' failed. This member no longer works reliably. "
							+ "Restart the application, and report a bug unless the cause is an OutOfMemoryError",
					this.name, failure);
		}
	}

}
