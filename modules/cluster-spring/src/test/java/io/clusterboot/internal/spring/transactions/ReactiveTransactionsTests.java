package io.clusterboot.internal.spring.transactions;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

import io.clusterboot.testsupport.Patience;
import io.micrometer.context.ContextRegistry;
import io.micrometer.context.ThreadLocalAccessor;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Hooks;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Schedulers;

import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.support.StaticListableBeanFactory;
import org.springframework.cache.annotation.AnnotationCacheOperationSource;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.concurrent.ConcurrentMapCache;
import org.springframework.cache.interceptor.CacheInterceptor;
import org.springframework.core.task.support.ContextPropagatingTaskDecorator;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.AnnotationTransactionAttributeSource;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.interceptor.TransactionInterceptor;
import org.springframework.transaction.reactive.AbstractReactiveTransactionManager;
import org.springframework.transaction.reactive.GenericReactiveTransaction;
import org.springframework.transaction.reactive.TransactionContext;
import org.springframework.transaction.reactive.TransactionSynchronizationManager;
import org.springframework.transaction.reactive.TransactionalOperator;
import org.springframework.transaction.support.DefaultTransactionDefinition;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ReactiveTransactions}.
 */
class ReactiveTransactionsTests {

	private final List<String> seen = new CopyOnWriteArrayList<>();

	private final Database database = new Database(this.seen);

	private final TransactionalOperator operator = TransactionalOperator.create(this.database);

	@BeforeEach
	void propagate() {
		StaticListableBeanFactory beans = new StaticListableBeanFactory();
		beans.addBean("database", this.database);
		ReactiveTransactions.propagate(beans, "a test");
	}

	@AfterEach
	void stop() {
		Hooks.disableAutomaticContextPropagation();
		ContextRegistry.getInstance().removeThreadLocalAccessor(TransactionContext.class);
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

	/**
	 * Reactor restores no context after {@code cache()}, but does so when it writes one.
	 */
	@Test
	void aThreadThatServesSeveralSubscribersKeepsTheirTransactionsApart() {
		CompletableFuture<String> answer = new CompletableFuture<>();
		Mono<String> shared = Mono.fromFuture(answer).cache().contextWrite((context) -> context);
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
	void transactionHasAStandInOnlyIfItsCodeMayNotSeeIt() {
		OpenTransactions open = new OpenTransactions();
		ReactiveTransactions.observe(this.database, open, null);
		Mono<Integer> standIns = Mono.fromCallable(() -> open.all().size());
		TransactionalOperator ofMethod = named(Prices.class.getName() + ".change");
		assertThat(ofMethod.transactional(standIns).block()).isZero();
		assertThat(this.operator.transactional(standIns).block()).as("may run a coroutine").isOne();
		assertThat(named("nightly.import").transactional(standIns).block()).as("may run a coroutine").isOne();
		stop();
		Mono<Integer> early = ofMethod.transactional(standIns);
		assertThat(early.block()).as("without propagation").isOne();
		propagate();
		assertThat(early.block()).as("assembled before the propagation").isOne();
	}

	private TransactionalOperator named(String name) {
		DefaultTransactionDefinition definition = new DefaultTransactionDefinition();
		definition.setName(name);
		return TransactionalOperator.create(this.database, definition);
	}

	@Test
	void aTaskBelongsToTheTransactionThatHandedItOffUntilThatEnds() {
		Runnable task = this.operator.transactional(Mono.fromCallable(() -> {
			Runnable decorated = new ContextPropagatingTaskDecorator().decorate(() -> note("task"));
			CompletableFuture.runAsync(decorated).join();
			return decorated;
		})).block();
		task.run();
		assertThat(this.seen).containsExactly("commit", "task committed", "task at once");
	}

	@Test
	void aTaskThatIsHandedOffDoesNotGetTheConnectionOfTheTransaction() {
		Mono<Boolean> joins = TransactionSynchronizationManager.forCurrentTransaction()
			.map(TransactionSynchronizationManager::isSynchronizationActive)
			.onErrorReturn(false);
		AtomicReference<Boolean> taskJoins = new AtomicReference<>();
		Mono<Void> handOff = Mono.fromRunnable(() -> CompletableFuture
			.runAsync(new ContextPropagatingTaskDecorator().decorate(() -> taskJoins.set(joins.block())))
			.join());
		assertThat(this.operator.transactional(handOff.then(joins)).block()).isTrue();
		assertThat(taskJoins).hasValue(false);
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void anotherAccessorForTheKeyStaysAndIsUsed(boolean registeredFirst) {
		if (registeredFirst) {
			stop();
		}
		ThreadLocalAccessor<TransactionContext> other = new OtherAccessor();
		ContextRegistry.getInstance().registerThreadLocalAccessor(other);
		if (registeredFirst) {
			propagate();
		}
		this.operator.transactional(Mono.just("event").doOnNext(this::note)).block();
		assertThat(this.seen).containsExactly("commit", "event committed");
		assertThat(ContextRegistry.getInstance().getThreadLocalAccessors()).contains(other);
	}

	@Test
	void aBoundPublisherNeedsNoPropagation() {
		stop();
		Mono<?> mono = (Mono<?>) ReactiveTransactions.bind(Mono.just(1), Mono.class);
		Flux<?> flux = (Flux<?>) ReactiveTransactions.bind(Flux.just(1), Flux.class);
		this.operator
			.transactional(mono.doOnNext((one) -> note("mono")).thenMany(flux.doOnComplete(() -> note("flux"))))
			.blockLast();
		note("afterwards");
		assertThat(this.seen).containsExactly("commit", "mono committed", "flux committed", "afterwards at once");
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

	private static final class OtherAccessor implements ThreadLocalAccessor<TransactionContext> {

		private static final ThreadLocal<TransactionContext> VALUE = new ThreadLocal<>();

		@Override
		public Object key() {
			return TransactionContext.class;
		}

		@Override
		public TransactionContext getValue() {
			return VALUE.get();
		}

		@Override
		public void setValue(TransactionContext context) {
			VALUE.set(context);
		}

		@Override
		public void setValue() {
			VALUE.remove();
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
