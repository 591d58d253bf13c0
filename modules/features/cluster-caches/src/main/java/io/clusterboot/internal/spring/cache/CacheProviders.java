package io.clusterboot.internal.spring.cache;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

import javax.cache.configuration.CompleteConfiguration;
import javax.cache.configuration.Configuration;

import com.github.benmanes.caffeine.cache.LoadingCache;
import io.clusterboot.internal.spring.compatibility.SpringInternal;
import io.clusterboot.internal.spring.report.Inspection;
import org.jspecify.annotations.Nullable;

import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.caffeine.CaffeineCache;
import org.springframework.cache.concurrent.ConcurrentMapCache;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.cache.jcache.JCacheCache;
import org.springframework.cache.support.NoOpCache;
import org.springframework.util.ReflectionUtils;

/**
 * Decides which caches can be covered: those whose values are in this process, arrive
 * only through Spring's {@link Cache}, and are found by an equal key.
 */
final class CacheProviders {

	private static final String CAFFEINE = "org.springframework.cache.caffeine.CaffeineCache";

	private static final List<String> LOCAL_JCACHE_PACKAGES = List.of("com.github.benmanes.caffeine.", "org.ehcache.");

	/** The load balancer keeps a copy of what the members know themselves. */
	private static final List<String> REMOTE_PACKAGES = List.of("org.springframework.data.", "com.hazelcast.",
			"org.redisson.", "org.infinispan.", "org.springframework.cloud.loadbalancer.");

	private static final String SUPPORTED = "Caffeine, the simple cache manager, and JCache with Caffeine or Ehcache "
			+ "are supported. A cache that the members share, such as Redis, needs no invalidation: remove its name";

	private CacheProviders() {
	}

	static boolean isRemote(Class<?> managerOrCache) {
		return REMOTE_PACKAGES.stream().anyMatch(managerOrCache.getName()::startsWith);
	}

	/** Returns whether a cache may keep values in this process. */
	static boolean isLocal(Cache cache) {
		Cache target = Decorators.targetOf(cache);
		return ProviderView.isView(target) || !(target instanceof NoOpCache || isRemote(target.getClass())
				|| isRemote(target.getNativeCache().getClass()));
	}

	/** Returns why a cache cannot be covered, as the end of a sentence about it. */
	static Optional<String> findObstacle(Cache cache) {
		if (cache instanceof ConcurrentMapCache simple) {
			return checkKeys(simple.getNativeCache());
		}
		if (isA(cache, CAFFEINE)) {
			return Caffeines.findObstacle(cache);
		}
		if (isA(cache, "org.springframework.cache.jcache.JCacheCache")) {
			return JCaches.findObstacle(cache.getNativeCache());
		}
		return Optional.of("is a " + cache.getClass().getName() + ". " + SUPPORTED);
	}

	/** Takes a cache without an obstacle, as do the following methods. */
	static ProviderView.Factory viewsOf(Cache cache, NativeWatch watch) {
		if (cache instanceof ConcurrentMapCache simple) {
			return ConcurrentMapView.factory(simple, watch);
		}
		return isA(cache, CAFFEINE) ? CaffeineView.factory(cache, watch) : JCacheView.factory(cache, watch);
	}

	/**
	 * Returns a cache like the one that a manager would create, without adding it. Null
	 * if the manager is unknown, or has a fixed list such as
	 * {@code spring.cache.cache-names}.
	 */
	static @Nullable Cache preview(CacheManager manager, String name) {
		boolean caffeine = Inspection.isA(manager.getClass(), CAFFEINE + "Manager");
		SpringInternal dynamic = caffeine ? SpringInternal.CAFFEINE_DYNAMIC : SpringInternal.SIMPLE_DYNAMIC;
		if (!(caffeine || manager instanceof ConcurrentMapCacheManager)
				|| (dynamic.isPresentOrWarn() && Boolean.FALSE.equals(dynamic.get(manager)))) {
			return null;
		}
		// A subclass may do more than to create the cache
		return (manager.getClass().getName().equals(CAFFEINE + "Manager")
				&& SpringInternal.CAFFEINE_CACHE.isPresentOrWarn())
						? (Cache) SpringInternal.CAFFEINE_CACHE.get(manager, name) : new ConcurrentMapCache(name);
	}

	/** Returns one of the values, if that is cheap and no meter counts it. */
	static Optional<Object> anyValueOf(Cache cache) {
		Map<Object, Object> entries = (ProviderView.isView(cache) || findObstacle(cache).isPresent()) ? null
				: entriesOf(cache);
		return (entries != null) ? entries.values().stream().findAny() : Optional.empty();
	}

	/** Returns the value of a key. The meters do not count a miss. */
	static Cache.@Nullable ValueWrapper peek(Cache cache, Object key) {
		return contains(cache, key) ? cache.get(key) : null;
	}

	static boolean contains(Cache cache, Object key) {
		Map<Object, Object> entries = entriesOf(cache);
		return (entries != null) ? entries.containsKey(key) : JCaches.contains(cache, key);
	}

	static void forEachKey(Cache cache, Consumer<Object> action) {
		Map<Object, Object> entries = entriesOf(cache);
		((entries != null) ? entries.keySet() : JCaches.keysOf(cache)).forEach(action);
	}

