package io.clusterboot.internal.spring.cache;

import java.util.Map;
import java.util.concurrent.Callable;

import javax.cache.Cache;

import org.jspecify.annotations.Nullable;

import org.springframework.cache.jcache.JCacheCache;

/** The {@link ProviderView} of JCache, which has no asynchronous methods. */
final class JCacheView extends JCacheCache implements ProviderView {

	private final CacheView view;

	private JCacheView(CacheView view, Cache<Object, Object> watched, boolean allowsNull) {
		super(watched, allowsNull);
		this.view = view;
	}

	@SuppressWarnings("unchecked")
	static Factory factory(org.springframework.cache.Cache cache, NativeWatch watch) {
		JCacheCache target = (JCacheCache) cache;
		Cache<Object, Object> watched = watch.of(Cache.class, NativeJCache.class, target.getNativeCache(), Map.of());
		boolean allowsNull = target.isAllowNullValues();
		return new Factory(watched, (view) -> new JCacheView(view, watched, allowsNull));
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

	abstract static class NativeJCache implements Cache<Object, Object> {

	}

}
