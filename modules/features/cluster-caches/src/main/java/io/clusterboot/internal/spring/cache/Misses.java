package io.clusterboot.internal.spring.cache;

import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

import org.jspecify.annotations.Nullable;

/**
 * The misses of one cache that no put has followed, each with the origin of its value.
 * The thread tells which put belongs to which, also if the application asks the manager
 * for the cache again, within one request and {@link #MAX_LOAD_NANOS}.
 */
final class Misses {

	/** A put whose miss is forgotten counts as a write, which costs a message. */
	static final int CAPACITY = 10_000;

	/** A thread that puts later, through another view, is doing something else. */
	private static final long MAX_LOAD_NANOS = 10_000_000_000L;

	private final Map<Miss, Lookup> lookups = new ConcurrentHashMap<>();

	void add(Lookup lookup) {
		if (this.lookups.size() >= CAPACITY) {
			this.lookups.clear();
		}
		this.lookups.put(lookup.miss(), lookup);
	}

	void remove(Lookup lookup) {
		this.lookups.remove(lookup.miss(), lookup);
	}

	/** Returns and forgets this thread's last miss of a key. */
	@Nullable Lookup take(Object key) {
		return this.lookups.isEmpty() ? null : this.lookups.remove(Miss.of(key));
	}

	/** Returns the same, and keeps it. */
	@Nullable Lookup peek(Object key) {
		return this.lookups.get(Miss.of(key));
	}

	/**
	 * A lookup that has missed.
	 *
	 * @param miss its thread and key
	 * @param origin that of the value that is read next
	 * @param call the call of an annotation that it belongs to
	 * @param asynchronous whether each subscription to a result puts its value
	 * @param view the view that has missed
	 * @param request the web request of the thread
	 * @param nanos the time
	 */
	record Lookup(Miss miss, Origin origin, @Nullable CacheCall call, boolean asynchronous, CacheView view,
			WebRequests.@Nullable Request request, long nanos) {

		static Lookup of(Object key, Origin origin, @Nullable CacheCall call, boolean asynchronous, CacheView view) {
			return new Lookup(Miss.of(key), origin, call, asynchronous, view, WebRequests.current(), System.nanoTime());
		}

		boolean precedesPutOf(CacheView other) {
			return this.view.equals(other) || (Objects.equals(this.request, WebRequests.current())
					&& System.nanoTime() - this.nanos < MAX_LOAD_NANOS);
		}

	}

	/** The hash is kept, because a cached method may change its argument. */
	record Miss(long thread, Object key, int hash) {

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
