package io.clusterboot.sample.tour;

import java.time.Duration;
import java.time.Instant;

import io.clusterboot.ClusterException;
import io.clusterboot.ownership.ClusterLock;
import io.clusterboot.ownership.ClusterLocks;
import io.clusterboot.spring.ClusterEntities;
import io.github.bucket4j.BucketConfiguration;
import io.github.bucket4j.distributed.proxy.ProxyManager;

import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.annotation.Profile;
import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Answers the buttons of the page. */
@Profile("tour")
@EnableCaching
@RestController
class TourController {

	private static final BucketConfiguration LIMIT = BucketConfiguration.builder()
		.addLimit((limit) -> limit.capacity(5).refillIntervally(5, Duration.ofMinutes(1)))
		.build();

	private final ClusterLocks locks;

	private final ClusterEntities entities;

	private final ProxyManager<String> buckets;

	TourController(ClusterLocks locks, ClusterEntities entities, ProxyManager<String> buckets) {
		this.locks = locks;
		this.entities = entities;
		this.buckets = buckets;
	}

	@PostMapping("/tour/lock")
	String lock() throws InterruptedException {
		try (ClusterLock lock = this.locks.tryAcquire("tour", Duration.ZERO)) {
			if (lock == null) {
				return "did not get the lock";
			}
			Thread.sleep(2000);
			return "held the lock with token " + lock.token();
		}
	}

	@GetMapping("/tour/cache")
	@Cacheable("times")
	public Instant load() {
		return Instant.now();
	}

	@DeleteMapping("/tour/cache")
	@CacheEvict("times")
	public String evict() {
		return "evicted the value";
	}

	@PostMapping("/tour/counter")
	String count(@RequestParam String name) {
		return this.entities.get(Counter.class, name).increment();
	}

	@PostMapping("/tour/limit")
	ResponseEntity<String> limit() {
		boolean admitted = this.buckets.getProxy("tour", () -> LIMIT).tryConsume(1);
		return admitted ? ResponseEntity.ok("admitted the request")
				: ResponseEntity.status(429).body("refused the request");
	}

	/** Tells the page why a lock or an entity is not available, as without a leader. */
	@ExceptionHandler
	ProblemDetail onFailure(ClusterException ex) {
		return ProblemDetail.forStatusAndDetail(HttpStatus.SERVICE_UNAVAILABLE, ex.getMessage());
	}

}
