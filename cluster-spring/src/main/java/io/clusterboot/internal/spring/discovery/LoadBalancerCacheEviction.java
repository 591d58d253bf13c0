package io.clusterboot.internal.spring.discovery;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.cache.Cache;
import org.springframework.cloud.client.discovery.event.HeartbeatEvent;
import org.springframework.cloud.loadbalancer.cache.LoadBalancerCacheManager;
import org.springframework.cloud.loadbalancer.core.CachingServiceInstanceListSupplier;
import org.springframework.context.event.EventListener;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;

/**
 * Clears the instance cache of Spring Cloud LoadBalancer when the instances of a service
 * change. Otherwise the load balancer would use the previous instances for up to 35
 * seconds. Runs before other listeners, so that their calls already use the new
 * instances.
 */
public record LoadBalancerCacheEviction(ListableBeanFactory beans) {

	@EventListener
	@Order(Ordered.HIGHEST_PRECEDENCE)
	void onHeartbeat(HeartbeatEvent event) {
		if (event.getSource() instanceof DiscoveryHeartbeatPublisher) {
			// Spring Cloud excludes its managers from injection
			this.beans.getBeansOfType(LoadBalancerCacheManager.class).values().forEach((manager) -> {
				Cache cache = manager.getCache(CachingServiceInstanceListSupplier.SERVICE_INSTANCE_CACHE_NAME);
				if (cache != null) {
					cache.clear();
				}
			});
		}
	}

}
