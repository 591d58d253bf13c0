package com.example.contract.locks;

import java.util.ArrayList;
import java.util.ConcurrentModificationException;
import java.util.List;

import com.example.contract.Members;
import io.clusterboot.Cluster;
import io.clusterboot.ownership.ClusterLock;
import io.clusterboot.ownership.ClusterLocks;
import io.clusterboot.testsupport.Patience;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabase;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseBuilder;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseType;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.function.ThrowingSupplier;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** Which transactions commit after their thread has lost a lock that is still open. */
@Tag("slow")
class LostLockContractTests {

	@RegisterExtension
	final Members members = new Members();

	@AutoClose("shutdown")
	private final EmbeddedDatabase database = new EmbeddedDatabaseBuilder().setType(EmbeddedDatabaseType.H2)
		.generateUniqueName(true)
		.build();

	private final JdbcTemplate jdbc = new JdbcTemplate(this.database);

	private ConfigurableApplicationContext member;

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void theRunningTransactionRollsBackAndALaterOneRecordsThat(boolean lazy) {
		start("spring.main.lazy-initialization=" + lazy);
		try (ClusterLock lock = acquire()) {
			TransactionTemplate transaction = transaction();
			assertThatExceptionOfType(ConcurrentModificationException.class)
				.isThrownBy(() -> transaction.executeWithoutResult((status) -> sellAndLoseLocks()))
				.withMessageContaining("Lock '" + lock.name() + "' was lost before the commit");
			transaction.executeWithoutResult((status) -> this.jdbc.update("insert into journal values ('failed')"));
		}
		assertThat(journal()).containsExactly("failed");
	}

	@Test
	void aLockThatOutlivesItsTransactionRollsItBack() {
		start();
		List<ClusterLock> open = new ArrayList<>();
		assertThatExceptionOfType(ConcurrentModificationException.class)
			.isThrownBy(() -> transaction().executeWithoutResult((status) -> {
				open.add(acquire());
				sellAndLoseLocks();
			}));
		open.forEach(ClusterLock::close);
		assertThat(journal()).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(strings = { "closeNow", "readOnly" })
	void aTransactionThatTheLockDoesNotGuardCommits(String way) {
		start();
		try (ClusterLock lock = acquire()) {
			TransactionTemplate transaction = transaction();
			transaction.setReadOnly(way.equals("readOnly"));
			transaction.executeWithoutResult((status) -> {
				sellAndLoseLocks();
				if (way.equals("closeNow")) {
					lock.closeNow();
				}
			});
		}
		assertThat(journal()).containsExactly("sold");
	}

	@Test
	void aHolderThatHasFoundItsLockInDoubtRecordsItsProgress() {
		this.members.start(Object.class);
		start();
		try (ClusterLock lock = acquire()) {
			this.member.getBean(Cluster.class).leave().join();
			Members.await(() -> !lock.isHeld());
			transaction().executeWithoutResult((status) -> this.jdbc.update("insert into journal values ('paused')"));
		}
		assertThat(journal()).containsExactly("paused");
	}

	@Test
	void aCommitTakesNoLongerWithManyOpenLocks() throws InterruptedException {
		start("clusterboot.enabled=false");
		ClusterLocks locks = this.member.getBean(ClusterLocks.class);
		List<ClusterLock> open = new ArrayList<>(List.of(acquire()));
		try {
			long withOne = fastestCommitNanos();
			while (open.size() < 30_000) {
				open.add(locks.acquire("item-" + open.size(), Patience.LIMIT));
			}
			assertThat(fastestCommitNanos()).isLessThan(5 * withOne);
		}
		finally {
			open.forEach(ClusterLock::close);
		}
	}

	private long fastestCommitNanos() {
		TransactionTemplate transaction = transaction();
		long fastest = Long.MAX_VALUE;
		for (int i = 0; i < 100; i++) {
			long start = System.nanoTime();
			transaction.execute((status) -> status);
			fastest = Math.min(fastest, System.nanoTime() - start);
		}
		return fastest;
	}

	private void start() {
		start("clusterboot.enabled=true");
	}

	private void start(String property) {
		this.jdbc.execute("create table journal(entry varchar)");
		this.member = this.members.start(
				(beans) -> beans.registerBean(JdbcTransactionManager.class,
						() -> new JdbcTransactionManager(this.database)),
				"clusterboot.leave-timeout=10ms", "clusterboot.shutdown-work-timeout=10ms", property);
	}

	private ClusterLock acquire() {
		return ThrowingSupplier.of(() -> this.member.getBean(ClusterLocks.class).acquire("stock", Patience.LIMIT))
			.get();
	}

	private TransactionTemplate transaction() {
		return new TransactionTemplate(this.member.getBean(JdbcTransactionManager.class));
	}

	private void sellAndLoseLocks() {
		this.jdbc.update("insert into journal values ('sold')");
		this.member.close();
	}

	private List<String> journal() {
		return this.jdbc.queryForList("select entry from journal", String.class);
	}

}
