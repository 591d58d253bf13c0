package com.example.shop;

import java.time.Duration;

import io.clusterboot.ownership.ClusterLock;
import io.clusterboot.ownership.ClusterLocks;
import io.clusterboot.ownership.LockNotAcquiredException;

import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

@RestController
class OrderController {

	private final ClusterLocks locks;

	OrderController(ClusterLocks locks) {
		this.locks = locks;
	}

	@PostMapping("/orders/{id}/pay")
	ResponseEntity<String> pay(@PathVariable String id) throws InterruptedException {
		try (ClusterLock lock = this.locks.acquire("order-" + id, Duration.ofSeconds(2))) {
			Thread.sleep(10_000); // your work
			return ResponseEntity.ok("Paid with token " + lock.token());
		}
		catch (LockNotAcquiredException ex) {
			return ResponseEntity.status(503).body(ex.reason() + ": " + ex.getMessage());
		}
	}

}
