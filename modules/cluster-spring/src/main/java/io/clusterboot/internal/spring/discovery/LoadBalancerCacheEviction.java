package io.clusterboot.internal.spring.discovery;

import java.util.List;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cloud.loadbalancer.cache.LoadBalancerCacheManager;
import org.springframework.cloud.loadbalancer.core.CachingServiceInstanceListSupplier;

/**
 * Clears the instance cache of Spring Cloud LoadBalancer when the instances of a service
 * change. Otherwise the load balancer would use the previous instances for up to 35
 * seconds. Runs before any listeners, so that their calls already use the new instances.
 */
public final class LoadBalancerCacheEviction implements SmartInitializingSingleton {

	private final ListableBeanFactory beans;

	private volatile List<CacheManager> managers = List.of();

	public LoadBalancerCacheEviction(ListableBeanFactory beans) {
		this.beans = beans;
	}

	/** The event thread must not create beans. */
	@Override
	public void afterSingletonsInstantiated() {
		// Spring Cloud excludes its managers from injection
		this.managers = List.copyOf(this.beans.getBeansOfType(LoadBalancerCacheManager.class).values());
	}

	public void evict() {
		for (CacheManager manager : this.managers) {
			Cache cache = manager.getCache(CachingServiceInstanceListSupplier.SERVICE_INSTANCE_CACHE_NAME);
			if (cache != null) {
				cache.clear();
			}
		}
	}

}
