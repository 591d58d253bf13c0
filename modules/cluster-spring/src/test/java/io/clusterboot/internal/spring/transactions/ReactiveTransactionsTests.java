package io.clusterboot.internal.spring.transactions;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

import io.clusterboot.testsupport.Patience;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Schedulers;

import org.springframework.aop.framework.ProxyFactory;
import org.springframework.cache.annotation.AnnotationCacheOperationSource;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.concurrent.ConcurrentMapCache;
import org.springframework.cache.interceptor.CacheInterceptor;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.AnnotationTransactionAttributeSource;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.interceptor.TransactionInterceptor;
import org.springframework.transaction.reactive.AbstractReactiveTransactionManager;
import org.springframework.transaction.reactive.GenericReactiveTransaction;
import org.springframework.transaction.reactive.TransactionSynchronizationManager;
import org.springframework.transaction.reactive.TransactionalOperator;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ReactiveTransactions}.
 */
@ParameterizedClass
@ValueSource(booleans = { true, false })
class ReactiveTransactionsTests {

	@Parameter
	boolean sparing;

	private final List<String> seen = new CopyOnWriteArrayList<>();

	private final Database database = new Database(this.seen);

	private final TransactionalOperator operator = TransactionalOperator.create(this.database);

	private Runnable stop;

	@BeforeEach
	void follow() {
		this.stop = install();
	}

	@AfterEach
	void stop() {
		this.stop.run();
	}

	@Test
	void findsTheTransactionOnEachThreadOfItsOperators() {
		Mono<?> work = Flux
			.concat(Mono.just("just").doOnNext(this::note),
					Mono.delay(Duration.ofMillis(1)).doOnNext((tick) -> note("timer")),
					Mono.fromRunnable(() -> note("runnable")).subscribeOn(Schedulers.boundedElastic()),
					Mono.fromFuture(() -> CompletableFuture.supplyAsync(() -> "future")).doOnNext(this::note),
					Flux.just("fused", "queue").publishOn(Schedulers.parallel()).doOnNext(this::note))
			.then(Mono.error(new IllegalStateException()));
		this.operator.transactional(work).onErrorComplete().doOnTerminate(() -> note("afterwards")).block();
		assertThat(this.seen).containsExactlyElementsOf(
				Stream
					.concat(Stream.of("just", "timer", "runnable", "future", "fused", "queue")
						.map("%s rolled back"::formatted), Stream.of("afterwards at once"))
					.toList());
	}

	@Test
	void aThreadThatServesSeveralSubscribersKeepsTheirTransactionsApart() {
		CompletableFuture<String> answer = new CompletableFuture<>();
		Mono<String> shared = Mono.fromFuture(answer).cache();
		Disposable open = this.operator.transactional(shared.doOnNext((value) -> note("open")).then(Mono.never()))
			.subscribe();
		CompletableFuture<String> unrelated = shared.doOnNext((value) -> note("unrelated")).toFuture();
		CompletableFuture<String> other = this.operator.transactional(shared.doOnNext((value) -> note("other")))
			.toFuture();
		answer.complete("value");
		note("plain");
		assertThat(CompletableFuture.allOf(unrelated, other)).succeedsWithin(Patience.LIMIT);
		open.dispose();
		assertThat(this.seen).containsExactlyInAnyOrder("unrelated at once", "plain at once", "commit",
				"other committed", "open rolled back");
	}

	@Test
	void operatorsThatJoinASinkKeepTheirOwnTransaction() {
		Sinks.One<String> sink = Sinks.one();
		Mono<String> value = sink.asMono();
		Flux.merge(value, Flux.empty()).subscribe((next) -> note("unrelated"));
		Disposable open = this.operator.transactional(Mono.when(value.thenReturn("then").doOnNext(this::note),
				Mono.zip(Mono.just(1), value).doOnNext((both) -> note("zip")), Mono.never()))
			.subscribe();
		this.operator.transactional(Mono.fromCallable(() -> sink.tryEmitValue("value"))).block();
		open.dispose();
		assertThat(this.seen).containsExactly("unrelated at once", "commit", "then rolled back", "zip rolled back");
	}

