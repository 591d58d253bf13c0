package io.clusterboot.internal.spring.cache;

import java.lang.reflect.Method;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.spring.beans.CachingMethod;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.cache.Cache;
import org.springframework.cache.interceptor.CacheEvictOperation;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.ClassUtils;

/**
 * Warns at the start of what only {@code clusterboot.cache.max-age} bounds.
 * {@link NativeWatch} and {@link UnlistedOnMembers} warn of what shows later.
 */
record LongBoundWarnings(ConfigurableListableBeanFactory beans, ClusterCaches caches) {

	private static final String ROUTING = "org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource";

	void report(List<CachingMethod> methods) {
		reportCacheBeans();
		for (CachingMethod caching : methods) {
			if (caching.operation() instanceof CacheEvictOperation eviction && eviction.isBeforeInvocation()
					&& eviction.getCacheNames().stream().anyMatch(this.caches::isListed)
					&& !isTransactional(caching.method())) {
				reportLateChange(
						"the method " + ClassUtils.getQualifiedMethodName(caching.method()) + " evicts before it runs",
						"If it can take that long, remove beforeInvocation, "
								+ "or raise clusterboot.cache.max-staleness");
			}
		}
		ClassLoader loader = this.beans.getBeanClassLoader();
		if (ClassUtils.isPresent(ROUTING, loader)) {
			for (String bean : this.beans.getBeanNamesForType(ClassUtils.resolveClassName(ROUTING, loader), false,
					false)) {
				reportLateChange("the bean '" + bean + "' may route a load to a replica of the database",
						"If a replica can lag that long, load cached values from the primary, "
								+ "or raise clusterboot.cache.max-staleness");
			}
		}
	}

	private static boolean isTransactional(Method method) {
		return Stream
			.of("org.springframework.transaction.annotation.Transactional", "jakarta.transaction.Transactional")
			.anyMatch((name) -> Stream.of(method, method.getDeclaringClass())
				.anyMatch((element) -> AnnotatedElementUtils.isAnnotated(element, name)));
	}

	private void reportLateChange(String cause, String remedy) {
		Loggers.MESSAGING.warn(
				"A change may become visible long after its eviction: {}. After more than {} ms, the old value "
						+ "stays for up to {}. {}.",
				cause, this.caches.maxStaleness().toMillis(), ClusterCaches.MAX_AGE_PROPERTY, remedy);
	}

	/** It is no failure, as an application may leave such a bean to its manager. */
	private void reportCacheBeans() {
		for (String bean : this.beans.getBeanNamesForType(Cache.class, false, false)) {
			if (this.beans.getSingleton(bean) instanceof Cache cache && this.caches.isListed(cache.getName())
					&& Objects.requireNonNull(this.caches.find(cache.getName()))
						.local()
						.findTarget(Decorators.targetOf(cache)) != null) {
				Loggers.MESSAGING.warn(
						"Changes through a Cache bean stay on this member: bean '{}' of cache '{}'. "
								+ "Create the cache in the method of its manager, and use CacheManager.getCache.",
						bean, cache.getName());
			}
		}
	}

}
