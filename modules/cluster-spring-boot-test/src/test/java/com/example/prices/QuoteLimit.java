package com.example.prices;

import java.time.Duration;

import io.github.bucket4j.BucketConfiguration;
import io.github.bucket4j.distributed.proxy.ProxyManager;

import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.stereotype.Component;

@ConditionalOnBooleanProperty("clusterboot.bucket4j.enabled")
@Component
class QuoteLimit {

	private static final BucketConfiguration LIMIT = BucketConfiguration.builder()
		.addLimit((limit) -> limit.capacity(100).refillGreedy(100, Duration.ofHours(1)))
		.build();

	private final ProxyManager<String> buckets;

	QuoteLimit(ProxyManager<String> buckets) {
		this.buckets = buckets;
	}

	boolean admits(String user) {
		return this.buckets.getProxy("quotes:" + user, () -> LIMIT).tryConsume(1);
	}

}
