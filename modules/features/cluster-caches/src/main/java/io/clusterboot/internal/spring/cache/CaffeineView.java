package io.clusterboot.internal.spring.cache;

import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentMap;
import java.util.function.Supplier;

import com.github.benmanes.caffeine.cache.AsyncCache;
import com.github.benmanes.caffeine.cache.Cache;
import org.jspecify.annotations.Nullable;

import org.springframework.cache.caffeine.CaffeineCache;

/** The {@link ProviderView} of Caffeine. */
final class CaffeineView extends CaffeineCache implements ProviderView {

	private final CacheView view;

	private CaffeineView(CacheView view, Cache<Object, Object> watched, boolean allowsNull) {
		super(view.getName(), watched, allowsNull);
		this.view = view;
	}

	private CaffeineView(CacheView view, AsyncCache<Object, Object> watched, boolean allowsNull) {
		super(view.getName(), watched, allowsNull);
		this.view = view;
	}

	@SuppressWarnings("unchecked")
	static Factory factory(org.springframework.cache.Cache cache, NativeWatch watch) {
		CaffeineCache target = (CaffeineCache) cache;
		boolean allowsNull = target.isAllowNullValues();
		Cache<Object, Object> watched = watch.of(Cache.class, NativeCaffeine.class, target.getNativeCache(),
				Map.of("asMap", watch(target.getNativeCache().asMap(), watch)));
		AsyncCache<Object, Object> async;
		try {
			async = target.getAsyncCache();
		}
		catch (IllegalStateException synchronous) {
			return new Factory(watched, (view) -> new CaffeineView(view, watched, allowsNull));
		}
		AsyncCache<Object, Object> watchedAsync = watch.of(AsyncCache.class, AsyncCache.class, async,
				Map.of("synchronous", watched, "asMap", watch(async.asMap(), watch)));
		return new Factory(watchedAsync.synchronous(), (view) -> new CaffeineView(view, watchedAsync, allowsNull));
	}

	private static Object watch(ConcurrentMap<?, ?> entries, NativeWatch watch) {
		return watch.of(ConcurrentMap.class, ConcurrentMap.class, entries, Map.of());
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

	abstract static class NativeCaffeine implements Cache<Object, Object> {

	}

}
