package io.clusterboot.internal.spring.cache;

import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.support.AopUtils;
import org.springframework.core.NativeDetector;

/**
 * Reports what the application does to the native cache of a listed cache. A call that
 * neither reads an entry nor changes exactly one counts as a change of all. That includes
 * a walk of the keys, because it misses those that only other members have.
 * <p>
 * Spring's {@code getNativeCache} is final, so the native cache itself is a proxy. A
 * native image cannot create it.
 *
 * @param onChange takes the key, or null for all keys
 */
record NativeWatch(Runnable beforeUse, Consumer<@Nullable Object> onChange) {

	private static final Set<String> READS = Set.of("get", "getAll", "getIfPresent", "getAllPresent", "getOrDefault",
			"computeIfAbsent", "containsKey", "size", "estimatedSize", "mappingCount", "isEmpty", "stats", "policy",
			"cleanUp", "getName", "getCacheManager", "getConfiguration", "isClosed", "toString");

	/** The key is their first argument. */
	private static final Set<String> CHANGES_OF_KEY = Set.of("put", "putIfAbsent", "replace", "remove", "invalidate",
			"compute", "computeIfPresent", "merge", "getAndPut", "getAndReplace", "getAndRemove", "invoke");

	/**
	 * Returns a proxy of a native cache.
	 * @param proxied the superclass of the proxy, whose name Actuator shows
	 * @param parts the proxies that methods such as {@code asMap} return
	 */
	<T> T of(Class<T> type, Class<?> proxied, T nativeCache, Map<String, Object> parts) {
		if (NativeDetector.inNativeImage()) {
			return nativeCache;
		}
		ProxyFactory factory = new ProxyFactory();
		factory.setTargetClass(proxied);
		factory.setProxyTargetClass(true);
		factory.setOpaque(true);
		factory.addAdvice((MethodInterceptor) (call) -> {
			Object part = parts.get(call.getMethod().getName());
			return (part != null) ? part : invoke(call, nativeCache);
		});
		return type.cast(factory.getProxy(NativeWatch.class.getClassLoader()));
	}

	private @Nullable Object invoke(MethodInvocation call, Object nativeCache) throws Throwable {
		String method = call.getMethod().getName();
		this.beforeUse.run();
		try {
			return AopUtils.invokeJoinpointUsingReflection(nativeCache, call.getMethod(), call.getArguments());
		}
		finally {
			if (!READS.contains(method)) {
				this.onChange.accept(CHANGES_OF_KEY.contains(method) ? call.getArguments()[0] : null);
			}
		}
	}

}
