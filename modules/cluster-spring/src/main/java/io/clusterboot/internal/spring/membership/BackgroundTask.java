package io.clusterboot.internal.spring.membership;

import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

import io.clusterboot.internal.logging.Loggers;

/**
 * A task that may wait for the application, and that a thread of the node asks for. It
 * has a thread of its own while it is in use. All requests during a run cause one further
 * run.
 */
public final class BackgroundTask {

	private static final long IDLE_SECONDS = 2;

	private final String name;

	private final Runnable task;

	private final ExecutorService executor;

	public BackgroundTask(String name, Runnable task) {
		this.name = name;
		this.task = task;
		this.executor = new ThreadPoolExecutor(0, 1, IDLE_SECONDS, TimeUnit.SECONDS, new ArrayBlockingQueue<>(1),
				(worker) -> {
					Thread thread = new Thread(worker, name);
					thread.setDaemon(true);
					return thread;
				}, new ThreadPoolExecutor.DiscardPolicy());
	}

	public void request() {
		try {
			this.executor.execute(this::run);
		}
		catch (OutOfMemoryError ex) {
			// a process that can start no thread must still report its liveness
			run();
		}
	}

	private void run() {
		try {
			this.task.run();
		}
		catch (Throwable ex) {
			Loggers.MEMBERSHIP.error("A listener failed on thread '{}'", this.name, ex);
		}
	}

	/** Ignores further requests, and waits briefly for the last run. */
	public void finish() {
		this.executor.shutdown();
		try {
			if (!this.executor.awaitTermination(IDLE_SECONDS, TimeUnit.SECONDS)) {
				Loggers.MEMBERSHIP.warn("The member stops without its listeners: thread '{}' is still busy. "
						+ "Shorten the work of the listener that runs on it", this.name);
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

}
