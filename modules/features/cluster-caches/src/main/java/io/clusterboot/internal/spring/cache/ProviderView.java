package io.clusterboot.internal.spring.cache;

import java.lang.reflect.Proxy;
import java.util.function.Function;

import org.springframework.cache.Cache;

/**
 * A {@link CacheView} as a subclass of the provider's cache, so that a cast still works.
 * <p>
 * Each subclass repeats the methods that call its view. Default methods here would not
 * run, because those of the provider's class take precedence. A generated subclass would
 * add reflection to each lookup, and a native image cannot create one.
 */
interface ProviderView extends Cache {

	CacheView view();

	/** A decorator of the application may be a proxy with all interfaces of a view. */
	static boolean isView(Cache cache) {
		return cache instanceof ProviderView && !Proxy.isProxyClass(cache.getClass());
	}

	/**
	 * Wraps the views of one cache.
	 *
	 * @param nativeCache what they return as their native cache
	 * @param wrapper creates one
	 */
	record Factory(Object nativeCache, Function<CacheView, ProviderView> wrapper) {
	}

}
