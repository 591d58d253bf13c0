package com.example.shop;

import java.time.Duration;

import io.github.bucket4j.BucketConfiguration;
import io.github.bucket4j.TokensInheritanceStrategy;
import io.github.bucket4j.distributed.proxy.ProxyManager;

import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

@RestController
class CouponController {

	private static final BucketConfiguration LIMIT = BucketConfiguration.builder()
		.addLimit((limit) -> limit.capacity(2).refillIntervally(2, Duration.ofMinutes(1)))
		.build();

	/** Raise it with each change of the limit, or a busy user keeps the old one. */
	private static final long LIMIT_VERSION = 1;

	private final ProxyManager<String> buckets;

	CouponController(ProxyManager<String> buckets) {
		this.buckets = buckets;
	}

	@PostMapping("/coupons/{user}")
	ResponseEntity<String> issue(@PathVariable String user) {
		boolean admitted = this.buckets.builder()
			.withImplicitConfigurationReplacement(LIMIT_VERSION, TokensInheritanceStrategy.PROPORTIONALLY)
			.build("coupons:" + user, () -> LIMIT)
			.tryConsume(1);
		return admitted ? ResponseEntity.ok("A coupon") : ResponseEntity.status(429).body("Too many");
	}

}
