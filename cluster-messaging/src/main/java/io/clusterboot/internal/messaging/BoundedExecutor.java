package io.clusterboot.internal.messaging;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Runs tasks on another executor, a limited number at the same time, and starts them in
 * order. Callers must limit the number of waiting tasks. Once the other executor has
 * stopped, tasks are dropped.
 */
public final class BoundedExecutor implements Executor {

	/** The number of tasks in a row before the thread is released for other work. */
	private static final int MAX_RUN_LENGTH = 64;

	private final Executor executor;

	private final int concurrency;

	private final Queue<Runnable> waiting = new ConcurrentLinkedQueue<>();

	private final AtomicInteger running = new AtomicInteger();

	public BoundedExecutor(Executor executor, int concurrency) {
		this.executor = executor;
		this.concurrency = concurrency;
	}

	@Override
	public void execute(Runnable task) {
		this.waiting.add(task);
		start();
	}

	private void start() {
		int now = this.running.get();
		while (now < this.concurrency && !this.waiting.isEmpty()) {
			if (this.running.compareAndSet(now, now + 1)) {
				begin();
				return;
			}
			now = this.running.get();
		}
	}

	private void begin() {
		try {
			this.executor.execute(this::run);
		}
		catch (RejectedExecutionException ex) {
			this.running.decrementAndGet();
			this.waiting.clear();
		}
		catch (Error ex) {
			// as when no thread can be created: the next task tries again
			this.running.decrementAndGet();
			throw ex;
		}
	}

	private void run() {
		int left = MAX_RUN_LENGTH;
		try {
			Runnable next = this.waiting.poll();
			if (next instanceof Handlers.Delivery delivery) {
				// one sample per run, because reading the clock is expensive
				delivery.sampleQueueDelay();
			}
			while (next != null) {
				next.run();
				left--;
				next = (left > 0) ? this.waiting.poll() : null;
			}
		}
		finally {
			this.running.decrementAndGet();
			start();
		}
	}

}
