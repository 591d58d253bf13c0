package io.clusterboot.internal.spring.cache;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.logging.Notices;
import org.jspecify.annotations.Nullable;

/**
 * Decides until when this member trusts its caches. An invalidation that it has missed is
 * later than both the time as of which it is current and the last clearing. A read first
 * clears its cache if both are too long ago. No timer could do that, because it may run
 * after the read when a frozen process resumes.
 * <p>
 * All caches lose the trust at once, because one may load its values from another.
 */
final class StalenessBound {

	/** The most by which the changes of all members are behind while caches are read. */
	private static final long USUAL_LAG_NANOS = 1_000_000_000;

	private final long maxStalenessNanos;

	private final long maxAgeNanos;

	private final Times times;

	private final List<CoveredCache> caches = new ArrayList<>();

	private final Lock lock = new ReentrantLock();

	private long trustedUntilNanos;

	private long distrustedAt = Versions.FIRST;

	private boolean behind;

	private boolean renewed;

	StalenessBound(Duration maxStaleness, Duration maxAge, Times times) {
		this.maxStalenessNanos = maxStaleness.toNanos();
		this.maxAgeNanos = maxAge.toNanos();
		this.times = times;
		this.trustedUntilNanos = times.nowNanos();
	}

	static long earlier(long firstNanos, long secondNanos) {
		return (firstNanos - secondNanos < 0) ? firstNanos : secondNanos;
	}

	long nowNanos() {
		return this.times.nowNanos();
	}

	long maxStalenessNanos() {
		return this.maxStalenessNanos;
	}

	/** Takes the expiry of a provider. If that is unknown, only the bound is certain. */
	long lifetimeNanos(OptionalLong expiryNanos) {
		return Math.min(this.maxAgeNanos, expiryNanos.orElse(this.maxStalenessNanos));
	}

	/**
	 * Adds a cache. A transaction that is older than the last gap stores nothing in it.
	 * The caller holds the lock.
	 */
	CoveredCache cover(Notices notices) {
		CoveredCache cache = new CoveredCache(this, new AgeLimit(this.maxAgeNanos, nowNanos()), this.distrustedAt,
				notices);
		this.caches.add(cache);
		return cache;
	}

	/**
	 * The action must not call a provider, which may hold its locks while it waits here.
	 */
	void locked(Runnable action) {
		readLocked(() -> {
			action.run();
			return null;
		});
	}

	<T> @Nullable T readLocked(Supplier<@Nullable T> action) {
		this.lock.lock();
		try {
			return action.get();
		}
		finally {
			this.lock.unlock();
		}
	}

	/** Returns when a cache has to ask again. The caller holds the lock. */
	long renew() {
		long now = nowNanos();
		if (now - this.trustedUntilNanos >= 0) {
			long asOf = this.times.renewTrust();
			boolean current = now - asOf < this.maxStalenessNanos;
			// The first lag is the time that the application has taken to start
			report(current || !this.renewed, now - asOf);
			this.renewed = true;
			if (!current) {
				distrustAll();
			}
			this.trustedUntilNanos = (current ? asOf : now) + this.maxStalenessNanos;
		}
		return this.trustedUntilNanos;
	}

	/**
	 * Returns when the bound ends for a change that arrives now. The change follows the
	 * time as of which all have arrived, and a clearing has handled what precedes it. The
	 * caller holds the lock.
	 */
	long endForChange() {
		long end = this.times.receivedAsOfNanos() + this.maxStalenessNanos;
		return (end - this.trustedUntilNanos > 0) ? end : this.trustedUntilNanos;
	}

	/**
	 * Returns when to repeat a change once more. While no cache is read, the proof that
	 * all changes have arrived is older, so {@link #endForChange} may precede an old
	 * value that is stored within the bound. The caller holds the lock.
	 */
	OptionalLong lateEndForChange() {
		long now = nowNanos();
		long end = now + this.maxStalenessNanos - USUAL_LAG_NANOS;
		boolean resting = now - this.trustedUntilNanos > this.maxStalenessNanos;
		return (resting && end - endForChange() > 0) ? OptionalLong.of(end) : OptionalLong.empty();
	}

	/** Makes the next read of each cache clear it, which begins a new bound. */
	void distrustAll() {
		locked(() -> {
			this.trustedUntilNanos = nowNanos() + this.maxStalenessNanos;
			this.distrustedAt = Versions.next();
			this.caches.forEach(CoveredCache::distrust);
		});
	}

	private void report(boolean current, long lagNanos) {
		if (!current && !this.behind) {
			Loggers.MESSAGING
				.info("Cache is cleared every {} ms: all listed caches. This member may have missed evictions for {} ms, because a "
						+ "member is unreachable, a node may run outside its group or has just joined, or this node is in no cluster. Expect more loads meanwhile. "
						+ "If this lasts, restore the network, or start or remove a member that has ended.",
						this.maxStalenessNanos / 1_000_000, lagNanos / 1_000_000);
		}
		else if (current && this.behind) {
			Loggers.MESSAGING
				.info("Cache keeps its values again: all listed caches. This member receives all evictions.");
		}
		this.behind = !current;
	}

	/** Values of {@link System#nanoTime()}. */
	interface Times {

		long nowNanos();

		/** Returns the time as of which the changes of all members have arrived. */
		long receivedAsOfNanos();

		/** Returns the same for all running nodes. The caller holds the lock. */
		long renewTrust();

	}

}
