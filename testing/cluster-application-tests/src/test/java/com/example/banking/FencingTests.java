package com.example.banking;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

import com.example.contract.Members;
import io.clusterboot.ownership.ClusterLock;
import io.clusterboot.ownership.ClusterLocks;
import io.clusterboot.testsupport.Patience;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabase;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseBuilder;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseType;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.function.ThrowingSupplier;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the recipe for fencing tokens with a holder that freezes, and continues after the
 * next holder has read.
 */
class FencingTests {

	@RegisterExtension
	final Members members = new Members();

	@AutoClose("shutdown")
	private final EmbeddedDatabase database = new EmbeddedDatabaseBuilder().setType(EmbeddedDatabaseType.H2)
		.setName("fencing;LOCK_TIMEOUT=" + Patience.LIMIT.toMillis())
		.build();

	private final JdbcTemplate jdbc = new JdbcTemplate(this.database);

	private final CompletableFuture<Void> frozen = new CompletableFuture<>();

	private final CompletableFuture<Void> nextHasRead = new CompletableFuture<>();

	private ClusterLocks locks;

	@BeforeEach
	void openAccount() {
		this.jdbc.execute("CREATE TABLE account AS SELECT 17 AS id, 100 AS balance, CAST(0 AS BIGINT) AS token");
		this.locks = this.members.start(Object.class, "clusterboot.enabled=false").getBean(ClusterLocks.class);
	}

	@Test
	void aHolderThatFreezesBeforeItsWriteLosesNoUpdate() {
		assertNoWithdrawalIsLost(() -> withdraw(new UnnoticedLoss(this.locks), this::freeze));
	}

	@Test
	void aHolderThatFreezesInItsCommitLosesNoUpdate() {
		assertNoWithdrawalIsLost(
				() -> new TransactionTemplate(new JdbcTransactionManager(this.database)).execute((status) -> {
					boolean paid = withdraw(new UnnoticedLoss(this.locks), () -> {
					});
					freeze();
					return paid;
				}));
	}

	private void assertNoWithdrawalIsLost(ThrowingSupplier<Boolean> freezing) {
		CompletableFuture<Boolean> former = CompletableFuture.supplyAsync(freezing, (task) -> new Thread(task).start());
		assertThat(this.frozen).succeedsWithin(Patience.LIMIT);
		assertThat(withdraw(this.locks, () -> {
			this.nextHasRead.complete(null);
			former.join();
		})).isTrue();
		assertThat(this.jdbc.queryForObject("SELECT balance FROM account", Long.class))
			.isEqualTo(former.join() ? 80 : 90);
	}

	/** Lasts until the next holder has read, or waits for the row. */
	private void freeze() {
		this.frozen.complete(null);
		Members.await(() -> this.nextHasRead.isDone()
				|| !this.jdbc.queryForList("SELECT 1 FROM information_schema.sessions WHERE blocker_id IS NOT NULL")
					.isEmpty());
	}

	private boolean withdraw(ClusterLocks locks, Runnable afterRead) {
		Accounts accounts = new Accounts(locks, new JdbcTemplate(this.database) {

			@Override
			public <T> T queryForObject(String sql, Class<T> type, Object... arguments) {
				T value = super.queryForObject(sql, type, arguments);
				afterRead.run();
				return value;
			}

		});
		return ThrowingSupplier.of(() -> accounts.withdraw(17, 10)).get();
	}

	/** Frees each lock without notifying its holder, as a freeze does. */
	private record UnnoticedLoss(ClusterLocks locks) implements ClusterLocks {

		@Override
		public ClusterLock acquire(String name, Duration timeout) throws InterruptedException {
			ClusterLock lock = this.locks.acquire(name, timeout);
			lock.closeNow();
			return lock;
		}

		@Override
		public ClusterLock tryAcquire(String name, Duration timeout) throws InterruptedException {
			return acquire(name, timeout);
		}

	}

}
