package io.clusterboot.internal.runtime;

import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.publishing.ApplicationListeners;
import org.jspecify.annotations.Nullable;

/**
 * Completes the futures of commands in order. Their stages may block, so a thread hands
 * the queue to the next one before it completes a future.
 * <p>
 * A caller may wait for a command and then read what its listeners have made of it. So a
 * future completes after they have handled the earlier events, unless they lag behind.
 */
final class CommandResults {

	private static final long MAX_LISTENER_LAG_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

	private static final long IDLE_SECONDS = 5;

	private final ExecutorService threads = new ThreadPoolExecutor(0, Integer.MAX_VALUE, IDLE_SECONDS, TimeUnit.SECONDS,
			new SynchronousQueue<>(), Worker::new);

	private final Queue<Result> queue = new ConcurrentLinkedQueue<>();

	/** While it is positive, exactly one thread has the queue. */
	private final AtomicInteger waiting = new AtomicInteger();

	private final ApplicationListeners listeners;

	/** Used by the thread that has the queue. */
	private CompletableFuture<Void> previous = CompletableFuture.completedFuture(null);

	CommandResults(ApplicationListeners listeners) {
		this.listeners = listeners;
	}

	/** Returns a future for a command of the calling thread. */
	CompletableFuture<Void> newFuture() {
		this.listeners.excuseCaller();
		return new CompletableFuture<>();
	}

	void complete(CompletableFuture<Void> future, @Nullable RuntimeException failure) {
		this.queue.add(new Result(future, failure, System.nanoTime()));
		if (this.waiting.getAndIncrement() == 0 && !handOver()) {
			run();
		}
	}

	private boolean handOver() {
		try {
			this.threads.execute(this::run);
			return true;
		}
		catch (OutOfMemoryError | RejectedExecutionException ex) {
			Loggers.MEMBERSHIP.debug("No further thread is available, so this one completes the commands", ex);
			return false;
		}
	}

	private void run() {
		boolean hasQueue = true;
		while (hasQueue) {
			Result result = this.queue.remove();
			awaitTurn(result);
			this.previous = result.future();
			hasQueue = this.waiting.decrementAndGet() > 0 && !handOver();
			result.complete();
		}
	}

	private void awaitTurn(Result result) {
		try {
			this.listeners.awaitHandled(result.addedAt(), MAX_LISTENER_LAG_NANOS);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
		// Its thread is about to complete it. A join could run one of its stages here.
		while (!this.previous.isDone()) {
			LockSupport.parkNanos(1);
		}
	}

	/** Ends the threads, and waits for running stages unless one of them calls it. */
	void close(long timeoutMs) throws InterruptedException {
		this.listeners.excuseCaller();
		this.threads.shutdown();
		if (!(Thread.currentThread() instanceof Worker)
				&& !this.threads.awaitTermination(timeoutMs, TimeUnit.MILLISECONDS)) {
			Loggers.MEMBERSHIP.debug("The member stops while a stage of a command still runs");
		}
	}

	private record Result(CompletableFuture<Void> future, @Nullable RuntimeException failure, long addedAt) {

		void complete() {
			if (this.failure != null) {
				this.future.completeExceptionally(this.failure);
			}
			else {
				this.future.complete(null);
			}
		}

	}

	private static final class Worker extends Thread {

		private Worker(Runnable task) {
			super(task, "cluster-command");
			setDaemon(true);
		}

	}

}
