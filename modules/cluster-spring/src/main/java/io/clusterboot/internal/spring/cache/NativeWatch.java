package io.clusterboot.internal.spring.cache;

import java.util.Set;

import io.clusterboot.internal.logging.Notices;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.support.AopUtils;
import org.springframework.core.NativeDetector;

/**
 * Warns once when the application changes or walks the native cache of a listed cache.
 * Spring's {@code getNativeCache} is final, so the native cache itself is a proxy. A
 * native image cannot create it.
 */
record NativeWatch(String name, Runnable beforeUse, Notices notices) {

	/** They neither change an entry nor list the keys, as for meters. */
	private static final Set<String> HARMLESS = Set.of("get", "getIfPresent", "getAllPresent", "containsKey", "size",
			"estimatedSize", "mappingCount", "isEmpty", "stats", "policy", "cleanUp", "getName", "getCacheManager",
			"getConfiguration", "isClosed", "toString");

	/**
	 * Returns a proxy of a native cache.
	 * @param proxied the superclass of the proxy, whose name Actuator shows
	 */
	<T> T of(Class<T> type, Class<?> proxied, T nativeCache) {
		return proxy(type, proxied, nativeCache, (call) -> invoke(call, nativeCache));
	}

	/** Returns a proxy of Caffeine's asynchronous cache, with its synchronous one. */
	<T> T ofAsync(Class<T> type, T nativeCache, Object synchronous) {
		return proxy(type, type, nativeCache,
				(call) -> call.getMethod().getName().equals("synchronous") ? synchronous : invoke(call, nativeCache));
	}

	private static <T> T proxy(Class<T> type, Class<?> proxied, T nativeCache, MethodInterceptor calls) {
		if (NativeDetector.inNativeImage()) {
			return nativeCache;
		}
		ProxyFactory factory = new ProxyFactory();
		factory.setTargetClass(proxied);
		factory.setProxyTargetClass(true);
		factory.setOpaque(true);
		factory.addAdvice(calls);
		return type.cast(factory.getProxy(NativeWatch.class.getClassLoader()));
	}

	private @Nullable Object invoke(MethodInvocation call, Object nativeCache) throws Throwable {
		String method = call.getMethod().getName();
		if (!HARMLESS.contains(method)) {
			this.notices.warnOnce("messaging.native-cache-changed", this.name + nativeCache.getClass(),
					"Changes through the native cache stay on this member: cache '" + this.name + "', method " + method
							+ ". So does an eviction that is skipped because a key is absent here. "
							+ "The other members serve the old value for up to " + ClusterCaches.MAX_AGE_PROPERTY
							+ ". To evict by a part of a key, use Cache.clear().");
		}
		this.beforeUse.run();
		return AopUtils.invokeJoinpointUsingReflection(nativeCache, call.getMethod(), call.getArguments());
	}

}
