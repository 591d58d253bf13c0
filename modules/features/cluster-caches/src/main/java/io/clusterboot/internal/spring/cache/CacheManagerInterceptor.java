package io.clusterboot.internal.spring.cache;

import java.lang.reflect.Method;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import io.clusterboot.internal.logging.Printable;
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

	private static final int MAX_UNLISTED = 100_000;

	private final CacheManager manager;

	private final ClusterCaches caches;

	private final Set<String> unlisted = ConcurrentHashMap.newKeySet();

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
			return clearAfter(invocation, List.copyOf(this.manager.getCacheNames()));
		}
		if (arguments.length == 1 && arguments[0] instanceof String name && method.getName().equals("removeCache")) {
			return clearAfter(invocation, List.of(name));
		}
		return invocation.proceed();
	}

	static boolean isGetCache(Method method, @Nullable Object[] arguments) {
		return arguments.length == 1 && arguments[0] instanceof String && method.getName().equals("getCache");
	}

	@Nullable Cache getCache(String name) {
		Cache cache = this.manager.getCache(name);
		if (cache == null || this.unlisted.contains(name)) {
			return cache;
		}
		SharedCache shared = this.caches.find(name);
		if (shared == null) {
			// Until then, the annotations are unknown
			if (this.caches.isConnected() && this.unlisted.size() < MAX_UNLISTED && this.unlisted.add(name)) {
				this.caches.onUnlisted(name);
			}
			return cache;
		}
		this.caches.beforeUse();
		if (shared.local().findTarget(cache) != null) {
			return shared.viewOf(cache);
		}
		Cache target = Decorators.targetOf(cache);
		if (ProviderView.isView(target)) {
			// This manager delegates to another bean, and may keep its view
			return Decorators.replaceTarget(cache, ((ProviderView) target).view().renew());
		}
		boolean covered = shared.local().findTarget(target) != null || isCoverable(name, target, shared.local());
		return covered ? Decorators.replaceTarget(cache, shared.viewOf(target)) : cache;
	}

	/** Throws for a cache that the {@link CacheCoverageCheck} would have refused. */
	private boolean isCoverable(String name, Cache cache, CoveredCache local) {
		Optional<String> obstacle = CacheProviders.findObstacle(cache);
		if (obstacle.isPresent() && this.caches.isConnected() && CacheProviders.isLocal(cache)
				&& local.findWrappedBy(cache).isEmpty()) {
			throw this.caches.names().refusal(name, "the cache '" + Printable.of(name) + "' " + obstacle.get());
		}
		if (obstacle.isPresent() || !isStable(name, cache)) {
			return false;
		}
		if (!local.hasTargets()) {
			this.caches.onCovered(name);
		}
		return true;
	}

	/**
	 * Returns whether the manager keeps its caches, to which the references of targets
	 * are weak. After the start, a difference is due to a concurrent reset.
	 */
	private boolean isStable(String name, Cache target) {
		Cache again = this.manager.getCache(name);
		return (again != null && Decorators.targetOf(again) == target) || this.caches.isConnected();
	}

	/**
	 * Managers reset and remove the provider's caches directly, and may forget their
	 * names.
	 */
	private @Nullable Object clearAfter(MethodInvocation invocation, List<String> names) throws Throwable {
		try {
			return invocation.proceed();
		}
		finally {
			for (String name : names) {
				SharedCache shared = this.caches.find(name);
				if (shared != null) {
					shared.clear();
				}
			}
		}
	}

}
