package io.clusterboot.internal.messaging;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Runs the callbacks of users on another executor, many of them in a row on the same
 * thread. A callback may block, for example because it waits for the answer to another
 * ask: while tasks wait, there is always a thread that is about to start. Once the other
 * executor has stopped, tasks are dropped.
 */
public final class CallbackExecutor implements Executor {

	private final Executor executor;

	private final Queue<Runnable> waiting = new ConcurrentLinkedQueue<>();

	/** Whether a thread is about to start, which will find all tasks added before. */
	private final AtomicBoolean starting = new AtomicBoolean();

	public CallbackExecutor(Executor executor) {
		this.executor = executor;
	}

	@Override
	public void execute(Runnable task) {
		this.waiting.add(task);
		start();
	}

	private void start() {
		if (!this.starting.compareAndSet(false, true)) {
			return;
		}
		try {
			this.executor.execute(this::run);
		}
		catch (RejectedExecutionException ex) {
			this.starting.set(false);
			this.waiting.clear();
		}
		catch (Error ex) {
			this.starting.set(false);
			throw ex;
		}
	}

	private void run() {
		this.starting.set(false);
		Runnable next = this.waiting.poll();
		while (next != null) {
			if (!this.waiting.isEmpty()) {
				start();
			}
			next.run();
			next = this.waiting.poll();
		}
	}

}
