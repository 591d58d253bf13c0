package io.clusterboot.system;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

import io.clusterboot.ownership.ClusterLock;
import io.clusterboot.ownership.ClusterLocks;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.function.ThrowingConsumer;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The part of a {@link Replica} that counts sales under a lock, which it takes and closes
 * inside the transaction. A holder that reads before the former one has committed loses a
 * sale. A holder may freeze just before its commit, so {@link Bank} sets a timeout for
 * idle transactions. Unlike the recipe of the manual, it stores no token before it reads,
 * because that row lock would hide a lock that is free too early.
 */
@Configuration(proxyBeanMethods = false)
@ConditionalOnProperty(Sales.ENABLED)
class Sales {

	static final String ENABLED = "sales.enabled";

	private static final Logger logger = LoggerFactory.getLogger(Sales.class);

	private static final Duration UNTIL_COMMIT = Duration.ofMillis(200);

	private final ClusterLocks locks;

	private final JdbcTemplate jdbc;

	private final TransactionTemplate transaction;

	private volatile boolean closing;

	Sales(ClusterLocks locks, JdbcTemplate jdbc, PlatformTransactionManager transactions) {
		this.locks = locks;
		this.jdbc = jdbc;
		this.transaction = new TransactionTemplate(transactions);
	}

	static void prepare(Database database, List<ClusterProcess> nodes) {
		database.execute("CREATE TABLE sales AS SELECT 0 AS counted, 0 AS committed, 0::bigint AS token");
		nodes.forEach((node) -> node.with("--" + ENABLED));
	}

	/** Waits for a further sale, and returns how many there are. Fails if one is lost. */
	static String check(Database database) {
		String committed = "SELECT committed FROM sales";
		List<String> before = database.query(committed);
		Fleet.until(() -> !database.query(committed).equals(before), Deployment.TIMEOUT, () -> "a sale is committed");
		assertThat(database.query("SELECT committed - counted FROM sales")).as("lost sales").containsExactly("0");
		return before.get(0);
	}

	@EventListener(ApplicationReadyEvent.class)
	void start() {
		Workload.startThread("sales", () -> {
			while (!this.closing) {
				try {
					this.transaction.executeWithoutResult(ThrowingConsumer.of((status) -> sell()));
				}
				catch (RuntimeException ex) {
					logger.info("A sale has failed: {}, interrupted: {}", ex.toString(), Thread.interrupted());
					LockSupport.parkNanos(UNTIL_COMMIT.toNanos());
				}
			}
		});
	}

	@EventListener(ContextClosedEvent.class)
	void close() {
		this.closing = true;
	}

	private void sell() throws InterruptedException {
		try (ClusterLock lock = this.locks.acquire("sales", Duration.ofSeconds(3))) {
			int counted = this.jdbc.queryForObject("SELECT counted FROM sales", Integer.class);
			this.jdbc.update("UPDATE sales SET counted = ?, committed = committed + 1, token = ? WHERE token <= ?",
					counted + 1, lock.token(), lock.token());
		}
		LockSupport.parkNanos(UNTIL_COMMIT.toNanos());
	}

}
