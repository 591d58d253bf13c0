package com.example.contract.events;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntSupplier;

import com.example.contract.Members;
import io.clusterboot.spring.ClusterWide;
import io.clusterboot.topics.TopicGapEvent;
import io.micrometer.context.ContextRegistry;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Hooks;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.EventListener;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.reactive.AbstractReactiveTransactionManager;
import org.springframework.transaction.reactive.GenericReactiveTransaction;
import org.springframework.transaction.reactive.TransactionContext;
import org.springframework.transaction.reactive.TransactionSynchronizationManager;
import org.springframework.transaction.reactive.TransactionalEventPublisher;
import org.springframework.transaction.reactive.TransactionalOperator;
import org.springframework.transaction.support.DefaultTransactionDefinition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * An event follows its reactive transaction, and other reactive code works as without.
 */
@Tag("slow")
@Tag("patient")
class ReactiveEventContractTests {

	private static final int STEPS = 10_000;

	@RegisterExtension
	final Members members = new Members();

	@BeforeEach
	@AfterEach
	void resetReactor() {
		Hooks.disableAutomaticContextPropagation();
		ContextRegistry.getInstance().removeThreadLocalAccessor(TransactionContext.class);
	}

	@Test
	void rollbackWithholdsItsOwnEventsAndNoOthers() {
		Shop receiver = this.members.start(Shop.class).getBean(Shop.class);
		ApplicationContext sender = this.members.start(Shop.class);
		CompletableFuture<String> answer = new CompletableFuture<>();
		Mono<String> shared = Mono.fromFuture(answer).cache();
		rollBack(sender, sell(sender, "plain"));
		rollBack(sender, Mono.delay(Duration.ofMillis(1)).then(sell(sender, "on another thread")));
		rollBack(sender, new TransactionalEventPublisher(sender).publishEvent(new Sold("by the publisher")));
		shared.then(sell(sender, "unrelated")).subscribe();
		rollBack(sender, Mono.fromRunnable(() -> answer.complete("ready")));
		operator(sender).transactional(sell(sender, "committed")).block();
		Members.await(() -> receiver.sold.contains("committed"));
		assertThat(receiver.sold).containsExactly("unrelated", "committed");
	}

	@Test
	void readOnlyTransactionThatIsCancelledSendsItsEvent() {
		Shop receiver = this.members.start(Shop.class).getBean(Shop.class);
		ApplicationContext sender = this.members.start(Shop.class);
		DefaultTransactionDefinition readOnly = new DefaultTransactionDefinition();
		readOnly.setReadOnly(true);
		TransactionalOperator.create(sender.getBean(Database.class), readOnly)
			.transactional(sell(sender, "read").thenMany(Flux.interval(Duration.ofMillis(1))))
			.next()
			.block();
		sell(sender, "later").block();
		Members.await(() -> receiver.sold.contains("later"));
		assertThat(receiver.sold).containsExactly("read", "later");
	}

	@Test
	void taskThatPublishesAfterTheEndOfItsTransactionSendsAtOnce() {
		Shop receiver = this.members.start(Shop.class).getBean(Shop.class);
		ApplicationContext sender = this.members.start(Shop.class);
		CompletableFuture<Void> ended = new CompletableFuture<>();
		rollBack(sender, Mono.fromRunnable(() -> Schedulers.boundedElastic().schedule(() -> {
			ended.join();
			sender.publishEvent(new Sold("late"));
		})));
		ended.complete(null);
		Members.await(() -> receiver.sold.contains("late"));
	}

	@Test
	void applicationThatClosesLeavesThePropagationToTheOthers() {
		Shop receiver = this.members.start(Shop.class).getBean(Shop.class);
		ApplicationContext sender = this.members.start(Shop.class);
		this.members.start(Shop.class).close();
		rollBack(sender, sell(sender, "attempted"));
		sell(sender, "later").block();
		Members.await(() -> receiver.sold.contains("later"));
		assertThat(receiver.sold).containsExactly("later");
	}

	@Test
	void pipelineThatIsAssembledBeforeTheStartIsRefusedUnlessItIsDeferred() {
		Early early = this.members.start(Early.class).getBean(Early.class);
		Shop receiver = this.members.start(Shop.class).getBean(Shop.class);
		early.deferred.block();
		Members.await(() -> receiver.sold.contains("deferred"));
		int gaps = receiver.gaps.get();
		assertThatIllegalStateException().isThrownBy(early.assembled::block).withMessageContaining("Mono.defer");
		Members.await(() -> receiver.gaps.get() > gaps);
		assertThat(receiver.sold).containsExactly("deferred");
	}

