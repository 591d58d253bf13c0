package io.clusterboot.internal.spring.entities;

import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import org.springframework.cache.Cache;

/**
 * A cache for one call of an entity whose declared key may or may not contain the id. It
 * stores a result under that key too, and has a hit only while both entries agree. So the
 * result is that of this id, and other code can still evict it by the declared key.
 */
record ConfirmedCache(Cache cache, Object declaredKey) implements Cache {

	@Override
	public String getName() {
		return this.cache.getName();
	}

	@Override
	public Object getNativeCache() {
		return this.cache.getNativeCache();
	}

	@Override
	public @Nullable ValueWrapper get(Object key) {
		ValueWrapper own = this.cache.get(key);
		return agree(own, this.cache.get(this.declaredKey)) ? own : null;
	}

	@Override
	@SuppressWarnings("unchecked")
	public <T> @Nullable T get(Object key, @Nullable Class<T> type) {
		Object value = unwrap(get(key));
		return (type != null) ? type.cast(value) : (T) value;
	}

	/** Needs no lock, because an entity handles one call at a time. */
	@Override
	@SuppressWarnings("unchecked")
	public <T> @Nullable T get(Object key, Callable<T> loader) {
		ValueWrapper hit = get(key);
		if (hit != null) {
			return (T) hit.get();
		}
		T value;
		try {
			value = loader.call();
		}
		catch (Exception ex) {
			throw new ValueRetrievalException(key, loader, ex);
		}
		put(key, value);
		return value;
	}

	@Override
	public @Nullable CompletableFuture<?> retrieve(Object key) {
		CompletableFuture<?> own = this.cache.retrieve(key);
		CompletableFuture<?> declared = this.cache.retrieve(this.declaredKey);
		return (own != null && declared != null)
				? own.thenCombine(declared, (value, other) -> agree(value, other) ? value : null) : null;
	}

	@Override
	@SuppressWarnings("unchecked")
	public <T> CompletableFuture<T> retrieve(Object key, Supplier<CompletableFuture<T>> loader) {
		Supplier<CompletableFuture<T>> load = () -> loader.get().thenApply((value) -> {
			put(key, value);
			return value;
		});
		CompletableFuture<?> found = retrieve(key);
		return (found != null)
				? found.thenCompose(
						(hit) -> (hit != null) ? CompletableFuture.completedFuture((T) unwrap(hit)) : load.get())
				: load.get();
	}

	@Override
	public void put(Object key, @Nullable Object value) {
		this.cache.put(key, value);
		this.cache.put(this.declaredKey, value);
	}

	@Override
	public void evict(Object key) {
		this.cache.evict(this.declaredKey);
		this.cache.evict(key);
	}

	@Override
	public void clear() {
		this.cache.clear();
	}

	/** A remote cache returns copies, whose {@code equals} may compare only an id. */
	private static boolean agree(@Nullable Object own, @Nullable Object declared) {
		return own != null && declared != null
				&& (unwrap(own) == unwrap(declared) || contentOf(own).matches(contentOf(declared)));
	}

	private static Snapshot contentOf(Object entry) {
		return Snapshot.of(unwrap(entry), Integer.MAX_VALUE, (part) -> false);
	}

	private static @Nullable Object unwrap(@Nullable Object entry) {
		return (entry instanceof ValueWrapper wrapper) ? wrapper.get() : entry;
	}

}
