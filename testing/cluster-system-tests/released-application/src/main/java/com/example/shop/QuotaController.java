package com.example.shop;

import java.time.Duration;

import io.github.bucket4j.Bucket;
import io.github.bucket4j.BucketConfiguration;
import io.github.bucket4j.distributed.proxy.ProxyManager;

import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/** Gives each customer three tokens a day. Both methods return how many are left. */
@RestController
class QuotaController {

	private static final BucketConfiguration QUOTA = BucketConfiguration.builder()
		.addLimit((limit) -> limit.capacity(3).refillIntervally(3, Duration.ofDays(1)))
		.build();

	private final ProxyManager<String> buckets;

	QuotaController(ProxyManager<String> buckets) {
		this.buckets = buckets;
	}

	@PostMapping("/quotas/{customer}")
	long consume(@PathVariable String customer) {
		return bucketOf(customer).tryConsumeAndReturnRemaining(1).getRemainingTokens();
	}

	@GetMapping("/quotas/{customer}")
	long read(@PathVariable String customer) {
		return bucketOf(customer).getAvailableTokens();
	}

	private Bucket bucketOf(String customer) {
		return this.buckets.getProxy(customer, () -> QUOTA);
	}

}
