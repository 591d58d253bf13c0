package io.clusterboot.internal.spring.cache;

import java.lang.reflect.Method;
import java.util.List;
import java.util.stream.Stream;

import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.spring.beans.CachingMethod;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.cache.interceptor.CacheEvictOperation;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.ClassUtils;

/**
 * Warns at the start of changes that may become visible after the last repetition of
 * their eviction. One replica without a cluster has the same race.
 */
record LongBoundWarnings(ConfigurableListableBeanFactory beans, ClusterCaches caches) {

	private static final String ROUTING = "org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource";

	void report(List<CachingMethod> methods) {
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

}
