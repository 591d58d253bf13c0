package io.clusterboot.benchmarks.messaging;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;

import io.clusterboot.benchmarks.local.Contender;
import io.clusterboot.benchmarks.local.Repetition;
import org.jspecify.annotations.Nullable;

/**
 * The rates of messages between two nodes of one build, per second.
 * {@link BuildClassLoader} loads this class.
 */
public final class MessagingMeasures implements Contender, AutoCloseable {

	private static final int MAX_OUTSTANDING = 64;

	private static final int BURST_MESSAGES = 100;

	private final byte[] payload = new byte[100];

	private final ClusterBootMessaging messaging;

	/** Starts the nodes. */
	public MessagingMeasures() throws InterruptedException {
		this.messaging = new ClusterBootMessaging();
	}

	@Override
	public Map<String, Long> measure(Duration duration, boolean warmup)
			throws InterruptedException, ExecutionException {
		return Map.of("tell_one_way", tell(duration), "ask_64", askMany(duration), "ask_1",
				Repetition.of(1, duration, (thread) -> this.messaging.call(this.payload)).perSecond());
	}

	private long tell(Duration duration) throws InterruptedException {
		long before = this.messaging.received();
		long start = System.nanoTime();
		long sent = 0;
		while (System.nanoTime() - start < duration.toNanos()) {
			for (int i = 0; i < BURST_MESSAGES; i++) {
				this.messaging.tell(this.payload);
			}
			sent += BURST_MESSAGES;
		}
		while (this.messaging.received() - before < sent) {
			Thread.sleep(1);
		}
		return rate(sent, start);
	}

	private long askMany(Duration duration) throws InterruptedException {
		Semaphore outstanding = new Semaphore(MAX_OUTSTANDING);
		AtomicReference<@Nullable Throwable> failures = new AtomicReference<>();
		long start = System.nanoTime();
		long count = 0;
		while (System.nanoTime() - start < duration.toNanos()) {
			outstanding.acquire();
			this.messaging.ask(this.payload).whenComplete((answer, failure) -> {
				if (failure != null) {
					failures.compareAndSet(null, failure);
				}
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

	private static long rate(long count, long start) {
		return Math.round(count * 1e9 / (System.nanoTime() - start));
	}

	@Override
	public void close() {
		this.messaging.close();
	}

}
