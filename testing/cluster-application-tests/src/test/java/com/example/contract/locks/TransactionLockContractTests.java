package com.example.contract.locks;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.Lock;
import java.util.stream.IntStream;

import com.example.contract.Members;
import io.clusterboot.ownership.ClusterLock;
import io.clusterboot.ownership.ClusterLocks;
import io.clusterboot.spring.autoconfigure.integration.ClusterIntegrationAutoConfiguration;
import io.clusterboot.testsupport.Patience;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.integration.support.locks.LockRegistry;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.function.ThrowingSupplier;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** A transaction that writes keeps its closed locks, and one that only reads does not. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class TransactionLockContractTests {

	@AutoClose
	private final Members members = new Members();

	private final ConfigurableApplicationContext member = this.members.start(Integration.class);

	private final ClusterLocks locks = this.member.getBean(ClusterLocks.class);

	@AfterEach
	void theLockIsFreeAfterTheTransaction() {
		assertThat(isFree("a", Patience.LIMIT)).isTrue();
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void keepsAClosedLockUntilTheCommitOrRollback(boolean rollback) {
		transaction().executeWithoutResult((status) -> {
			assertThat(use("a")).isEqualTo(use("a"));
			assertThat(isFree("a", Duration.ZERO)).isFalse();
			if (rollback) {
				status.setRollbackOnly();
			}
		});
	}

	@Test
	@SuppressWarnings("LockNotBeforeTry") // nothing runs in between
	void keepsALockOfTheRegistryWhichCannotBeUnlockedTwice() {
		LockRegistry<?> registry = this.member.getBean(LockRegistry.class);
		transaction().executeWithoutResult((status) -> {
			Lock lock = registry.obtain("a");
			lock.lock();
			lock.unlock();
			assertThatExceptionOfType(IllegalMonitorStateException.class).isThrownBy(registry.obtain("a")::unlock);
			assertThat(isFree("a", Duration.ZERO)).isFalse();
		});
	}

	@Test
	void readOnlyTransactionKeepsNoLock() {
		TransactionTemplate readOnly = transaction();
		readOnly.setReadOnly(true);
		readOnly.executeWithoutResult((status) -> {
			use("a");
			assertThat(isFree("a", Patience.LIMIT)).isTrue();
		});
	}

	@Test
	@Tag("slow")
	void aBatchBeyondTheLimitOfItsMemberKeepsAllItsLocksAndLeavesRoomForOthers() {
		transaction().executeWithoutResult((status) -> {
			IntStream.range(0, 30_000).forEach((customer) -> use("customer-" + customer));
			use("a");
			assertThat(isFree("customer-0", Duration.ZERO)).isFalse();
			assertThat(isFree("a", Duration.ZERO)).isFalse();
			assertThat(isFree("checkout", Patience.LIMIT)).isTrue();
		});
	}

	/** Acquires and closes a lock, and returns its token. */
	private long use(String name) {
		try (ClusterLock lock = ThrowingSupplier.of(() -> this.locks.acquire(name, Patience.LIMIT)).get()) {
			return lock.token();
		}
	}

	private boolean isFree(String name, Duration timeout) {
		return CompletableFuture.supplyAsync(ThrowingSupplier.of(() -> {
			try (ClusterLock lock = this.locks.tryAcquire(name, timeout)) {
				return lock != null;
			}
		}), (task) -> new Thread(task).start()).join();
	}

	private static TransactionTemplate transaction() {
		return new TransactionTemplate(new JdbcTransactionManager(new DriverManagerDataSource("jdbc:h2:mem:")));
	}

	@ImportAutoConfiguration(ClusterIntegrationAutoConfiguration.class)
	static class Integration {

	}

}
