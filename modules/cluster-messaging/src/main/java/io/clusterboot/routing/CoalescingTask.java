package io.clusterboot.routing;

import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Runs a task on an executor, never twice at the same time. All requests that come during
 * a run lead to one more run.
 */
final class CoalescingTask {

	private final Executor executor;

	private final Runnable task;

	private final AtomicInteger requests = new AtomicInteger();

	CoalescingTask(Executor executor, Runnable task) {
		this.executor = executor;
		this.task = task;
	}

	/**
	 * Requests a run that begins after this call.
	 * @throws java.util.concurrent.RejectedExecutionException if the executor has stopped
	 */
	void request() {
		if (this.requests.getAndIncrement() == 0) {
			this.executor.execute(this::run);
		}
	}

	private void run() {
		int seen = this.requests.get();
		try {
			this.task.run();
		}
		finally {
			if (this.requests.addAndGet(-seen) > 0) {
				this.executor.execute(this::run);
			}
		}
	}

}
