package io.clusterboot.internal.spring.cache;

import java.lang.ref.SoftReference;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;

import io.clusterboot.internal.spring.transactions.Transaction;
import io.clusterboot.internal.spring.transactions.Transaction.Outcome;
import org.jspecify.annotations.Nullable;

/**
 * Loaded values that a cache must not share, because they may be older than a change.
 * They serve only the transaction or request that has loaded them, which would otherwise
 * load them on each read. The garbage collector may remove them. Thread-safe.
 */
public final class KeptValues implements Transaction.Participant {

	static final int CAPACITY = 10_000;

	private final IdentityHashMap<Object, Map<Object, SoftReference<Kept>>> byCache = new IdentityHashMap<>(2);

	/** Keeps a value as of a version. */
	public synchronized void put(Object cache, Object key, @Nullable Object value, long version) {
		Map<Object, SoftReference<Kept>> values = this.byCache.computeIfAbsent(cache, (absent) -> new HashMap<>());
		if (values.size() >= CAPACITY) {
			values.clear();
		}
		values.put(key, new SoftReference<>(new Kept(value, version, System.nanoTime())));
	}

	public synchronized @Nullable Kept find(Object cache, Object key) {
		SoftReference<Kept> kept = this.byCache.getOrDefault(cache, Map.of()).get(key);
		return (kept != null) ? kept.get() : null;
	}

	/** Forgets one key of a cache, or all for null. */
	synchronized void forget(Object cache, @Nullable Object key) {
		if (key == null) {
			this.byCache.remove(cache);
		}
		else if (this.byCache.containsKey(cache)) {
			this.byCache.get(cache).remove(key);
		}
	}

	public synchronized void clear() {
		this.byCache.clear();
	}

	@Override
	public void afterCompletion(Outcome outcome) {
		clear();
	}

	/** A value, the version as of which it was loaded, and the time of that. */
	public record Kept(@Nullable Object value, long version, long nanos) {

	}

}
