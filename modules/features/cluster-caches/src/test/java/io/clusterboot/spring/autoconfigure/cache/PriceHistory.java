package io.clusterboot.spring.autoconfigure.cache;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * What happened to one row, and the check of each read against it. Prices rise in the
 * order of their commits. A price is obsolete from the return of the call that has
 * replaced it or rolled it back.
 */
final class PriceHistory {

	static final Duration BOUND = Duration.ofSeconds(2);

	private final long startNanos = System.nanoTime();

	private final List<String> lines = new ArrayList<>();

	private final Map<Long, Long> obsoleteSince = new HashMap<>();

	private long lastPrice;

	private long lastWriteNanos = this.startNanos;

	private boolean violated;

	/** The caller holds the lock of the row. */
	synchronized long nextPrice() {
		return ++this.lastPrice;
	}

	synchronized void onWriteReturned(long price, boolean committed) {
		this.lastWriteNanos = System.nanoTime();
		if (committed) {
			for (long older = 0; older < price; older++) {
				this.obsoleteSince.putIfAbsent(older, this.lastWriteNanos);
			}
		}
		else {
			this.obsoleteSince.putIfAbsent(price, this.lastWriteNanos);
		}
	}

	/**
	 * Checks a read.
	 * @param read describes it
	 * @param askedNanos when it began, or the transaction or request around it
	 * @param price its result
	 */
	synchronized void check(String read, long askedNanos, long price) {
		long staleNanos = askedNanos - this.obsoleteSince.getOrDefault(price, askedNanos);
		if (staleNanos > BOUND.toNanos()) {
			this.violated = true;
			note("STALE: " + read + " is " + price + ", obsolete for " + staleNanos / 1_000_000 + " ms");
		}
	}

	/** Returns the time until only the last committed price may be read. */
	synchronized Duration timeToRest() {
		return BOUND.plusMillis(1).minusNanos(System.nanoTime() - this.lastWriteNanos);
	}

	synchronized void note(String text) {
		this.lines
			.add(String.format(Locale.ROOT, "%6d ms %s", (System.nanoTime() - this.startNanos) / 1_000_000, text));
	}

	synchronized boolean isViolated() {
		return this.violated;
	}

	@Override
	public synchronized String toString() {
		return String.join("\n", this.lines);
	}

}
