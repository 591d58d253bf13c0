package io.clusterboot.internal.spring.jobs;

import java.time.Duration;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

import io.clusterboot.internal.feature.NodeServices;
import io.clusterboot.internal.feature.Timer;
import org.jspecify.annotations.Nullable;

import org.springframework.util.ClassUtils;

/**
 * Asks the triggers of one application while their schedulers have no free thread. A
 * trigger that reads the clock would otherwise leave out the runs that became due
 * meanwhile. The threads exist only while they are in use.
 */
public final class SpareThreads implements AutoCloseable {

	/** Each trigger may take a connection of the application to its database. */
	static final int MAX_THREADS = 4;

	/** The time in which a scheduler with a free thread starts a task that is due. */
	private static final Duration HEAD_START = Duration.ofMillis(50);

	private final @Nullable ClassLoader classLoader = ClassUtils.getDefaultClassLoader();

	private final ThreadPoolExecutor threads = new ThreadPoolExecutor(MAX_THREADS, MAX_THREADS, 1, TimeUnit.SECONDS,
			new LinkedBlockingQueue<>(), this::newThread);

	private final Timer timer;

	public SpareThreads(NodeServices node) {
		this.timer = node.newTimer();
		this.threads.allowCoreThreadTimeOut(true);
	}

	/** A thread serves many jobs, so it inherits nothing from the one that starts it. */
	private Thread newThread(Runnable worker) {
		Thread thread = new Thread(null, worker, "cluster-trigger", 0, false);
		thread.setContextClassLoader(this.classLoader);
		thread.setDaemon(true);
		return thread;
	}

	/**
	 * Runs a task shortly after a scheduler should have.
	 * @param task does nothing if the scheduler has started it
	 * @param delay the time until the task is due
	 */
	void backUp(Runnable task, Duration delay) {
		this.timer.after(delay.plus(HEAD_START).toMillis(), this.threads, task);
	}

	@Override
	public void close() {
		this.timer.close();
	}

}
