package io.clusterboot.internal.spring.cache;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.clusterboot.internal.spring.beans.CachingMethod;
import io.clusterboot.internal.spring.cache.CacheCoverageCheck.Candidate;
import io.clusterboot.internal.spring.report.Inspection;
import io.clusterboot.internal.spring.report.LocalItem;
import io.clusterboot.internal.spring.report.RateLimitCheck;
import io.clusterboot.internal.spring.report.ReplicaCheck;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.interceptor.AbstractCacheResolver;
import org.springframework.cache.interceptor.CacheAspectSupport;
import org.springframework.cache.interceptor.CacheOperation;

/** Finds the caches whose evictions stay on this member. It creates no cache. */
public final class CacheCheck implements ReplicaCheck {

	private static final String CONSEQUENCE = "After a change on one member, the others serve the old value.";

	/** More names than these are probably generated, so the remedy is a pattern. */
	private static final int MAX_LISTED = 50;

	private final Map<Class<?>, List<CachingMethod>> methods = new ConcurrentHashMap<>();

	private final ClusterCaches caches;

	private final Supplier<Set<String>> ofBucket4j;

	/**
	 * Creates the check.
	 * @param ofBucket4j the caches that the configuration names as those of buckets
	 */
	public CacheCheck(ClusterCaches caches, Supplier<Set<String>> ofBucket4j) {
		this.caches = caches;
		this.ofBucket4j = ofBucket4j;
	}

	/** Evictions also reach the members of other applications. */
	@Override
	public List<String> idsSharedWithOtherApplications() {
		return this.caches.hasNames() ? List.of("cache:", "region:") : List.of();
	}

	@Override
	public List<LocalItem> find(Inspection application) {
		Map<String, CacheManager> managers = application.existing(CacheManager.class);
		List<CacheManager> proxyable = managers.values()
			.stream()
			.filter((manager) -> !CacheProviders.isRemote(manager.getClass())
					&& CacheManagerPostProcessor.findObstacle(manager.getClass()).isEmpty())
			.toList();
		application.existing(CacheAspectSupport.class).values().forEach((aspect) -> {
			if (aspect.getCacheResolver() instanceof AbstractCacheResolver resolver) {
				// The empty name is that of the annotations without a manager
				managers.put("", resolver.getCacheManager());
			}
		});
		Set<String> ofHibernate = new HashSet<>();
		application.existing(RegionSource.class).values().forEach((source) -> ofHibernate.addAll(source.cacheNames()));
		Set<String> unlisted = new TreeSet<>();
		Map<String, LocalItem> uncoverable = new HashMap<>();
		managers.forEach((bean, manager) -> cachesOf(bean, manager, application).forEach((name, cache) -> {
			if (!CacheProviders.isLocal(cache) || (ofHibernate.contains(name) && isJCache(cache))) {
				return;
			}
			if (holdsBuckets(name, this.caches.isListed(name) ? targetOf(manager).getCache(name) : cache,
					application)) {
				uncoverable.put(name, RateLimitCheck.ofCache("cache:" + name, this.caches.isListed(name)));
				return;
			}
			findObstacle(name, cache, Candidate.of(bean, manager), proxyable)
				.ifPresentOrElse((obstacle) -> uncoverable.putIfAbsent(name,
						new LocalItem("cache:" + name, CONSEQUENCE, "It cannot be covered, because it " + obstacle)),
						() -> unlisted.add(name));
		}));
		unlisted.removeIf((name) -> this.caches.isListed(name) || uncoverable.containsKey(name));
		String remedy = "Set `" + ClusterCaches.PROPERTY + "=" + entriesFor(unlisted, application) + "`"
				+ (application.existing(CacheAspectSupport.class).isEmpty() ? ", and add `@EnableCaching`" : "");
		List<LocalItem> items = new ArrayList<>();
		unlisted.forEach((name) -> items.add(new LocalItem("cache:" + name, CONSEQUENCE, remedy)));
		items.addAll(uncoverable.values());
		return items;
	}

