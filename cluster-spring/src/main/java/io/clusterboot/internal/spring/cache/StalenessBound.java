package io.clusterboot.internal.spring.cache;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;

import io.clusterboot.internal.logging.Loggers;

/**
 * Decides until when this member trusts its caches. An invalidation that it has missed is
 * later than both the time as of which it is current and the last clearing. A read first
 * clears its cache if both are too long ago. No timer could do that, because it may run
 * after the read when a frozen process resumes.
 * <p>
 * All caches lose the trust at once, because one may load its values from another.
 */
final class StalenessBound {

	private final long maxStalenessNanos;

	private final LongSupplier currentAsOfNanos;

	private final LongSupplier clock;

	private final Map<String, CoveredCache> caches = new LinkedHashMap<>();

	private final Lock lock = new ReentrantLock();

	private long trustedUntilNanos;

	private boolean behind;

	StalenessBound(long maxStalenessNanos, LongSupplier currentAsOfNanos, LongSupplier clock) {
		this.maxStalenessNanos = maxStalenessNanos;
		this.currentAsOfNanos = currentAsOfNanos;
		this.clock = clock;
		this.trustedUntilNanos = clock.getAsLong();
	}

	static long earlier(long firstNanos, long secondNanos) {
		return (firstNanos - secondNanos < 0) ? firstNanos : secondNanos;
	}

	long nowNanos() {
		return this.clock.getAsLong();
	}

	/** Precedes the first read of any cache. */
	CoveredCache cover(String name) {
		return this.caches.computeIfAbsent(name, (key) -> new CoveredCache(this, this.lock));
	}

	/** Returns when a cache has to ask again. The caller holds the lock. */
	long renew() {
		long now = nowNanos();
		if (now - this.trustedUntilNanos >= 0) {
			long asOf = this.currentAsOfNanos.getAsLong();
			boolean current = now - asOf < this.maxStalenessNanos;
			report(current, now - asOf);
			if (!current) {
				distrustAll();
			}
			this.trustedUntilNanos = (current ? asOf : now) + this.maxStalenessNanos;
		}
		return this.trustedUntilNanos;
	}

	/** Makes the next read of each cache clear it. */
	void distrustAll() {
		this.lock.lock();
		try {
			this.caches.values().forEach(CoveredCache::distrust);
		}
		finally {
			this.lock.unlock();
		}
	}

	private void report(boolean current, long lagNanos) {
		if (!current && !this.behind) {
			Loggers.MESSAGING
				.info("Cache is cleared every {} ms: {}. This node may have missed evictions for {} ms, because a "
						+ "member is unreachable, a node may run outside its group, or this node is in no cluster. Expect more loads meanwhile.",
						this.maxStalenessNanos / 1_000_000, this.caches.keySet(), lagNanos / 1_000_000);
		}
		else if (current && this.behind) {
			Loggers.MESSAGING.info("Cache keeps its values again: {}. This node receives all evictions.",
					this.caches.keySet());
		}
		this.behind = !current;
	}

}