	@Test
	void transactionHasNoStandInWhileAHookFindsIt() {
		OpenTransactions open = new OpenTransactions();
		ReactiveTransactions.observe(this.database, open);
		assertThat(this.operator.transactional(Mono.fromCallable(open::all)).block()).isEmpty();
		this.stop.run();
		assertThat(this.operator.transactional(Mono.fromCallable(open::all)).block()).hasSize(1);
	}

	@Test
	void operatorsThatRunInParallelLoseNoAction() {
		this.operator.transactional(
				Flux.range(0, 2000).parallel(4).runOn(Schedulers.boundedElastic()).doOnNext((i) -> note("each")).then())
			.block();
		assertThat(this.seen).hasSize(2001).startsWith("commit").containsOnly("commit", "each committed");
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void anEvictionFollowsTheCommitWhicheverAdviceIsTheOuterOne(boolean cacheIsOuter) {
		CacheInterceptor caching = new CacheInterceptor();
		caching.setCacheOperationSource(new AnnotationCacheOperationSource());
		caching.setCacheResolver((invocation) -> List.of(new ConcurrentMapCache("prices") {

			@Override
			public void evict(Object key) {
				note("eviction");
			}

		}));
		caching.afterSingletonsInstantiated();
		TransactionInterceptor transactions = new TransactionInterceptor();
		transactions.setTransactionManager(this.database);
		transactions.setTransactionAttributeSource(new AnnotationTransactionAttributeSource());
		ProxyFactory proxy = new ProxyFactory(new Prices());
		proxy.addAdvice(transactions);
		proxy.addAdvice(cacheIsOuter ? 0 : 1, caching);
		((Prices) proxy.getProxy()).change().block();
		assertThat(this.seen).containsExactly("commit", cacheIsOuter ? "eviction at once" : "eviction committed");
	}

	@Test
	void anEventLoopMayStillBlockOnAValueThatIsAtHand() {
		assertThat(
				Mono.fromCallable(() -> Mono.fromCallable(() -> 7).block()).subscribeOn(Schedulers.parallel()).block())
			.isEqualTo(7);
	}

	@Test
	void theHookEndsWithItsLastUser() {
		Class<?> hooked = Flux.range(0, 2).getClass();
		Runnable second = install();
		second.run();
		second.run();
		assertThat((Object) Flux.range(0, 2)).isExactlyInstanceOf(hooked);
		this.stop.run();
		assertThat((Object) Flux.range(0, 2)).isNotExactlyInstanceOf(hooked);
	}

	private Runnable install() {
		return this.sparing ? ReactiveTransactions.installSparingHook() : ReactiveTransactions.installHook();
	}

	private void note(String what) {
		Transaction transaction = Transaction.current();
		if (transaction == null) {
			this.seen.add(what + " at once");
			return;
		}
		transaction.<Transaction.Participant>join(Transaction.Stage.EVENTS, new Object(), () -> (outcome) -> this.seen
			.add(what + ((outcome == Transaction.Outcome.COMMITTED) ? " committed" : " rolled back")));
	}

	public static class Prices {

		@Transactional
		@CacheEvict("prices")
		public Mono<Long> change() {
			return Mono.delay(Duration.ofMillis(1));
		}

	}

	/** It commits on another thread, as a driver does. */
	@SuppressWarnings("serial")
	private static final class Database extends AbstractReactiveTransactionManager {

		private final List<String> seen;

		private Database(List<String> seen) {
			this.seen = seen;
		}

		@Override
		protected Object doGetTransaction(TransactionSynchronizationManager manager) {
			return new Object();
		}

		@Override
		protected Mono<Void> doBegin(TransactionSynchronizationManager manager, Object transaction,
				TransactionDefinition definition) {
			return Mono.empty();
		}

		@Override
		protected Mono<Void> doCommit(TransactionSynchronizationManager manager, GenericReactiveTransaction status) {
			return Mono.delay(Duration.ofMillis(1)).doOnNext((tick) -> this.seen.add("commit")).then();
		}

		@Override
		protected Mono<Void> doRollback(TransactionSynchronizationManager manager, GenericReactiveTransaction status) {
			return Mono.empty();
		}

	}

}
