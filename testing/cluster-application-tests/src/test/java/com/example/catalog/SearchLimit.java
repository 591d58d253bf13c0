package com.example.catalog;

import java.time.Duration;

import io.github.bucket4j.BucketConfiguration;
import io.github.bucket4j.distributed.proxy.ProxyManager;

import org.springframework.stereotype.Service;

@Service
class SearchLimit {

	private static final int PER_HOUR = 3;

	private static final BucketConfiguration LIMIT = BucketConfiguration.builder()
		.addLimit((limit) -> limit.capacity(PER_HOUR).refillIntervally(PER_HOUR, Duration.ofHours(1)))
		.build();

	private final ProxyManager<String> buckets;

	SearchLimit(ProxyManager<String> buckets) {
		this.buckets = buckets;
	}

	boolean allows(String user) {
		String key = "search:" + PER_HOUR + "-per-hour:" + user;
		return this.buckets.getProxy(key, () -> LIMIT).tryConsume(1);
	}

}
