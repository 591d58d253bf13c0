package io.clusterboot.internal.spring.cache;

import java.lang.ref.WeakReference;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;

import org.springframework.cache.Cache;

/**
 * The caches of one name on this member, its <em>targets</em>, and the two rules that
 * bound the staleness of their values. It sends nothing.
 * <ol>
 * <li>Each invalidation has the next <em>version</em>. A caller takes the version before
 * it reads the database, and its value is stored only if the key has no later
 * invalidation. Keys share a fixed number of slots for their versions, so a collision
 * costs a load.
 * <li>A read first clears the targets if the {@link StalenessBound} requires it.
 * </ol>
 */
final class CoveredCache {

	/** The result of a {@link #replace replacement} that stored nothing. */
	static final long NOT_STORED = -1;

	/** With 1000 evictions a second, one in 80 loads of 50 ms is not stored. */
	private static final int SLOTS = 4096;

	private final StalenessBound bound;

	/** A manager may replace a cache, which the application may still hold. */
	private final List<WeakReference<Cache>> targets = new CopyOnWriteArrayList<>();

	/** Makes the check and the store atomic. No load runs under it. */
	private final Lock versionLock = new ReentrantLock();

	private final long[] evictedAt = new long[SLOTS];

	private long clearedAt;

	private volatile long version;

	/** The lock of the bound. Readers wait here while one of them clears the targets. */
	private final Lock trustLock;

	private volatile long trustedUntilNanos;

	private boolean mustClear;

	CoveredCache(StalenessBound bound, Lock trustLock) {
		this.bound = bound;
		this.trustLock = trustLock;
		this.trustedUntilNanos = bound.nowNanos();
	}

	boolean hasTarget(Cache cache) {
		for (WeakReference<Cache> target : this.targets) {
			// Not refersTo, which is a native call until the optimizing compiler has run
			if (target.get() == cache) {
				return true;
			}
		}
		return false;
	}

	/** Returns whether a cache is a target or wraps one. */
	boolean isWrappedBy(Cache cache) {
		return this.targets.stream()
			.map(WeakReference::get)
			.anyMatch((target) -> target != null && target.getNativeCache() == cache.getNativeCache());
	}

	synchronized void addTarget(Cache cache) {
		if (!hasTarget(cache)) {
			this.targets.removeIf((target) -> target.refersTo(null));
			this.targets.add(0, new WeakReference<>(cache));
		}
	}

	long version() {
		return this.version;
	}

	/** Precedes each read. */
	void enforceBound() {
		if (this.bound.nowNanos() - this.trustedUntilNanos >= 0) {
			renewTrust();
		}
	}

	private void renewTrust() {
		this.trustLock.lock();
		try {
			long until = this.bound.renew();
			clearIfDistrusted();
			this.trustedUntilNanos = until;
		}
		finally {
			this.trustLock.unlock();
		}
	}

	void clearIfDistrusted() {
		this.trustLock.lock();
		try {
			if (this.mustClear) {
				clear();
				this.mustClear = false;
			}
		}
		finally {
			this.trustLock.unlock();
		}
	}

	/** Makes the next read clear the targets, or fail. */
	void distrust() {
		this.trustLock.lock();
		try {
			this.mustClear = true;
			this.trustedUntilNanos = this.bound.nowNanos();
		}
		finally {
			this.trustLock.unlock();
		}
	}

	/** Returns whether a key has no invalidation after a version. */
	boolean isUnchanged(Object key, long since) {
		this.versionLock.lock();
		try {
			return this.clearedAt <= since && this.evictedAt[slotOf(key)] <= since;
		}
		finally {
			this.versionLock.unlock();
		}
	}

	/** Runs a store if the key has no invalidation after a version, and says so. */
	boolean storeIfUnchanged(Object key, long since, Runnable store) {
		this.versionLock.lock();
		try {
			boolean unchanged = isUnchanged(key, since);
			if (unchanged) {
				store.run();
			}
			return unchanged;
		}
		finally {
			this.versionLock.unlock();
		}
	}

	/**
	 * Evicts a key, and puts a value into one target if that eviction is the only
	 * invalidation after a version. Otherwise, it is unknown which of two writes the
	 * database holds.
	 * @return the version of the stored value, or {@link #NOT_STORED}
	 */
	long replace(Cache target, Object key, @Nullable Object value, long since) {
		long stored = NOT_STORED;
		this.versionLock.lock();
		try {
			boolean unchanged = isUnchanged(key, since);
			long evicted = markEvicted(key);
			if (unchanged) {
				target.put(key, value);
				stored = evicted;
			}
			return stored;
		}
		finally {
			this.versionLock.unlock();
			Cache spared = (stored != NOT_STORED) ? target : null;
			forEachTarget((other) -> {
				if (other != spared) {
					other.evict(key);
				}
			});
		}
	}

	void evict(Object key) {
		markEvicted(key);
		drop(key);
	}

	/** Takes no version, or the rejected loads of a busy key would reject the next. */
	void drop(Object key) {
		forEachTarget((target) -> target.evict(key));
	}

	private long markEvicted(Object key) {
		this.versionLock.lock();
		try {
			long next = nextVersion();
			this.evictedAt[slotOf(key)] = next;
			return next;
		}
		finally {
			this.versionLock.unlock();
		}
	}

	void clear() {
		this.versionLock.lock();
		try {
			this.clearedAt = nextVersion();
		}
		finally {
			this.versionLock.unlock();
		}
		forEachTarget(Cache::clear);
	}

	private long nextVersion() {
		long next = this.version + 1;
		this.version = next;
		return next;
	}

	private void forEachTarget(Consumer<Cache> invalidation) {
		try {
			for (WeakReference<Cache> reference : this.targets) {
				Cache target = reference.get();
				if (target != null) {
					invalidation.accept(target);
				}
			}
		}
		catch (RuntimeException | Error ex) {
			distrust();
			throw ex;
		}
	}

	private static int slotOf(Object key) {
		int hash = key.hashCode();
		return (hash ^ (hash >>> 12) ^ (hash >>> 24)) & (SLOTS - 1);
	}

}
