package io.clusterboot.spring.autoconfigure.ownership;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.ConcurrentModificationException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.locks.Lock;
import java.util.stream.Stream;

import com.zaxxer.hikari.HikariDataSource;
import com.example.locks.LazyLocks;
import io.clusterboot.internal.health.WatchdogSettings;
import io.clusterboot.internal.assembly.OwnershipServices;
import io.clusterboot.internal.logging.Notices;
import io.clusterboot.internal.ownership.DefaultClusterLocks;
import io.clusterboot.internal.ownership.HeldLock;
import io.clusterboot.internal.ownership.LockName;
import io.clusterboot.internal.spring.integration.ClusterLockRegistry;
import io.clusterboot.internal.spring.ownership.TransactionLocks;
import io.clusterboot.internal.spring.shedlock.ClusterLockProvider;
import io.clusterboot.internal.spring.transactions.Transaction;
import io.clusterboot.ownership.ClusterLock;
import io.clusterboot.spring.autoconfigure.ClusterAutoConfiguration;
import io.clusterboot.spring.autoconfigure.messaging.ClusterMessagingAutoConfiguration;
import io.clusterboot.testsupport.Patience;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.core.SimpleLock;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Hooks;
import reactor.core.publisher.Mono;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.dao.CannotAcquireLockException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabase;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseBuilder;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseType;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.reactive.AbstractReactiveTransactionManager;
import org.springframework.transaction.reactive.GenericReactiveTransaction;
import org.springframework.transaction.reactive.TransactionalOperator;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionSynchronizationUtils;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.function.ThrowingConsumer;
import org.springframework.util.function.ThrowingSupplier;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

