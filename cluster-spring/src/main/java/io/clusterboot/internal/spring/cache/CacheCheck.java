package io.clusterboot.internal.spring.cache;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.clusterboot.internal.spring.beans.CachingMethod;
import io.clusterboot.internal.spring.cache.CacheCoverageCheck.Candidate;
import io.clusterboot.internal.spring.report.Inspection;
import io.clusterboot.internal.spring.report.LocalItem;
import io.clusterboot.internal.spring.report.ReplicaCheck;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.cache.interceptor.AbstractCacheResolver;
import org.springframework.cache.interceptor.CacheAspectSupport;
import org.springframework.cache.interceptor.CacheOperation;
import org.springframework.cache.support.NoOpCache;

/** Finds the caches whose evictions stay on this member. It creates no cache. */
public final class CacheCheck implements ReplicaCheck {

	private static final String CONSEQUENCE = "After a change on one replica, the others serve the old value.";

	/** More names than these are probably generated, so the remedy is a pattern. */
	private static final int MAX_LISTED = 50;

	private final Map<Class<?>, List<CachingMethod>> methods = new ConcurrentHashMap<>();

	private final ClusterCaches caches;

	public CacheCheck(ClusterCaches caches) {
		this.caches = caches;
	}

	@Override
	public List<LocalItem> find(Inspection application) {
		Map<String, CacheManager> managers = application.existing(CacheManager.class);
		application.existing(CacheAspectSupport.class).values().forEach((aspect) -> {
			if (aspect.getCacheResolver() instanceof AbstractCacheResolver resolver) {
				// The empty name is that of the annotations without a manager
				managers.put("", resolver.getCacheManager());
			}
		});
		Set<String> ofHibernate = new HashSet<>();
		application.existing(RegionSource.class).values().forEach((source) -> ofHibernate.addAll(source.cacheNames()));
		Set<String> unlisted = new TreeSet<>();
		Map<String, String> obstacles = new HashMap<>();
		managers.forEach((bean, manager) -> {
			Candidate candidate = Candidate.of(bean, manager);
			for (String name : candidate.isRemote() ? List.<String>of() : List.copyOf(manager.getCacheNames())) {
				Cache cache = (this.caches.isListed(name) ? manager : targetOf(manager)).getCache(name);
				if (cache != null && isLocal(cache) && !(ofHibernate.contains(name) && isJCache(cache))) {
					findObstacle(name, cache, candidate)
						.ifPresentOrElse((obstacle) -> obstacles.putIfAbsent(name, obstacle), () -> unlisted.add(name));
				}
			}
		});
		unlisted.addAll(declaredNames(application, managers));
		unlisted.removeIf((name) -> this.caches.isListed(name) || obstacles.containsKey(name));
		String remedy = "Set `" + ClusterCaches.PROPERTY + "=" + entriesFor(unlisted, application) + "`"
				+ (application.existing(CacheAspectSupport.class).isEmpty() ? ", and add `@EnableCaching`" : "");
		List<LocalItem> items = new ArrayList<>();
		unlisted.forEach((name) -> items.add(new LocalItem("cache:" + name, CONSEQUENCE, remedy)));
		obstacles.forEach((name, obstacle) -> items
			.add(new LocalItem("cache:" + name, CONSEQUENCE, "It cannot be covered, because it " + obstacle)));
		return items;
	}

	/** The proxy would take the question for a use of the cache. */
	private static CacheManager targetOf(CacheManager manager) {
		return (AopProxyUtils.getSingletonTarget(manager) instanceof CacheManager target) ? target : manager;
	}

	private static boolean isLocal(Cache cache) {
		Cache target = Decorators.targetOf(cache);
		return ProviderView.isView(target)
				|| !(target instanceof NoOpCache || CacheProviders.isRemote(target.getClass())
						|| CacheProviders.isRemote(target.getNativeCache().getClass()));
	}

	private static boolean isJCache(Cache cache) {
		return Inspection.isA(Decorators.targetOf(cache).getClass(), "org.springframework.cache.jcache.JCacheCache");
	}

	private Optional<String> findObstacle(String name, Cache cache, Candidate manager) {
		return this.caches.isListed(name) ? manager.findObstacle(name, cache, this.caches)
				: CacheProviders.findObstacle(Decorators.targetOf(cache));
	}

	/** Returns the names in annotations whose manager creates local caches on demand. */
	private List<String> declaredNames(Inspection application, Map<String, CacheManager> managers) {
		if (managers.values().stream().noneMatch(CacheCheck::isDynamic)
				|| application.existing(CacheAspectSupport.class).isEmpty()) {
			return List.of();
		}
		return application
			.once(this,
					() -> application.types()
						.flatMap((type) -> this.methods.computeIfAbsent(type, CachingMethod::of).stream())
						.toList())
			.stream()
			.map(CachingMethod::operation)
			.filter((operation) -> operation.getCacheResolver().isEmpty()
					&& isDynamic(managers.get(operation.getCacheManager())))
			.map(CacheOperation::getCacheNames)
			.flatMap(Collection::stream)
			.toList();
	}

	private static boolean isDynamic(@Nullable CacheManager manager) {
		return manager instanceof ConcurrentMapCacheManager || (manager != null
				&& Inspection.isA(manager.getClass(), "org.springframework.cache.caffeine.CaffeineCacheManager"));
	}

	/** Returns the whole new value of the property, in which a comma ends an entry. */
	private String entriesFor(Set<String> unlisted, Inspection application) {
		List<String> open = unlisted.stream().filter((name) -> !application.isAccepted("cache:" + name)).toList();
		return (open.size() > MAX_LISTED) ? "*"
				: Stream.concat(this.caches.names().entries().stream(), open.stream())
					.map((name) -> name.replace(',', '*'))
					.collect(Collectors.joining(","));
	}

}
