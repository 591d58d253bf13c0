package io.clusterboot.routing;

import java.time.Duration;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.Random;

/**
 * A clock and a timer that are advanced by a test. Delayed tasks run on the thread of the
 * test.
 */
final class FakeTime implements DelayedTasks {

	private final PriorityQueue<PendingTask> tasks = new PriorityQueue<>(Comparator.comparingLong(PendingTask::at));

	/** Close to the overflow of the clock. */
	private long now = Long.MAX_VALUE - Duration.ofMinutes(1).toNanos();

	private final long begin = this.now;

	RouterEnvironment environment(long seed) {
		return new RouterEnvironment(() -> this.now, new Random(seed), Runnable::run, this);
	}

	long now() {
		return this.now;
	}

	@Override
	public Handle after(Duration pause, Runnable task) {
		PendingTask pending = new PendingTask(this.now - this.begin + pause.toNanos(), task);
		this.tasks.add(pending);
		return () -> this.tasks.remove(pending);
	}

	/** Returns the number of pending tasks. */
	int delayedTasks() {
		return this.tasks.size();
	}

	void pass(Duration duration) {
		long until = this.now - this.begin + duration.toNanos();
		while (!this.tasks.isEmpty() && this.tasks.peek().at <= until) {
			PendingTask pending = this.tasks.remove();
			this.now = this.begin + pending.at;
			pending.task.run();
		}
		this.now = this.begin + until;
	}

	private static final class PendingTask {

		private final long at;

		private final Runnable task;

		private PendingTask(long at, Runnable task) {
			this.at = at;
			this.task = task;
		}

		private long at() {
			return this.at;
		}

	}

}