/** Tests for {@link TransactionLocks}, with a node and a database. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ExtendWith(OutputCaptureExtension.class)
class TransactionLocksTests {

	private static final Duration LONG = Duration.ofSeconds(15);

	private final EmbeddedDatabase database = new EmbeddedDatabaseBuilder().setType(EmbeddedDatabaseType.H2)
		.generateUniqueName(true)
		.build();

	private final JdbcTemplate jdbc = new JdbcTemplate(this.database);

	private final ConfigurableApplicationContext member = start("clusterboot.locks.deadlock-timeout=100ms");

	private final DefaultClusterLocks locks = this.member.getBean(DefaultClusterLocks.class);

	private final ClusterLockRegistry registry = new ClusterLockRegistry(this.locks);

	@AfterEach
	void noLockRemains() {
		assertThat(this.locks.held()).isZero();
		assertThat(List.of("a", "b", "shedlock:job")).allMatch((name) -> isFree(this.locks, name, Patience.LIMIT));
	}

	@AfterAll
	void stop() {
		this.member.close();
		this.database.shutdown();
	}

	@ParameterizedTest
	@CsvSource({ "REQUIRED,false", "SUPPORTS,false", "NESTED,false", "REQUIRES_NEW,true", "NOT_SUPPORTED,true" })
	void anInnerScopeReleasesOnlyItsOwnLocks(Propagation propagation, boolean free) {
		inTransaction((outer) -> {
			use("a");
			inScope(propagation, (inner) -> List.of("a", "b").forEach(this::use));
			assertThat(isFree("a")).isFalse();
			assertThat(isFree("b")).isEqualTo(free);
			use("a");
		});
	}

	@Test
	void aScopeWithoutATransactionKeepsNothing() {
		inScope(Propagation.SUPPORTS, (status) -> {
			use("a");
			assertThat(isFree("a")).isTrue();
		});
	}

	@Test
	void keepsALockFromBeforeTheTransactionAndLeavesAnOpenOneAlone() throws InterruptedException {
		ClusterLock early = this.locks.acquire("a", Patience.LIMIT);
		List<ClusterLock> open = new ArrayList<>();
		inTransaction((status) -> {
			early.close();
			assertThat(isFree("a")).isFalse();
			open.add(this.locks.acquire("a", Patience.LIMIT));
		});
		assertThat(isFree("a")).isFalse();
		open.forEach(ClusterLock::close);
	}

	@Test
	void callbacksOfEachPhaseCanUseLocks() {
		List<Boolean> free = new ArrayList<>();
		inTransaction(
				(status) -> TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
					@Override
					public void beforeCommit(boolean readOnly) {
						use("a");
						free.add(isFree("a"));
					}

					@Override
					public void afterCommit() {
						use("b");
						free.add(isFree("a"));
					}

					@Override
					public void afterCompletion(int outcome) {
						use("a");
						inTransaction((joined) -> use("a"));
						free.add(isFree("a"));
					}
				}));
		assertThat(free).containsExactly(false, false, true);
	}

	@Test
	void anotherThreadCanCompleteTheTransaction() {
		List<TransactionSynchronization> handedOver = new ArrayList<>();
		inTransaction((status) -> {
			use("a");
			handedOver.addAll(TransactionSynchronizationManager.getSynchronizations());
			TransactionSynchronizationManager.clearSynchronization();
			TransactionSynchronizationManager.initSynchronization();
		});
		assertThat(isFree("a")).isFalse();
		CompletableFuture
			.runAsync(() -> TransactionSynchronizationUtils.invokeAfterCompletion(handedOver,
					TransactionSynchronization.STATUS_COMMITTED))
			.join();
	}

	@Test
	void keepsALockOfShedLockAndSkipsASecondRunOnlyForItsMinimumTime() {
		LockProvider provider = provider();
		inTransaction((status) -> {
			for (int run = 0; run < 2; run++) {
				LockConfiguration job = new LockConfiguration(Instant.now(), "job", Patience.LIMIT, Duration.ZERO);
				SimpleLock lock = provider.lock(job).orElseThrow();
				assertThat(provider.lock(job)).as("a second lock while the first is open").isEmpty();
				lock.unlock();
				assertThat(isFree("shedlock:job")).isFalse();
			}
			LockConfiguration rare = new LockConfiguration(Instant.now(), "rare", Patience.LIMIT, Patience.LIMIT);
			provider.lock(rare).orElseThrow().unlock();
			assertThat(provider.lock(rare)).isEmpty();
		});
		assertThat(isFree("shedlock:rare")).isFalse();
	}

	private LockProvider provider() {
		return new ClusterLockProvider(this.locks, this.member.getBean(OwnershipServices.class).suspensions(),
				new Notices(), () -> false);
	}

	@Test
	void aFailedExtensionLeavesTheLockOfAnEarlierRunToTheTransaction() {
		LockProvider provider = provider();
		inTransaction((status) -> {
			provider.lock(job(Duration.ZERO)).orElseThrow().unlock();
			LockConfiguration expired = new LockConfiguration(Instant.EPOCH, "job", Patience.LIMIT, Duration.ZERO);
			assertThat(provider.lock(expired).orElseThrow().extend(Patience.LIMIT, Duration.ZERO)).isEmpty();
			assertThat(isFree("shedlock:job")).isFalse();
		});
	}

	@Test
	void aJobRunsAgainInItsTransactionAfterItsMinimumTime() {
		LockProvider provider = provider();
		inTransaction((status) -> {
			provider.lock(job(Duration.ofMillis(200))).orElseThrow().unlock();
			SimpleLock again = awaitLock(provider);
			assertThat(provider.lock(job(Duration.ZERO))).isEmpty();
			again.unlock();
			assertThat(isFree("shedlock:job")).isFalse();
		});
	}

	@Test
	void anExpiredRunDoesNotCloseTheLockOfALaterRun() {
		LockProvider provider = provider();
		List<SimpleLock> open = new ArrayList<>();
		inTransaction((status) -> {
			provider.lock(job(Duration.ZERO)).orElseThrow().unlock();
			SimpleLock expired = provider
				.lock(new LockConfiguration(Instant.EPOCH, "job", Patience.LIMIT, Duration.ZERO))
				.orElseThrow();
			open.add(awaitLock(provider));
			assertThat(expired.extend(Patience.LIMIT, Duration.ZERO)).isEmpty();
		});
		boolean free = isFree("shedlock:job");
		open.forEach(SimpleLock::unlock);
		assertThat(free).isFalse();
	}

	@Test
	void aTransactionCountsAsWorkAfterTheMinimumTimeOfItsLock() {
		inTransaction((status) -> {
			HeldLock claim = this.locks.tryClaim(LockName.ofKey("a"), Patience.LIMIT, Duration.ZERO);
			this.locks.keepInTransaction(claim);
			claim.keep();
			claim.close();
			assertThat(claim.isWorking()).isTrue();
		});
	}

	@Test
	void closeNowAfterCloseHasNoEffect() {
		inTransaction((status) -> {
			ClusterLock lock = this.locks.acquire("a", Patience.LIMIT);
			lock.close();
			lock.closeNow();
			assertThat(isFree("a")).isFalse();
			assertThat(this.locks.held()).isOne();
		});
	}

	@Test
	void closeNowOptsOutForItsOwnAcquisitionOnly() {
		inTransaction((status) -> {
			use("b");
			for (String name : List.of("a", "b")) {
				try (ClusterLock lock = this.locks.acquire(name, Patience.LIMIT)) {
					lock.closeNow();
				}
			}
			assertThat(isFree("a")).isTrue();
			assertThat(isFree("b")).isFalse();
		});
	}

	@Test
	void thePropertyOptsOut() {
		try (ConfigurableApplicationContext other = start("clusterboot.locks.transaction-aware=false")) {
			DefaultClusterLocks unaware = other.getBean(DefaultClusterLocks.class);
			inTransaction((status) -> {
				unaware.acquire("a", Patience.LIMIT).close();
				assertThat(isFree(unaware, "a", Duration.ZERO)).isTrue();
			});
		}
	}

	@Test
	void theLongestTimeEndsWhenTheLockIsClosed() {
		inTransaction((status) -> {
			try (ClusterLock lock = this.locks.acquire("a", Patience.LIMIT)) {
				lock.setMaxHoldTime(Patience.LIMIT);
			}
			HeldLock kept = TransactionLocks.of(Transaction.ofThread(), () -> {
			}).claims().get(0);
			assertThat(kept.work().longestTime(WatchdogSettings.DEFAULT)).isGreaterThan(Duration.ofDays(365));
		});
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void aLostLockRollsTheTransactionBack(boolean closedBefore) {
		this.jdbc.execute("create table if not exists sale(id int)");
		ConfigurableApplicationContext other = start("clusterboot.leave-timeout=10ms");
		assertThatExceptionOfType(ConcurrentModificationException.class).isThrownBy(() -> inTransaction((status) -> {
			try (ClusterLock lock = other.getBean(DefaultClusterLocks.class).acquire("a", Patience.LIMIT)) {
				this.jdbc.update("insert into sale values (1)");
				if (closedBefore) {
					lock.close();
				}
				other.close();
			}
		})).withMessageContaining("Lock 'a' was lost before the commit");
		assertThat(this.jdbc.queryForList("select id from sale")).isEmpty();
	}

	@Test
	@Tag("slow")
	void aShutdownWaitsForTheTransaction() {
		ConfigurableApplicationContext other = start("clusterboot.shutdown-work-timeout=15s");
		Thread shutdown = new Thread(other::close);
		inTransaction((status) -> {
			other.getBean(DefaultClusterLocks.class).acquire("a", LONG).close();
			shutdown.start();
			await().during(Duration.ofSeconds(1)).until(shutdown::isAlive);
		});
		await().until(() -> !shutdown.isAlive());
	}

	@Test
	@Tag("slow")
	void locksInOppositeOrdersEndWithAnError() {
		CyclicBarrier both = new CyclicBarrier(2);
		List<CompletableFuture<Throwable>> outcomes = Stream.of(List.of("a", "b"), List.of("b", "a"))
			.map((names) -> onAnotherThread(() -> catchThrowable(() -> inTransaction((status) -> {
				useWithoutTimeout(names.get(0));
				both.await();
				useWithoutTimeout(names.get(1));
			}))))
			.toList();
		await().until(() -> outcomes.stream().allMatch(CompletableFuture::isDone));
		assertThat(outcomes)
			.anySatisfy((outcome) -> assertThat(outcome.join()).isInstanceOf(CannotAcquireLockException.class)
				.hasMessageContainingAll("may be a deadlock", "closeNow()", "clusterboot.locks.deadlock-timeout"));
	}

	@Test
	@Tag("slow")
	void aLockAgainstARowLockEndsWithAnError() {
		this.jdbc.execute("create table seat as select 0 as taken");
		CyclicBarrier both = new CyclicBarrier(2);
		CompletableFuture<Throwable> rowFirst = onAnotherThread(() -> catchThrowable(() -> inTransaction((status) -> {
			this.jdbc.update("update seat set taken = taken + 10");
			both.await();
			useWithoutTimeout("a");
		})));
		inTransaction((status) -> {
			this.jdbc.execute("set lock_timeout 15000");
			use("a");
			both.await();
			this.jdbc.update("update seat set taken = taken + 1");
		});
		assertThat(rowFirst.join()).hasMessageContaining("deadlock");
		assertThat(this.jdbc.queryForObject("select taken from seat", Integer.class)).isOne();
	}

	@Test
	@Tag("slow")
	void anAttemptKeepsItsOwnTimeoutAndWarnsAlsoInASuspendedTransaction(CapturedOutput output) {
		try (ClusterLock held = this.locks.acquireAsync("b", LONG).join()) {
			inTransaction((outer) -> {
				use("a");
				inScope(Propagation.NOT_SUPPORTED,
						(inner) -> assertThat(this.locks.tryAcquire(held.name(), Duration.ofSeconds(4))).isNull());
			});
		}
		assertThat(output).containsPattern("WARN.*Lock 'b' was not acquired.*may be a deadlock");
	}

	@Test
	@Tag("slow")
	void aWaiterGivesUpTheConnectionThatTheHolderNeeds() throws Exception {
		try (HikariDataSource pool = new HikariDataSource(); ClusterLock held = this.locks.acquire("a", LONG)) {
			pool.setDataSource(this.database);
			pool.setMaximumPoolSize(1);
			TransactionTemplate pooled = new TransactionTemplate(new JdbcTransactionManager(pool));
			CyclicBarrier both = new CyclicBarrier(2);
			CompletableFuture<Throwable> waiter = onAnotherThread(
					() -> catchThrowable(() -> pooled.executeWithoutResult(ThrowingConsumer.of((status) -> {
						both.await();
						useWithoutTimeout(held.name());
					}))));
			both.await();
			pool.getConnection().close();
			assertThat(waiter.join()).hasMessageContaining("deadlock");
		}
	}

	@Test
	void keepsAnAsynchronousLockThatItHasRequestedAndGetsItAgain() {
		inTransaction((status) -> {
			long token = useAsync("a");
			assertThat(isFree("a")).isFalse();
			assertThat(useAsync("a")).isEqualTo(token);
			assertThat(isFree("a")).isFalse();
			assertThat(this.locks.held()).isOne();
		});
	}

	@Test
	void keepsAnAsynchronousLockThatIsClosedInItUnlessWithCloseNow() {
		ClusterLock early = this.locks.acquireAsync("a", Patience.LIMIT).join();
		inTransaction((status) -> {
			early.close();
			this.locks.acquireAsync("b", Patience.LIMIT).join().closeNow();
			assertThat(isFree("a")).isFalse();
			assertThat(isFree("b")).isTrue();
		});
	}

	@Test
	void asynchronousWorkThatOutlastsItsTransactionKeepsItsLockUntilItEnds() {
		CompletableFuture<Void> work = new CompletableFuture<>();
		List<CompletableFuture<Void>> ends = new ArrayList<>();
		inTransaction((status) -> {
			useAsync("a");
			ends.add(this.locks.withLock("a", Patience.LIMIT, (lock) -> work));
		});
		assertThat(isFree("a")).isFalse();
		work.complete(null);
		ends.forEach(CompletableFuture::join);
	}

	@Test
	void aLostAsynchronousLockRollsTheTransactionBack() {
		ConfigurableApplicationContext other = start("clusterboot.leave-timeout=10ms");
		assertThatExceptionOfType(ConcurrentModificationException.class).isThrownBy(() -> inTransaction((status) -> {
			other.getBean(DefaultClusterLocks.class).acquireAsync("a", Patience.LIMIT).join().close();
			other.close();
		}));
	}

	@Test
	void aReactiveTransactionKeepsAnAsynchronousLock() {
		try (ConfigurableApplicationContext reactive = new SpringApplicationBuilder(Application.class,
				ReactiveDatabase.class)
			.web(WebApplicationType.NONE)
			.run("--clusterboot.port=0")) {
			assertThat(Hooks.isAutomaticContextPropagationEnabled())
				.as("before the application has asked for its locks")
				.isFalse();
			DefaultClusterLocks locks = reactive.getBean(DefaultClusterLocks.class);
			Mono<Boolean> free = Mono.delay(Duration.ZERO)
				.flatMap((tick) -> Mono.fromFuture(
						() -> locks.withLock("a", Patience.LIMIT, (lock) -> CompletableFuture.completedFuture(1))))
				.map((done) -> isFree(locks, "a", Duration.ZERO));
			assertThat(TransactionalOperator.create(reactive.getBean(ReactiveDatabase.class))
				.transactional(free)
				.block(Patience.LIMIT)).isFalse();
			assertThat(isFree(locks, "a", Patience.LIMIT)).isTrue();
		}
	}

	@Test
	void theFirstReactiveTransactionFindsLocksThatAreInjectedLazily() {
		try (ConfigurableApplicationContext reactive = new SpringApplicationBuilder(Application.class,
				ReactiveDatabase.class, LazyLocks.class)
			.web(WebApplicationType.NONE)
			.run("--clusterboot.port=0")) {
			assertThat(reactive.getBean(LazyLocks.class)).isNotNull();
			assertThat(Hooks.isAutomaticContextPropagationEnabled()).isTrue();
		}
	}

	/** An application leaves it on for the others in its JVM. */
	@BeforeEach
	void disablePropagation() {
		Hooks.disableAutomaticContextPropagation();
	}

	private long useAsync(String name) {
		return this.locks.withLock(name, Patience.LIMIT, (lock) -> CompletableFuture.completedFuture(lock.token()))
			.join();
	}

	private static LockConfiguration job(Duration atLeast) {
		return new LockConfiguration(Instant.now(), "job", Patience.LIMIT, atLeast);
	}

	private static SimpleLock awaitLock(LockProvider provider) {
		return await().pollInSameThread()
			.until(() -> provider.lock(job(Duration.ZERO)), Optional::isPresent)
			.orElseThrow();
	}

	/** Acquires and closes a lock, and returns its token. */
	private long use(String name) {
		try (ClusterLock lock = ThrowingSupplier.of(() -> this.locks.acquire(name, Patience.LIMIT)).get()) {
			return lock.token();
		}
	}

	@SuppressWarnings("LockNotBeforeTry") // nothing runs in between
	private void useWithoutTimeout(String name) {
		Lock lock = this.registry.obtain(name);
		lock.lock();
		lock.unlock();
	}

	private boolean isFree(String name) {
		return isFree(this.locks, name, Duration.ZERO);
	}

	private static boolean isFree(DefaultClusterLocks locks, String name, Duration timeout) {
		return onAnotherThread(() -> {
			try (ClusterLock lock = locks.tryAcquire(name, timeout)) {
				return lock != null;
			}
		}).join();
	}

	private static <T> CompletableFuture<T> onAnotherThread(ThrowingSupplier<T> work) {
		return CompletableFuture.supplyAsync(work, (task) -> new Thread(task).start());
	}

	private void inTransaction(ThrowingConsumer<TransactionStatus> work) {
		inScope(Propagation.REQUIRED, work);
	}

	private void inScope(Propagation propagation, ThrowingConsumer<TransactionStatus> work) {
		TransactionTemplate template = new TransactionTemplate(new JdbcTransactionManager(this.database));
		template.setPropagationBehavior(propagation.value());
		template.executeWithoutResult(work);
	}

	private static ConfigurableApplicationContext start(String property) {
		ConfigurableApplicationContext context = new SpringApplicationBuilder(Application.class)
			.web(WebApplicationType.NONE)
			.run("--clusterboot.port=0", "--" + property);
		assertThat(isFree(context.getBean(DefaultClusterLocks.class), "a", Patience.LIMIT)).isTrue();
		return context;
	}

	static class ReactiveDatabase extends AbstractReactiveTransactionManager {

		@Override
		protected Object doGetTransaction(
				org.springframework.transaction.reactive.TransactionSynchronizationManager manager) {
			return new Object();
		}

		@Override
		protected Mono<Void> doBegin(org.springframework.transaction.reactive.TransactionSynchronizationManager manager,
				Object transaction, TransactionDefinition definition) {
			return Mono.empty();
		}

		@Override
		protected Mono<Void> doCommit(
				org.springframework.transaction.reactive.TransactionSynchronizationManager manager,
				GenericReactiveTransaction status) {
			return Mono.empty();
		}

		@Override
		protected Mono<Void> doRollback(
				org.springframework.transaction.reactive.TransactionSynchronizationManager manager,
				GenericReactiveTransaction status) {
			return Mono.empty();
		}

	}

	@ImportAutoConfiguration({ SslAutoConfiguration.class, ClusterAutoConfiguration.class,
			ClusterMessagingAutoConfiguration.class, ClusterOwnershipAutoConfiguration.class,
			ClusterLocksAutoConfiguration.class })
	static class Application {

	}

}
