package com.example.shop;

import java.time.Duration;

import io.github.bucket4j.BucketConfiguration;
import io.github.bucket4j.distributed.proxy.ProxyManager;

import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

@RestController
class CouponController {

	private static final int PER_MINUTE = 2;

	private static final BucketConfiguration LIMIT = BucketConfiguration.builder()
		.addLimit((limit) -> limit.capacity(PER_MINUTE).refillIntervally(PER_MINUTE, Duration.ofMinutes(1)))
		.build();

	private final ProxyManager<String> buckets;

	CouponController(ProxyManager<String> buckets) {
		this.buckets = buckets;
	}

	@PostMapping("/coupons/{user}")
	ResponseEntity<String> issue(@PathVariable String user) {
		// A busy bucket keeps its limit, so a changed limit needs other keys
		String key = "coupons:" + PER_MINUTE + "-per-minute:" + user;
		boolean admitted = this.buckets.getProxy(key, () -> LIMIT).tryConsume(1);
		return admitted ? ResponseEntity.ok("A coupon") : ResponseEntity.status(429).body("Too many");
	}

}
