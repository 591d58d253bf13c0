package io.clusterboot.internal.spring.cache;

import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

import io.clusterboot.internal.spring.compatibility.SpringInternal;
import org.jspecify.annotations.Nullable;

import org.springframework.cache.Cache;

/**
 * What a cache manager returns for a name in {@code clusterboot.cache.names}. Both
 * {@code @Cacheable} and {@code @CachePut} call {@link #put}, but Spring asks for the
 * cache for each operation of each call, and receives a new view each time. So a put that
 * follows a miss of this view is a load and stays local, and any other put is a write.
 * <p>
 * A put stores its value only if the key has no invalidation since the earliest time at
 * which the value may have been read: the miss, or else the creation of the view. Any
 * other put evicts the key. To mistake a load for a write therefore costs only a message.
 */
public final class CacheView implements Cache {

	private static final String JSR_107_PACKAGE = "org.springframework.cache.jcache.interceptor.";

	/** Leaves room for the decorators between an interceptor and a view. */
	private static final int CALLER_DEPTH = 24;

	private final SharedCache shared;

	private final Cache target;

	private final Thread creator = Thread.currentThread();

	private final long createdAt;

	/**
	 * How many of the versions after the creation are changes that the creator made
	 * through this view. They precede its next put, so they need not reject it.
	 */
	private int ownChanges;

	private volatile @Nullable Misses misses;

	CacheView(SharedCache shared, Cache target) {
		this.shared = shared;
		this.target = target;
		this.createdAt = shared.local().version();
	}

	/** Returns the provider's cache, whose changes reach no other member. */
	public Cache target() {
		return this.target;
	}

	/** Returns another view of the same cache, without the misses of this one. */
	CacheView renew() {
		return new CacheView(this.shared, this.target);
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
			this.shared.local().enforceBound();
			value = this.target.get(key);
			return value;
		}
		finally {
			// An error handler may turn a failure into a miss
			onLookup(key, value != null, false);
		}
	}

	@Override
	public <T> @Nullable T get(Object key, @Nullable Class<T> type) {
		this.shared.local().enforceBound();
		T value = this.target.get(key, type);
		onLookup(key, value != null, false);
		return value;
	}

	@Override
	public @Nullable CompletableFuture<?> retrieve(Object key) {
		CompletableFuture<?> value = null;
		try {
			this.shared.local().enforceBound();
			value = this.target.retrieve(key);
			return value;
		}
		finally {
			onLookup(key, value != null, true);
		}
	}

	@Override
	@SuppressWarnings("unchecked")
	public <T> @Nullable T get(Object key, Callable<T> valueLoader) {
		return (T) this.shared.loads().get(this.target, key, valueLoader);
	}

	@Override
	@SuppressWarnings("unchecked")
	public <T> CompletableFuture<T> retrieve(Object key, Supplier<CompletableFuture<T>> valueLoader) {
		return (CompletableFuture<T>) this.shared.loads().retrieve(this.target, key, valueLoader);
	}

	@Override
	public void put(Object key, @Nullable Object value) {
		Long missed = takeMiss(key);
		if (missed != null) {
			if (!this.shared.loads().put(this.target, key, value, missed)) {
				// It may be a write that follows a miss without a put
				this.shared.local().drop(key);
			}
		}
		else if (isCreatedAfterTheWrite()) {
			evict(key);
		}
		else {
			this.shared.put(this.target, key, value, versionWithoutMiss());
			onChange();
		}
	}

	/** The {@code @CachePut} of JSR-107 asks for the cache only when it has the value. */
	private static boolean isCreatedAfterTheWrite() {
		return StackWalker.getInstance().walk((frames) -> frames.limit(CALLER_DEPTH).anyMatch(CacheView::isJsr107Put));
	}

	/** If its interceptor has another name, any operation of JSR-107 may be the put. */
	private static boolean isJsr107Put(StackWalker.StackFrame frame) {
		return frame.getClassName().startsWith(JSR_107_PACKAGE)
				&& (SpringInternal.JSR_107_PUT.isClassOf(frame) || !SpringInternal.JSR_107_PUT.isPresentOrWarn());
	}

	/** It changes no value, so it is always a load. */
	@Override
	public @Nullable ValueWrapper putIfAbsent(Object key, @Nullable Object value) {
		this.shared.local().enforceBound();
		Long missed = takeMiss(key);
		long since = (missed != null) ? missed : versionWithoutMiss();
		return this.shared.loads().putIfAbsent(this.target, key, value, since);
	}

	@Override
	public void evict(Object key) {
		this.shared.evict(key);
		onChange();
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
		onChange();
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

	private void onLookup(Object key, boolean hit, boolean asynchronous) {
		Misses misses = this.misses;
		if (!hit) {
			onMiss(key, this.shared.local().version(), asynchronous);
		}
		else if (misses != null) {
			misses.onHit(key);
		}
	}

	private synchronized void onMiss(Object key, long version, boolean asynchronous) {
		Misses misses = this.misses;
		if (misses != null) {
			misses.add(key, version);
		}
		else {
			this.misses = new Misses(key, version, asynchronous);
		}
	}

	private @Nullable Long takeMiss(Object key) {
		Misses misses = this.misses;
		return (misses != null) ? misses.take(key) : null;
	}

	private long versionWithoutMiss() {
		return (Thread.currentThread() == this.creator) ? this.createdAt + this.ownChanges : this.createdAt;
	}

	private void onChange() {
		if (Thread.currentThread() == this.creator && this.shared.local().version() == versionWithoutMiss() + 1) {
			this.ownChanges++;
		}
	}

}
