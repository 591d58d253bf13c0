package io.clusterboot.internal.spring.integration;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * The threads that poll or handle a message for a role. Safe for use by many threads.
 */
final class RunningWork {

	private final Map<Thread, Work> byThread = new HashMap<>();

	/** The current thread begins work, possibly within other work. */
	synchronized void enter() {
		this.byThread.computeIfAbsent(Thread.currentThread(), (thread) -> new Work()).depth++;
	}

	/** The current thread has ended the work that it has entered last. */
	synchronized void exit() {
		Work work = this.byThread.get(Thread.currentThread());
		if (work != null && --work.depth == 0) {
			this.byThread.remove(Thread.currentThread());
			work.ended.countDown();
		}
	}

	synchronized void interrupt() {
		this.byThread.keySet().forEach(Thread::interrupt);
	}

	/**
	 * Waits for the work that runs now. Later work does not count, because a channel may
	 * have other subscribers that keep it busy.
	 * @param deadline a value of {@link System#nanoTime()}
	 * @return whether the work has ended in time
	 */
	boolean awaitEnd(long deadline) throws InterruptedException {
		for (Work work : running()) {
			if (!work.ended.await(deadline - System.nanoTime(), TimeUnit.NANOSECONDS)) {
				return false;
			}
		}
		return true;
	}

	/** Interrupts the work that runs now, and waits for it however long this takes. */
	void interruptAndAwaitEnd() {
		List<Work> running = running();
		interrupt();
		for (Work work : running) {
			while (work.ended.getCount() > 0) {
				try {
					work.ended.await();
				}
				catch (InterruptedException ex) {
					interrupt();
				}
			}
		}
	}

	private synchronized List<Work> running() {
		return List.copyOf(this.byThread.values());
	}

	private static final class Work {

		private final CountDownLatch ended = new CountDownLatch(1);

		private int depth;

	}

}
