package com.example.contract.caches;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import com.example.contract.Members;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import reactor.core.publisher.Mono;

import org.springframework.cache.Cache;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.reactive.TransactionalOperator;
import org.springframework.transaction.support.TransactionTemplate;

import static com.example.contract.caches.Caches.awaitBound;
import static com.example.contract.caches.Caches.awaitMessages;
import static com.example.contract.caches.Caches.cache;
import static org.assertj.core.api.Assertions.assertThat;

/** Transactions leave no wrong value in a cache, and still get hits. */
@Tag("slow")
class CacheTransactionContractTests {

	@RegisterExtension
	final Caches members = new Caches();

	private final AtomicInteger loads = new AtomicInteger();

	@Test
	void longTransactionLoadsOnceAfterAChangeAndSharesNothingOld() {
		ApplicationContext one = start();
		ApplicationContext two = start();
		cache(one, "stock").clear();
		transaction(one).executeWithoutResult((status) -> {
			assertThat(loadsForManyReads(one, "stock")).isEqualTo(10);
			CompletableFuture.runAsync(() -> {
				cache(two, "stock").evict(3);
				awaitMessages(two, one);
			}).join();
			assertThat(loadsForManyReads(one, "stock")).isOne();
		});
		TransactionTemplate supports = transaction(one);
		supports.setPropagationBehavior(TransactionDefinition.PROPAGATION_SUPPORTS);
		supports.executeWithoutResult((status) -> assertThat(loadsForManyReads(one, "stock")).isOne());
		supports.executeWithoutResult((status) -> assertThat(loadsForManyReads(one, "stock")).isZero());
	}

	@Test
	void uncommittedValueServesOnlyItsTransactionUnlessAPropertySharesIt() {
		ApplicationContext member = start();
		TransactionTemplate dirty = transaction(member);
		dirty.setIsolationLevel(TransactionDefinition.ISOLATION_READ_UNCOMMITTED);
		dirty.setReadOnly(true);
		for (int shared : List.of(10, 0)) {
			dirty.executeWithoutResult((status) -> {
				assertThat(loadsForManyReads(member, "stock")).isEqualTo(10);
				assertThat(loadsForManyReads(member, "countries")).isEqualTo(shared);
			});
		}
		assertThat(loadsForManyReads(member, "countries")).isEqualTo(10);
	}

	@Test
	void largeTransactionKeepsItsPutsOnlyIfItCommits() {
		ApplicationContext one = start();
		ApplicationContext two = start();
		for (boolean commit : List.of(true, false)) {
			cache(two, "stock").get(0, () -> "old");
			transaction(one).executeWithoutResult((status) -> {
				IntStream.range(0, 12_000).forEach((key) -> cache(one, "stock").put(key, "new"));
				if (!commit) {
					status.setRollbackOnly();
				}
			});
			awaitMessages(one, two);
			assertThat(cache(two, "stock").get(0)).isNull();
			assertThat(IntStream.range(0, 12_000).filter((key) -> cache(one, "stock").get(key) != null).count())
				.isEqualTo(commit ? 12_000 : 0);
		}
	}

	@Test
	void reactiveRollbackDropsWhatItsOperatorsHaveStored() {
		ApplicationContext member = this.members.start(Caches.with(ReactiveDatabase.class, Prices.class),
				Caches.LONG_BOUND);
		ReactiveDatabase database = member.getBean(ReactiveDatabase.class);
		database.commit.complete(null);
		Prices prices = member.getBean(Prices.class);
		Cache cache = cache(member, "prices");
		cache.put("earlier", 1);
		Mono<?> work = Mono.fromRunnable(() -> {
			cache.put("put", 1);
			cache.putIfAbsent("absent", 1);
			cache.get("loaded", () -> 1);
			cache.retrieve("retrieved", () -> CompletableFuture.completedFuture(1)).join();
			prices.change("plain");
			CompletableFuture.runAsync(() -> prices.find("unrelated").block()).join();
		}).then(Mono.defer(() -> prices.changeLater("mono")));
		List<String> keys = List.of("put", "absent", "loaded", "retrieved", "plain", "mono");
		TransactionalOperator transaction = TransactionalOperator.create(database);
		transaction.transactional(work.then(Mono.error(new ArithmeticException())))
			.onErrorComplete(ArithmeticException.class)
			.block();
		assertThat(keys).allMatch((key) -> cache.get(key) == null);
		assertThat(List.of("earlier", "unrelated")).allMatch((key) -> cache.get(key) != null);
		transaction.transactional(work).block();
		assertThat(keys).allMatch((key) -> cache.get(key) != null);
	}

	@Test
	void reactiveRollbackAfterManyLoadsKeepsOlderValues() {
		ApplicationContext member = this.members.start(Caches.with(ReactiveDatabase.class), Caches.LONG_BOUND);
		Cache cache = cache(member, "prices");
		cache.get(0, () -> 1);
		TransactionalOperator.create(member.getBean(ReactiveDatabase.class)).execute((status) -> {
			status.setRollbackOnly();
			return Mono.fromRunnable(() -> IntStream.range(1, 12_000).forEach((key) -> cache.get(key, () -> 1)));
		}).blockLast();
		assertThat(IntStream.range(0, 12_000).filter((key) -> cache.get(key) != null)).containsExactly(0);
	}

	@Test
	void directEvictionInALongReactiveTransactionAlsoFollowsItsCommit() {
		ApplicationContext one = this.members.start(Caches.with(ReactiveDatabase.class), Caches.SHORT_BOUND);
		ApplicationContext two = this.members.start(Caches.with(), Caches.SHORT_BOUND);
		ReactiveDatabase database = one.getBean(ReactiveDatabase.class);
		CompletableFuture<?> change = TransactionalOperator.create(database)
			.transactional(Mono.fromRunnable(() -> cache(one, "prices").evict("tea")))
			.toFuture();
		awaitBound(one, two);
		cache(two, "prices").get("tea", () -> "old");
		database.commit.complete(null);
		change.join();
		Members.await(() -> cache(two, "prices").get("tea") == null);
	}

	private ApplicationContext start() {
		return this.members.start(
				Caches.with()
					.andThen((beans) -> beans.registerBean(JdbcTransactionManager.class,
							() -> new JdbcTransactionManager(new DriverManagerDataSource("jdbc:h2:mem:")))),
				Caches.ALL, Caches.LONG_BOUND, "clusterboot.cache.assume.no-dirty-reads=countries");
	}

	private static TransactionTemplate transaction(ApplicationContext member) {
		return new TransactionTemplate(member.getBean(JdbcTransactionManager.class));
	}

	private int loadsForManyReads(ApplicationContext member, String name) {
		IntStream.range(0, 1000).forEach((read) -> cache(member, name).get(read % 10, this.loads::incrementAndGet));
		return this.loads.getAndSet(0);
	}

	static class Prices {

		@Cacheable("prices")
		public Mono<Integer> find(String item) {
			return Mono.just(1);
		}

		@CachePut("prices")
		public int change(String item) {
			return 1;
		}

		@CachePut("prices")
		public Mono<Integer> changeLater(String item) {
			return Mono.just(1);
		}

	}

}
