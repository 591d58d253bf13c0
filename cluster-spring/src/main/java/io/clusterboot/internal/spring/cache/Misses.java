package io.clusterboot.internal.spring.cache;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import org.jspecify.annotations.Nullable;

/**
 * The misses of one {@link CacheView} that no put has followed, each with the version of
 * the cache at that time. The view of an annotation has one miss, whose put may come from
 * any thread. A view that the application keeps has many, and only the thread tells which
 * put belongs to which.
 */
final class Misses {

	/** A put whose miss is forgotten counts as a write, which costs a message. */
	static final int CAPACITY = 10_000;

	private final Map<Miss, Long> versions = new ConcurrentHashMap<>(2);

	/** The view's only miss so far. */
	private volatile @Nullable Miss only;

	/** Each subscription to the result of a reactive method puts its value. */
	private final boolean asynchronous;

	Misses(Object key, long version, boolean asynchronous) {
		this.asynchronous = asynchronous;
		Miss first = Miss.of(key);
		this.versions.put(first, version);
		this.only = first;
	}

	void add(Object key, long version) {
		this.only = null;
		if (this.versions.size() >= CAPACITY) {
			this.versions.clear();
		}
		this.versions.put(Miss.of(key), version);
	}

	/** Forgets this thread's miss of a key, as its next put would not be a load. */
	void onHit(Object key) {
		this.versions.remove(Miss.of(key));
	}

	/** Returns the version at the miss that a put follows, or null for a write. */
	@Nullable Long take(Object key) {
		Miss only = this.only;
		if (only == null || !only.key().equals(key)) {
			return this.versions.remove(Miss.of(key));
		}
		return this.asynchronous ? this.versions.get(only) : this.versions.remove(only);
	}

	/** The hash is kept, because a cached method may change its argument. */
	private record Miss(long thread, Object key, int hash) {

		static Miss of(Object key) {
			return new Miss(Thread.currentThread().getId(), key, key.hashCode());
		}

		@Override
		public boolean equals(@Nullable Object other) {
			return other instanceof Miss miss && this.thread == miss.thread && this.key.equals(miss.key);
		}

		@Override
		public int hashCode() {
			return 31 * this.hash + Long.hashCode(this.thread);
		}

	}

}