	static void expire(Cache cache, AgeLimit.Expiry expiry) {
		Map<Object, Object> entries = entriesOf(cache);
		if (entries == null) {
			if (expiry.whole()) {
				cache.clear();
			}
		}
		else if (expiryNanos(cache).orElse(Long.MAX_VALUE) > expiry.maxAgeNanos()) {
			entries.keySet().removeIf(expiry.keys());
		}
	}

	/**
	 * Returns the time after a write at which an entry expires; empty if it is unknown.
	 */
	static OptionalLong expiryNanos(Cache cache) {
		if (cache instanceof ConcurrentMapCache) {
			return OptionalLong.of(Long.MAX_VALUE);
		}
		return isA(cache, CAFFEINE) ? Caffeines.expiryNanos(cache) : OptionalLong.empty();
	}

	/** Returns null for JCache, whose iterator copies the values and counts hits. */
	private static @Nullable Map<Object, Object> entriesOf(Cache cache) {
		if (cache instanceof ConcurrentMapCache simple) {
			return simple.getNativeCache();
		}
		return isA(cache, CAFFEINE) ? Caffeines.entriesOf(cache) : null;
	}

	private static boolean isA(Cache cache, String className) {
		for (Class<?> type = cache.getClass(); type != null; type = type.getSuperclass()) {
			if (type.getName().equals(className)) {
				return true;
			}
		}
		return false;
	}

	/** Caffeine does not tell whether its keys are weak, but a lookup shows it. */
	private static Optional<String> checkKeys(Map<Object, Object> entries) {
		KeyProbe probe = new KeyProbe();
		try {
			if (!entries.containsKey(probe) && probe.hashed) {
				return Optional.empty();
			}
			return Optional.of("does not compare its keys with equals, so the key of another member would evict "
					+ "nothing. Remove weakKeys, or use a ConcurrentHashMap");
		}
		catch (RuntimeException ex) {
			return Optional.of("keeps its values in a " + entries.getClass().getName() + ", which rejects a lookup ("
					+ ex + "). " + SUPPORTED);
		}
	}

	private static final class KeyProbe {

		private boolean hashed;

		@Override
		public boolean equals(@Nullable Object other) {
			return this == other;
		}

		@Override
		public int hashCode() {
			this.hashed = true;
			return 0;
		}

	}

	private static final class Caffeines {

		static Optional<String> findObstacle(Cache cache) {
			var caffeine = ((CaffeineCache) cache).getNativeCache();
			if (caffeine instanceof LoadingCache) {
				return Optional.of("is a LoadingCache, whose loads can outlive an eviction. "
						+ "Remove the CacheLoader, and load with @Cacheable(sync = true)");
			}
			return checkKeys(caffeine.asMap());
		}

		static Map<Object, Object> entriesOf(Cache cache) {
			return ((CaffeineCache) cache).getNativeCache().asMap();
		}

		static OptionalLong expiryNanos(Cache cache) {
			var policy = ((CaffeineCache) cache).getNativeCache().policy();
			return policy.expireVariably().isPresent() ? OptionalLong.empty()
					: OptionalLong.of(policy.expireAfterWrite()
						.map((expiry) -> expiry.getExpiresAfter(TimeUnit.NANOSECONDS))
						.orElse(Long.MAX_VALUE));
		}

	}

	private static final class JCaches {

		static boolean contains(Cache cache, Object key) {
			return ((JCacheCache) cache).getNativeCache().containsKey(key);
		}

		static List<Object> keysOf(Cache cache) {
			List<Object> keys = new ArrayList<>();
			for (var entry : ((JCacheCache) cache).getNativeCache()) {
				// The iterator may return null for an entry that has expired
				if (entry != null) {
					keys.add(entry.getKey());
				}
			}
			return keys;
		}

		@SuppressWarnings("unchecked")
		static Optional<String> findObstacle(Object cache) {
			if (LOCAL_JCACHE_PACKAGES.stream().noneMatch(cache.getClass().getName()::startsWith)) {
				return Optional.of("is a " + cache.getClass().getName() + ". " + SUPPORTED);
			}
			Object configuration = ((javax.cache.Cache<Object, Object>) cache).getConfiguration(Configuration.class);
			boolean through = (configuration instanceof CompleteConfiguration<?, ?> complete)
					? complete.isReadThrough() || complete.isWriteThrough()
					: !isOff(configuration, "isReadThrough") || !isOff(configuration, "isWriteThrough");
			if (through) {
				return Optional.of("is read-through or write-through. Its loads can outlive an eviction, and each "
						+ "member would pass an eviction to the writer. Remove the CacheLoader and the CacheWriter");
			}
			return Optional.empty();
		}

		/** Ehcache has these methods, but not always in a CompleteConfiguration. */
		private static boolean isOff(Object configuration, String getter) {
			Method method = ReflectionUtils.findMethod(configuration.getClass(), getter);
			if (method == null) {
				return false;
			}
			ReflectionUtils.makeAccessible(method);
			return Boolean.FALSE.equals(ReflectionUtils.invokeMethod(method, configuration));
		}

	}

}
