package com.example.shop;

import java.time.Duration;

import io.clusterboot.spring.ClusterListener;
import io.github.bucket4j.BucketConfiguration;
import io.github.bucket4j.distributed.proxy.ProxyManager;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.stereotype.Component;

@Component
class RateLimits implements Feature {

	private static final BucketConfiguration ONCE = BucketConfiguration.builder()
		.addLimit((limit) -> limit.capacity(1).refillGreedy(1, Duration.ofHours(1)))
		.build();

	private final ProxyManager<String> buckets;

	RateLimits(ProxyManager<String> buckets) {
		this.buckets = buckets;
	}

	@ClusterListener("limits")
	boolean admits(String key) {
		return this.buckets.getProxy(key, () -> ONCE).tryConsume(1);
	}

	/** A member that has just started can seem silent, so this tries further keys. */
	@Override
	public String use(BeanFactory beans) throws Exception {
		Feature.await(() -> {
			String key = "user" + System.nanoTime();
			return admits(key) && !Feature.askPricing(beans, "limits", key, Boolean.class);
		});
		return "the rate limit is shared";
	}

}
