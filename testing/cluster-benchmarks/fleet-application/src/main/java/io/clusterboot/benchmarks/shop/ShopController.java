package io.clusterboot.benchmarks.shop;

import java.time.Duration;
import java.util.Objects;

import io.clusterboot.ClusterException;
import io.clusterboot.ownership.ClusterLock;
import io.clusterboot.ownership.ClusterLocks;
import io.clusterboot.spring.ClusterEntities;
import io.clusterboot.spring.ClusterEntity;

import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.http.ResponseEntity;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * Requests that use the cluster, and requests that use only the database.
 */
@RestController
class ShopController {

	private static final String UPDATE = "UPDATE account SET balance = balance + 1 WHERE id = ?";

	private static final String QUERY = "SELECT balance FROM account WHERE id = ?";

	private final JdbcTemplate jdbc;

	private final ClusterLocks locks;

	private final ClusterEntities entities;

	ShopController(JdbcTemplate jdbc, ClusterLocks locks, ClusterEntities entities) {
		this.jdbc = jdbc;
		this.locks = locks;
		this.entities = entities;
	}

	@PostMapping("/update/{id}")
	int update(@PathVariable int id) {
		return this.jdbc.update(UPDATE, id);
	}

	@PostMapping("/advisory/{id}")
	@Transactional
	int withAdvisoryLock(@PathVariable int id) {
		this.jdbc.execute("SET LOCAL lock_timeout = '5s'; SELECT pg_advisory_xact_lock(" + id + ")");
		return balance(this.jdbc, id);
	}

	@PostMapping("/lock/{id}")
	int withLock(@PathVariable int id) throws InterruptedException {
		try (ClusterLock ignored = this.locks.acquire("account-" + id, Duration.ofSeconds(5))) {
			return balance(this.jdbc, id);
		}
	}

	@PostMapping("/entity/{id}")
	int deposit(@PathVariable int id) {
		return this.entities.get(Account.class, Integer.toString(id)).deposit(id);
	}

	@PostMapping("/cached/{id}")
	@Cacheable("prices")
	int price(@PathVariable int id) {
		return balance(this.jdbc, id);
	}

	@PostMapping("/evict/{id}")
	@CacheEvict("prices")
	int changePrice(@PathVariable int id) {
		return this.jdbc.update(UPDATE, id);
	}

	@ExceptionHandler
	ResponseEntity<String> explain(ClusterException failure) {
		return ResponseEntity.internalServerError().body(failure.toString());
	}

	private static int balance(JdbcTemplate jdbc, int id) {
		return Objects.requireNonNull(jdbc.queryForObject(QUERY, Integer.class, id));
	}

	interface Account {

		int deposit(int id);

	}

	@ClusterEntity(Account.class)
	static class StoredAccount implements Account {

		private final JdbcTemplate jdbc;

		StoredAccount(JdbcTemplate jdbc) {
			this.jdbc = jdbc;
		}

		@Override
		public int deposit(int id) {
			this.jdbc.update(UPDATE, id);
			return balance(this.jdbc, id);
		}

	}

}
