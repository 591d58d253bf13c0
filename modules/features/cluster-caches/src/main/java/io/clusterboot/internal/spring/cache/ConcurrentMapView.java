package io.clusterboot.internal.spring.cache;

import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import org.springframework.cache.concurrent.ConcurrentMapCache;

/** The {@link ProviderView} of the simple cache manager. */
final class ConcurrentMapView extends ConcurrentMapCache implements ProviderView {

	private final CacheView view;

	private ConcurrentMapView(CacheView view, ConcurrentMap<Object, Object> watched, boolean allowsNull) {
		super(view.getName(), watched, allowsNull);
		this.view = view;
	}

	@SuppressWarnings("unchecked")
	static Factory factory(ConcurrentMapCache target, NativeWatch watch) {
		ConcurrentMap<Object, Object> entries = target.getNativeCache();
		ConcurrentMap<Object, Object> watched = watch.of(ConcurrentMap.class,
				(entries instanceof ConcurrentHashMap) ? NativeConcurrentHashMap.class : ConcurrentMap.class, entries,
				Map.of());
		boolean allowsNull = target.isAllowNullValues();
		return new Factory(watched, (view) -> new ConcurrentMapView(view, watched, allowsNull));
	}

	@Override
	public CacheView view() {
		return this.view;
	}

	@Override
	public @Nullable ValueWrapper get(Object key) {
		return this.view.get(key);
	}

	@Override
	public <T> @Nullable T get(Object key, @Nullable Class<T> type) {
		return this.view.get(key, type);
	}

	@Override
	public <T> @Nullable T get(Object key, Callable<T> valueLoader) {
		return this.view.get(key, valueLoader);
	}

	@Override
	public @Nullable CompletableFuture<?> retrieve(Object key) {
		return this.view.retrieve(key);
	}

	@Override
	public <T> CompletableFuture<T> retrieve(Object key, Supplier<CompletableFuture<T>> valueLoader) {
		return this.view.retrieve(key, valueLoader);
	}

	@Override
	public void put(Object key, @Nullable Object value) {
		this.view.put(key, value);
	}

	@Override
	public @Nullable ValueWrapper putIfAbsent(Object key, @Nullable Object value) {
		return this.view.putIfAbsent(key, value);
	}

	@Override
	public void evict(Object key) {
		this.view.evict(key);
	}

	@Override
	public boolean evictIfPresent(Object key) {
		return this.view.evictIfPresent(key);
	}

	@Override
	public void clear() {
		this.view.clear();
	}

	@Override
	public boolean invalidate() {
		return this.view.invalidate();
	}

	@SuppressWarnings("serial")
	static class NativeConcurrentHashMap extends ConcurrentHashMap<Object, Object> {

	}

}
