package io.clusterboot.system;

import java.util.concurrent.Phaser;
import java.util.concurrent.atomic.AtomicInteger;

import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * Deadlocks a {@link Replica} on request. Two threads then wait for each other's monitor,
 * and each run and hold of the {@link Workload} waits for them. No interrupt ends that.
 */
@RestController
class Deadlock {

	private final Object orders = new Object();

	private final Object stock = new Object();

	private final AtomicInteger runs = new AtomicInteger();

	@PutMapping("/deadlock")
	void begin() {
		Phaser bothHoldOne = new Phaser(3);
		lockInBackground(this.orders, this.stock, bothHoldOne);
		lockInBackground(this.stock, this.orders, bothHoldOne);
		bothHoldOne.arriveAndAwaitAdvance();
	}

	private static void lockInBackground(Object first, Object second, Phaser bothHoldOne) {
		Workload.startThread("deadlocked", () -> {
			synchronized (first) {
				bothHoldOne.arriveAndAwaitAdvance();
				synchronized (second) {
					throw new IllegalStateException("The other thread has released its monitor");
				}
			}
		});
	}

	@GetMapping("/deadlock/runs")
	int blockedRuns() {
		return this.runs.get();
	}

	/** Returns at once before the deadlock, and never after it has begun. */
	void pass(boolean isRun) {
		int count = isRun ? 1 : 0;
		this.runs.addAndGet(count);
		synchronized (this.orders) {
			this.runs.addAndGet(-count);
		}
	}

}
