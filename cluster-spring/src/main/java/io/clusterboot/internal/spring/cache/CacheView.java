package io.clusterboot.internal.spring.cache;

import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import org.springframework.cache.Cache;

/**
 * What a cache manager returns for a name in {@code clusterboot.cache.names}. Both
 * {@code @Cacheable} and {@code @CachePut} call {@link #put}, but Spring asks for the
 * cache for each operation of each call, and receives a new view each time. So a put that
 * follows a miss of this view is a load and stays local, and any other put is a write.
 */
public final class CacheView implements Cache {

	private final SharedCache shared;

	private final CoveredCache local;

	private final Cache target;

	/**
	 * The version at the creation or the previous call, which a write is checked against.
	 * It is not volatile, as an older value only rejects more.
	 */
	private long seen;

	private volatile @Nullable Misses misses;

	CacheView(SharedCache shared, Cache target) {
		this.shared = shared;
		this.local = shared.local();
		this.target = target;
		this.seen = this.local.version();
	}

	/** Returns the provider's cache, whose changes reach no other member. */
	public Cache target() {
		return this.target;
	}

	/** Returns another view of the same cache, without the misses of this one. */
	CacheView renew() {
		return new CacheView(this.shared, this.target);
	}

	void evictLocally(Object key) {
		this.local.evict(key);
	}

	@Override
	public String getName() {
		return this.target.getName();
	}

	@Override
	public Object getNativeCache() {
		return this.target.getNativeCache();
	}

	@Override
	public @Nullable ValueWrapper get(Object key) {
		ValueWrapper value = null;
		try {
			this.local.enforceBound();
			value = this.target.get(key);
			return value;
		}
		finally {
			// An error handler may turn a failure into a miss
			onLookup(key, value != null);
		}
	}

	@Override
	public <T> @Nullable T get(Object key, @Nullable Class<T> type) {
		this.local.enforceBound();
		T value = this.target.get(key, type);
		onLookup(key, value != null);
		return value;
	}

	@Override
	public @Nullable CompletableFuture<?> retrieve(Object key) {
		CompletableFuture<?> value = null;
		try {
			this.local.enforceBound();
			value = this.target.retrieve(key);
			return value;
		}
		finally {
			onLookup(key, value != null);
		}
	}

	@Override
	@SuppressWarnings("unchecked")
	public <T> @Nullable T get(Object key, Callable<T> valueLoader) {
		observe();
		return (T) this.shared.loads().get(this.target, key, valueLoader);
	}

	@Override
	@SuppressWarnings("unchecked")
	public <T> CompletableFuture<T> retrieve(Object key, Supplier<CompletableFuture<T>> valueLoader) {
		observe();
		return (CompletableFuture<T>) this.shared.loads().retrieve(this.target, key, valueLoader);
	}

	@Override
	public void put(Object key, @Nullable Object value) {
		Long missed = takeMiss(key);
		if (missed != null) {
			this.shared.loads().put(this.target, key, value, missed);
		}
		else {
			this.shared.put(this.target, key, value, this.seen);
		}
		observe();
	}

	/** It changes no value, so it is always a load. */
	@Override
	public @Nullable ValueWrapper putIfAbsent(Object key, @Nullable Object value) {
		this.local.enforceBound();
		Long missed = takeMiss(key);
		long since = (missed != null) ? missed : this.seen;
		observe();
		return this.shared.loads().putIfAbsent(this.target, key, value, since);
	}

	@Override
	public void evict(Object key) {
		this.shared.evict(key);
		observe();
	}

	@Override
	public boolean evictIfPresent(Object key) {
		try {
			return this.target.evictIfPresent(key);
		}
		finally {
			evict(key);
		}
	}

	@Override
	public void clear() {
		this.shared.clear();
		observe();
	}

	@Override
	public boolean invalidate() {
		try {
			return this.target.invalidate();
		}
		finally {
			clear();
		}
	}

	private void onLookup(Object key, boolean hit) {
		long version = observe();
		Misses misses = this.misses;
		if (!hit) {
			onMiss(key, version);
		}
		else if (misses != null) {
			misses.onHit(key);
		}
	}

	private synchronized void onMiss(Object key, long version) {
		Misses misses = this.misses;
		if (misses != null) {
			misses.add(key, version);
		}
		else {
			this.misses = new Misses(key, version);
		}
	}

	private @Nullable Long takeMiss(Object key) {
		Misses misses = this.misses;
		return (misses != null) ? misses.take(key) : null;
	}

	private long observe() {
		long version = this.local.version();
		// Threads that share a view would contend for a write
		if (this.seen != version) {
			this.seen = version;
		}
		return version;
	}

}
