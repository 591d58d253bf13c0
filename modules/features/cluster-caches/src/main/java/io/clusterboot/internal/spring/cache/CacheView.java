package io.clusterboot.internal.spring.cache;

import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

import io.clusterboot.internal.spring.cache.Misses.Lookup;
import io.clusterboot.internal.spring.cache.Misses.Miss;
import org.jspecify.annotations.Nullable;

import org.springframework.cache.Cache;

/**
 * What a cache manager returns for a listed cache, inside a {@link ProviderView}. Loads
 * and writes both call {@link #put}, so the view tells them apart:
 * <ul>
 * <li>A put after a miss of the same {@link CacheCall} is a load, and stays local.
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

	/** Spring asks for the cache in each call, and may use it later on another thread. */
	private final @Nullable CacheCall createdIn = CacheCall.current();

	/** The only miss so far, whose put may come from any thread. */
	private volatile @Nullable Lookup onlyMiss;

	private boolean missed;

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
			value = (value != null) ? value : this.shared.loads().findKept(this.target, key);
			return value;
		}
		finally {
			// An error handler may turn a failure into a miss
			onLookup(key, value != null, false);
		}
	}

	@Override
	@SuppressWarnings("unchecked")
	public <T> @Nullable T get(Object key, @Nullable Class<T> type) {
		this.shared.local().enforceBound();
		T value = this.target.get(key, type);
		ValueWrapper kept = (value == null) ? this.shared.loads().findKept(this.target, key) : null;
		if (kept != null && (type == null || type.isInstance(kept.get()))) {
			value = (T) kept.get();
		}
		onLookup(key, value != null, false);
		return value;
	}

	@Override
	public @Nullable CompletableFuture<?> retrieve(Object key) {
		CompletableFuture<?> value = null;
		try {
			this.shared.local().enforceBound();
			value = this.shared.loads().retrieve(this.target, key);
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
		CacheCall call = call();
		Lookup ofAcls = (value != null && AclCaches.isOfAcls(value)) ? this.shared.misses().peek(ACLS) : null;
		Lookup missed = (ofAcls != null) ? ofAcls : takeMiss(key);
		if (missed == null || (call != null && missed.call() == null)) {
			this.shared.put(this.target, key, value, (call != null) ? Origin.after(call.began(), this.shared.local())
					: Origin.unknown(this.createdAt, this.shared.local()));
		}
		else if (ofAcls != null || (call != null && call.equals(missed.call()))) {
			this.shared.loads().put(this.target, key, value, missed.origin());
		}
		else {
			loadOrWrite(key, value, missed.origin());
		}
		if (call == null || !call.isBound()) {
			this.shared.evictAfterReactiveRollback(key);
		}
	}

	private void loadOrWrite(Object key, @Nullable Object value, Origin origin) {
		boolean stored = false;
		try {
			stored = this.shared.loads().put(this.target, key, value, origin);
		}
		finally {
			this.shared.compare(key, value, stored);
		}
	}

	/** A resolver may keep a view for later calls. */
	private @Nullable CacheCall call() {
		CacheCall current = CacheCall.current();
		return (current != null) ? current : this.createdIn;
	}

	@Override
	public @Nullable ValueWrapper putIfAbsent(Object key, @Nullable Object value) {
		this.shared.local().enforceBound();
		this.shared.keys().learn(key);
		Lookup missed = takeMiss(key);
		Origin origin = (missed != null) ? missed.origin() : Origin.unknown(this.createdAt, this.shared.local());
		ValueWrapper present = this.shared.loads().putIfAbsent(this.target, key, value, origin);
		if (present == null) {
			this.shared.evictAfterReactiveRollback(key);
			this.shared.compare(key, value, true);
		}
		return present;
	}

	@Override
	@SuppressWarnings("ReferenceEquality") // the same variable in both calls
	public void evict(Object key) {
		if (key == this.lastHit && call() == null && !AclCaches.isEvicting()) {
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
		Origin origin = this.shared.onMiss(key);
		if (AclCaches.isEvicting()) {
			// Only the absent ACL knows its second key
			clear();
		}
		else if (AclCaches.isOfAcls(key)) {
			this.shared.misses().add(Lookup.of(ACLS, origin, null, false, this));
		}
		else {
			onMiss(Lookup.of(key, origin, call(), asynchronous, this));
		}
	}

	/** The put of an annotation needs only the view, and may never follow. */
	private synchronized void onMiss(Lookup lookup) {
		Lookup first = this.onlyMiss;
		if (first != null && first.call() != null) {
			this.shared.misses().add(first);
		}
		if (this.missed || lookup.call() == null) {
			this.shared.misses().add(lookup);
		}
		this.onlyMiss = this.missed ? null : lookup;
		this.missed = true;
	}

	/** Forgets this thread's miss of a key, as its next put would not be a load. */
	private void forgetMiss(Object key) {
		Lookup only = this.onlyMiss;
		if (only != null && only.miss().equals(Miss.of(key))) {
			this.onlyMiss = null;
		}
		if (this.createdIn == null) {
			this.shared.misses().take(key);
		}
	}

	/** Returns the miss that a put follows, or null for a write. */
	private @Nullable Lookup takeMiss(Object key) {
		Lookup only = this.onlyMiss;
		if (only == null || !only.miss().key().equals(key)) {
			Lookup last = this.shared.misses().take(key);
			return (last != null && last.precedesPutOf(this)) ? last : null;
		}
		if (!only.asynchronous()) {
			this.onlyMiss = null;
		}
		this.shared.misses().remove(only);
		return only;
	}

}
