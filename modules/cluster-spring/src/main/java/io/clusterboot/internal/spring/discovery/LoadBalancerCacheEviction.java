package io.clusterboot.internal.spring.discovery;

import java.util.List;

import io.clusterboot.internal.feature.Alarm;
import io.clusterboot.internal.feature.Timer;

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
 * <p>
 * The load balancer looks up and caches in two steps, so a lookup that began before a
 * change can cache the previous instances after it. The cache is therefore cleared again
 * at doubling intervals: such a list stays no longer than its lookup has taken.
 */
public final class LoadBalancerCacheEviction implements SmartInitializingSingleton, AutoCloseable {

	private static final long FIRST_DELAY_MS = 20;

	/** The default time for which the load balancer keeps a list. */
	private static final long CACHE_TIME_MS = 35_000;

	private final Timer timer;

	private final Alarm alarm;

	private volatile long changedAt;

	private final ListableBeanFactory beans;

	private volatile List<CacheManager> managers = List.of();

	public LoadBalancerCacheEviction(ListableBeanFactory beans, Timer timer) {
		this.beans = beans;
		this.timer = timer;
		this.alarm = new Alarm(timer, this::clear);
	}

	/** The event thread must not create beans. */
	@Override
	public void afterSingletonsInstantiated() {
		// Spring Cloud excludes its managers from injection
		this.managers = List.copyOf(this.beans.getBeansOfType(LoadBalancerCacheManager.class).values());
	}

	public void evict() {
		this.changedAt = Timer.now();
		clear();
	}

	private void clear() {
		long now = Timer.now();
		long elapsed = now - this.changedAt;
		if (elapsed < CACHE_TIME_MS && !this.managers.isEmpty()) {
			this.alarm.setFor(now + Math.max(FIRST_DELAY_MS, elapsed));
		}
		for (CacheManager manager : this.managers) {
			Cache cache = manager.getCache(CachingServiceInstanceListSupplier.SERVICE_INSTANCE_CACHE_NAME);
			if (cache != null) {
				cache.clear();
			}
		}
	}

	@Override
	public void close() {
		this.timer.close();
	}

}