	@Test
	void directCallOfACacheSeesItsTransactionOnceTheApplicationEnablesPropagation() {
		ApplicationContext member = this.members.start(Catalog.class, "clusterboot.cache.names=items");
		assertThat(Hooks.isAutomaticContextPropagationEnabled()).isFalse();
		Hooks.enableAutomaticContextPropagation();
		Cache items = member.getBean(CacheManager.class).getCache("items");
		rollBack(member, Mono.fromRunnable(() -> {
			items.put("own", 1);
			CompletableFuture.runAsync(() -> items.get("unrelated", () -> 1)).join();
		}));
		assertThat(items.get("own")).isNull();
		assertThat(items.get("unrelated")).isNotNull();
	}

	@ParameterizedTest
	@ValueSource(classes = { Shop.class, Catalog.class })
	void chainsThatAreBuiltInALoopFitTheStack(Class<?> application) {
		ApplicationContext member = this.members.start(application,
				"clusterboot.cache.names=" + ((application == Catalog.class) ? "items" : ""));
		AtomicInteger done = new AtomicInteger();
		Mono<Integer> step = Mono.fromCallable(done::incrementAndGet);
		Mono<Integer> sequence = Mono.empty();
		Flux<Integer> concatenation = Flux.empty();
		Flux<Integer> merge = Flux.empty();
		for (int i = 0; i < STEPS; i++) {
			sequence = sequence.then(step);
			concatenation = concatenation.concatWith(step);
			merge = merge.mergeWith(step);
		}
		for (Mono<?> chain : List.of(sequence, concatenation.then(), merge.then())) {
			chain.block();
			operator(member).transactional(chain).block();
		}
		assertThat(done).hasValue(6 * STEPS);
	}

	@Test
	void aSourceThatIsAppendedRunsAfterADelayedError() {
		this.members.start(Shop.class);
		AtomicInteger audits = new AtomicInteger();
		Mono<Integer> audit = Mono.fromCallable(audits::incrementAndGet);
		Mono<Integer> fails = Mono.error(new IllegalStateException("declined"));
		Flux.concatDelayError(fails, Mono.just(0)).concatWith(audit).onErrorComplete().blockLast();
		Flux.mergeDelayError(8, fails, Mono.just(0)).mergeWith(audit).onErrorComplete().blockLast();
		Mono.whenDelayError(fails, Mono.just(0)).and(audit).onErrorComplete().block();
		assertThat(audits).hasValue(3);
	}

	@Test
	void automaticContextPropagationDoesNoMoreWork() {
		AtomicInteger reads = new AtomicInteger();
		IntSupplier readsOfAChain = () -> {
			reads.set(0);
			Flux.range(0, 100).map((i) -> i + 1).filter((i) -> i > 1).blockLast();
			return reads.get();
		};
		Thread test = Thread.currentThread();
		ContextRegistry.getInstance()
			.registerThreadLocalAccessor("reads", () -> (Thread.currentThread() == test) ? reads.incrementAndGet() : 0,
					(value) -> {
					}, () -> {
					});
		Hooks.enableAutomaticContextPropagation();
		try {
			int without = readsOfAChain.getAsInt();
			this.members.start(Shop.class);
			assertThat(readsOfAChain.getAsInt()).isEqualTo(without);
		}
		finally {
			ContextRegistry.getInstance().removeThreadLocalAccessor("reads");
		}
	}

	private static Mono<Void> sell(ApplicationContext member, String item) {
		return Mono.fromRunnable(() -> member.publishEvent(new Sold(item)));
	}

	private static void rollBack(ApplicationContext member, Mono<?> work) {
		operator(member).execute((status) -> work.doOnSuccess((result) -> status.setRollbackOnly())).blockLast();
	}

	private static TransactionalOperator operator(ApplicationContext member) {
		return TransactionalOperator.create(member.getBean(Database.class));
	}

	@ClusterWide
	record Sold(String item) {
	}

	@Import(Database.class)
	static class Shop {

		final List<String> sold = new CopyOnWriteArrayList<>();

		final AtomicInteger gaps = new AtomicInteger();

		@EventListener(TopicGapEvent.class)
		void onGap() {
			this.gaps.incrementAndGet();
		}

		@EventListener
		void on(Sold event) {
			this.sold.add(event.item());
		}

	}

	@Import(Shop.class)
	static class Early {

		final Mono<Void> assembled;

		final Mono<Void> deferred;

		Early(ApplicationContext context) {
			this.assembled = operator(context).transactional(sell(context, "assembled"));
			this.deferred = Mono.defer(() -> operator(context).transactional(sell(context, "deferred")));
		}

	}

	@EnableCaching
	@Import(Database.class)
	static class Catalog {

		@Bean
		CacheManager cacheManager() {
			return new ConcurrentMapCacheManager("items");
		}

	}

	@SuppressWarnings("serial")
	static class Database extends AbstractReactiveTransactionManager {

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
			return Mono.empty();
		}

		@Override
		protected Mono<Void> doRollback(TransactionSynchronizationManager manager, GenericReactiveTransaction status) {
			return Mono.empty();
		}

	}

}