	/**
	 * Returns the caches of a manager, and those that annotations will make it create.
	 */
	private Map<String, Cache> cachesOf(String bean, CacheManager manager, Inspection application) {
		Map<String, Cache> found = new HashMap<>();
		if (CacheProviders.isRemote(manager.getClass())) {
			return found;
		}
		for (String name : List.copyOf(manager.getCacheNames())) {
			Cache cache = targetOf(manager).getCache(name);
			if (cache != null) {
				// The proxy refuses a listed cache with an obstacle
				boolean covered = this.caches.isListed(name)
						&& CacheProviders.findObstacle(Decorators.targetOf(cache)).isEmpty();
				found.put(name, covered ? Objects.requireNonNullElse(manager.getCache(name), cache) : cache);
			}
		}
		for (CachingMethod method : methodsOf(application)) {
			CacheOperation operation = method.operation();
			if (operation.getCacheResolver().isEmpty() && operation.getCacheManager().equals(bean)) {
				operation.getCacheNames()
					.stream()
					.filter(Predicate.not(this.caches::isListed))
					.forEach((name) -> found.computeIfAbsent(name,
							(key) -> CacheProviders.preview(targetOf(manager), name)));
			}
		}
		return found;
	}

	private List<CachingMethod> methodsOf(Inspection application) {
		return application.existing(CacheAspectSupport.class).isEmpty() ? List.of()
				: application.once(this,
						() -> application.types()
							.flatMap((type) -> this.methods.computeIfAbsent(type, CachingMethod::of).stream())
							.toList());
	}

	private boolean holdsBuckets(String name, @Nullable Cache cache, Inspection application) {
		Set<String> declared = application
			.once(RateLimitCheck.class,
					() -> Stream
						.concat(this.ofBucket4j.get().stream(),
								methodsOf(application).stream()
									.filter((method) -> RateLimitCheck.isLocalBucket(method.method().getReturnType(),
											application))
									.flatMap((method) -> method.operation().getCacheNames().stream()))
						.collect(Collectors.toSet()));
		return declared.contains(name) || Optional.ofNullable(cache)
			.map(Decorators::targetOf)
			.flatMap(CacheProviders::anyValueOf)
			.filter((value) -> RateLimitCheck.isLocalBucket(value.getClass(), application))
			.isPresent();
	}

	/** The proxy would take the question for a use of the cache. */
	private static CacheManager targetOf(CacheManager manager) {
		return (AopProxyUtils.getSingletonTarget(manager) instanceof CacheManager target) ? target : manager;
	}

	private static boolean isJCache(Cache cache) {
		return Inspection.isA(Decorators.targetOf(cache).getClass(), "org.springframework.cache.jcache.JCacheCache");
	}

	/** Also foresees what would fail the start once the cache is listed. */
	private Optional<String> findObstacle(String name, Cache cache, Candidate manager, List<CacheManager> proxyable) {
		if (this.caches.isListed(name)) {
			return manager.findObstacle(name, cache, this.caches);
		}
		Cache target = Decorators.targetOf(cache);
		// A manager without a proxy may pass on the caches of one that has it
		boolean reached = proxyable.contains(manager.bean()) || proxyable.stream()
			.filter((other) -> other.getCacheNames().contains(name))
			.flatMap((other) -> Stream.ofNullable(targetOf(other).getCache(name)))
			.anyMatch((same) -> Decorators.targetOf(same) == target);
		return CacheProviders.findObstacle(target)
			.or(() -> reached ? Optional.empty() : Optional.of(CacheCoverageCheck.whyNoProxy(manager)));
	}

	/** Returns the whole new value of the property. */
	private String entriesFor(Set<String> unlisted, Inspection application) {
		List<String> open = unlisted.stream().filter((name) -> !application.isAccepted("cache:" + name)).toList();
		return (open.size() > MAX_LISTED) ? "*"
				: Stream.concat(this.caches.names().entries().stream(), open.stream())
					.map(LocalItem::toEntry)
					.collect(Collectors.joining(","));
	}

}
