package io.clusterboot.internal.spring.cache;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import org.jspecify.annotations.Nullable;

/**
 * The misses of one {@link CacheView} that no put has followed, each with the origin of
 * its value. The view of an annotation has one miss, whose put may come from any thread.
 * A view that the application keeps has many, and only the thread tells which put belongs
 * to which.
 */
final class Misses {

	/** A put whose miss is forgotten counts as a write, which costs a message. */
	static final int CAPACITY = 10_000;

	private final Map<Miss, Lookup> lookups = new ConcurrentHashMap<>(2);

	/** The view's only miss so far. */
	private volatile @Nullable Miss only;

	/** Each subscription to the result of a reactive method puts its value. */
	private final boolean asynchronous;

	Misses(Object key, Lookup lookup, boolean asynchronous) {
		this.asynchronous = asynchronous;
		Miss first = Miss.of(key);
		this.lookups.put(first, lookup);
		this.only = first;
	}

	void add(Object key, Lookup lookup) {
		this.only = null;
		if (this.lookups.size() >= CAPACITY) {
			this.lookups.clear();
		}
		this.lookups.put(Miss.of(key), lookup);
	}

	/** Forgets this thread's miss of a key, as its next put would not be a load. */
	void forget(Object key) {
		this.lookups.remove(Miss.of(key));
	}

	/** Returns the miss that a put follows, or null for a write. */
	@Nullable Lookup take(Object key) {
		Miss only = this.only;
		if (only == null || !only.key().equals(key)) {
			return this.lookups.remove(Miss.of(key));
		}
		return this.asynchronous ? this.lookups.get(only) : this.lookups.remove(only);
	}

	/** Returns this thread's last miss of a key, and keeps it. */
	@Nullable Lookup peek(Object key) {
		return this.lookups.get(Miss.of(key));
	}

	/**
	 * A lookup that has missed.
	 *
	 * @param origin that of the value that is read next
	 * @param certain whether the put that follows is known to be a load
	 */
	record Lookup(Origin origin, boolean certain) {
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
