package io.clusterboot.internal.spring.cache;

import java.lang.reflect.Method;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import io.clusterboot.internal.logging.Loggers;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;

/**
 * Makes a cache manager return a {@link CacheView} for each shared cache.
 */
final class CacheManagerInterceptor implements MethodInterceptor {

	static final String UNSTABLE = "is another object each time. Let the manager keep its caches";

	private final CacheManager manager;

	private final ClusterCaches caches;

	private final Set<String> reported = ConcurrentHashMap.newKeySet();

	CacheManagerInterceptor(CacheManager manager, ClusterCaches caches) {
		this.manager = manager;
		this.caches = caches;
	}

	@Override
	public @Nullable Object invoke(MethodInvocation invocation) throws Throwable {
		Method method = invocation.getMethod();
		@Nullable Object[] arguments = invocation.getArguments();
		if (isGetCache(method, arguments)) {
			return getCache((String) Objects.requireNonNull(arguments[0]));
		}
		if (arguments.length == 0 && method.getName().equals("resetCaches")) {
			return resetCaches(invocation);
		}
		return invocation.proceed();
	}

	static boolean isGetCache(Method method, @Nullable Object[] arguments) {
		return arguments.length == 1 && arguments[0] instanceof String && method.getName().equals("getCache");
	}

	@Nullable Cache getCache(String name) {
		Cache cache = this.manager.getCache(name);
		SharedCache shared = this.caches.find(name);
		if (cache == null || shared == null) {
			return cache;
		}
		if (shared.local().hasTarget(cache)) {
			return new CacheView(shared, cache);
		}
		Cache target = Transactions.targetOf(cache);
		if (target instanceof CacheView view) {
			// This manager delegates to another bean, and may keep its view
			return Transactions.replaceTarget(cache, view.renew());
		}
		if (!shared.local().hasTarget(target) && !cover(name, target, shared.local())) {
			return cache;
		}
		return Transactions.replaceTarget(cache, new CacheView(shared, target));
	}

	/** Returns whether the cache has become a target. */
	private boolean cover(String name, Cache cache, CoveredCache local) {
		Optional<String> obstacle = CacheProviders.findObstacle(cache)
			.or(() -> isStable(name, cache) ? Optional.empty() : Optional.of(UNSTABLE));
		if (obstacle.isEmpty()) {
			local.addTarget(cache);
			return true;
		}
		if (this.caches.isConnected() && !local.isWrappedBy(cache) && this.reported.add(name)) {
			// Until then, the start fails
			Loggers.MESSAGING.warn("Evictions do not reach all members: cache '{}' of {}. It {}.", name,
					this.manager.getClass().getName(), obstacle.get());
		}
		return false;
	}

	/**
	 * Returns whether the manager keeps its caches, to which the references of targets
	 * are weak. After the start, a difference is due to a concurrent reset.
	 */
	private boolean isStable(String name, Cache target) {
		Cache again = this.manager.getCache(name);
		return (again != null && Transactions.targetOf(again) == target) || this.caches.isConnected();
	}

	/** Managers reset the provider's caches directly, and may forget their names. */
	private @Nullable Object resetCaches(MethodInvocation invocation) throws Throwable {
		List<String> names = this.manager.getCacheNames().stream().filter(this.caches.names()::contains).toList();
		try {
			return invocation.proceed();
		}
		finally {
			for (String name : names) {
				Cache cache = getCache(name);
				if (cache != null) {
					cache.invalidate();
				}
			}
		}
	}

}
