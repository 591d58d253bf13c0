package io.clusterboot.internal.spring.cache;

import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

import io.clusterboot.internal.spring.cache.Misses.Lookup;
import org.jspecify.annotations.Nullable;

import org.springframework.cache.Cache;

/**
 * What a cache manager returns for a listed cache, inside a {@link ProviderView}. Loads
 * and writes both call {@link #put}, so the view tells them apart:
 * <ul>
 * <li>Spring asks for the cache for each operation of each call, and receives a new view
 * each time. So a put after the miss of an annotation is a load, and stays local.
 * <li>A put after a miss of the application may be either. The other members compare the
 * value with their own.
 * <li>Any other put is a write, and evicts the key on the other members.
 * </ul>
 */
final class CacheView implements Cache {

	/** Stands for all keys of a lookup of ACLs, which also loads their parents. */
	private static final Object ACLS = new Object();

	private final SharedCache shared;

	private final Cache target;

	private final long createdAt = Versions.current();

	private volatile @Nullable Misses misses;

	/** Serves only a warning, so threads need not agree on it. */
	private @Nullable Object lastHit;

	CacheView(SharedCache shared, Cache target) {
		this.shared = shared;
		this.target = target;
	}

	/** Returns another view of the same cache, without the misses of this one. */
	Cache renew() {
		return this.shared.viewOf(this.target);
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
		Lookup missed = takeMiss(key);
		if (missed != null) {
			load(key, value, missed);
			return;
		}
		Caller caller = Caller.find();
		if (caller == Caller.STANDARD_ANNOTATION) {
			evict(key);
		}
		else {
			this.shared.put(this.target, key, value,
					(caller == Caller.ANNOTATION) ? Origin.after(this.createdAt, this.shared.local())
							: Origin.unknown(this.createdAt, this.shared.local()));
		}
	}

	private void load(Object key, @Nullable Object value, Lookup missed) {
		boolean stored = false;
		try {
			stored = this.shared.loads().put(this.target, key, value, missed.origin());
		}
		finally {
			if (!missed.certain()) {
				this.shared.compare(key, value, stored);
			}
		}
	}

	@Override
	public @Nullable ValueWrapper putIfAbsent(Object key, @Nullable Object value) {
		this.shared.local().enforceBound();
		Lookup missed = takeMiss(key);
		Origin origin = (missed != null) ? missed.origin() : Origin.unknown(this.createdAt, this.shared.local());
		ValueWrapper present = this.shared.loads().putIfAbsent(this.target, key, value, origin);
		if (present == null) {
			this.shared.compare(key, value, true);
		}
		return present;
	}

	@Override
	@SuppressWarnings("ReferenceEquality") // the same variable in both calls
	public void evict(Object key) {
		if (key == this.lastHit && Caller.find() == Caller.APPLICATION) {
			this.shared.reportConditionalEviction();
		}
		forgetMiss(key);
		this.shared.evict(key);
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
		if (hit) {
			this.lastHit = key;
			forgetMiss(key);
			return;
		}
		if (asynchronous) {
			// The put may come from a thread outside the transaction
			this.shared.loads().evictAfterRollback(key);
		}
		Caller caller = Caller.find();
		Origin origin = Origin.after(Versions.current(), this.shared.local());
		if (caller == Caller.ACL_EVICTION) {
			// Only the absent ACL knows its second key
			clear();
		}
		else if (caller != Caller.ACL_LOAD) {
			onMiss(key, new Lookup(origin, caller != Caller.APPLICATION && this.shared.trustsAnnotations()),
					asynchronous);
		}
		// Parents are looked up by their ids, when their children have been read
		else if (!(key instanceof Long)) {
			onMiss(ACLS, new Lookup(origin, true), asynchronous);
		}
	}

	private synchronized void onMiss(Object key, Lookup lookup, boolean asynchronous) {
		Misses misses = this.misses;
		if (misses != null) {
			misses.add(key, lookup);
		}
		else {
			this.misses = new Misses(key, lookup, asynchronous);
		}
	}

	private void forgetMiss(Object key) {
		Misses misses = this.misses;
		if (misses != null) {
			misses.forget(key);
		}
	}

	private @Nullable Lookup takeMiss(Object key) {
		Misses misses = this.misses;
		if (misses == null) {
			return null;
		}
		Lookup ofAcls = misses.peek(ACLS);
		return (ofAcls != null) ? ofAcls : misses.take(key);
	}

}
