package io.clusterboot.benchmarks.messaging;

import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;

import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/**
 * The measures of a {@link MessagingSystem}. Each returns messages per second.
 */
final class MessagingMeasures {

	static final int MAX_OUTSTANDING = 64;

	private final MessagingSystem messaging;

	private final int payload;

	MessagingMeasures(MessagingSystem messaging, int payload) {
		this.messaging = messaging;
		this.payload = payload;
	}

	double tell(Duration duration) throws InterruptedException {
		byte[] bytes = new byte[this.payload];
		long before = this.messaging.received();
		long start = System.nanoTime();
		long end = start + duration.toNanos();
		long sent = 0;
		while (System.nanoTime() < end) {
			for (int i = 0; i < 100; i++) {
				this.messaging.tell(bytes);
			}
			sent += 100;
		}
		while (this.messaging.received() - before < sent) {
			Thread.sleep(1);
		}
		return rate(sent, start);
	}

	double askOne(Duration duration, Histogram latencies) {
		byte[] bytes = new byte[this.payload];
		long start = System.nanoTime();
		long end = start + duration.toNanos();
		long count = 0;
		long now = start;
		while (now < end) {
			long before = now;
			this.messaging.call(bytes);
			now = System.nanoTime();
			latencies.recordValue(now - before);
			count++;
		}
		return rate(count, start);
	}

	double askMany(Duration duration, Histogram latencies) throws InterruptedException {
		byte[] bytes = new byte[this.payload];
		Semaphore outstanding = new Semaphore(MAX_OUTSTANDING);
		AtomicReference<@Nullable Throwable> failures = new AtomicReference<>();
		long start = System.nanoTime();
		long end = start + duration.toNanos();
		long count = 0;
		while (System.nanoTime() < end) {
			outstanding.acquire();
			long before = System.nanoTime();
			this.messaging.ask(bytes).whenComplete((answer, failure) -> {
				if (failure != null) {
					failures.compareAndSet(null, failure);
				}
				latencies.recordValue(System.nanoTime() - before);
				outstanding.release();
			});
			count++;
		}
		outstanding.acquire(MAX_OUTSTANDING);
		Throwable failure = failures.get();
		if (failure != null) {
			throw new IllegalStateException("A request failed, so the rate is invalid", failure);
		}
		return rate(count, start);
	}

	private static double rate(long count, long start) {
		return count * 1e9 / (System.nanoTime() - start);
	}

}
