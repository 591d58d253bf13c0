package com.example.contract.events;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntSupplier;

import com.example.contract.Members;
import io.clusterboot.spring.ClusterWide;
import io.micrometer.context.ContextRegistry;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Hooks;
import reactor.core.publisher.Mono;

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
import org.springframework.transaction.reactive.TransactionSynchronizationManager;
import org.springframework.transaction.reactive.TransactionalEventPublisher;
import org.springframework.transaction.reactive.TransactionalOperator;
import org.springframework.transaction.support.DefaultTransactionDefinition;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * An event follows its reactive transaction, and other reactive code works as without.
 */
@Tag("slow")
@Tag("patient")
class ReactiveEventContractTests {

	private static final int STEPS = 10_000;

	@RegisterExtension
	final Members members = new Members();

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
	void eventIsSentAtOnceIfTheHookIsOff() {
		String off = "clusterboot.transactions.reactor-hook=false";
		Shop receiver = this.members.start(Shop.class, off).getBean(Shop.class);
		ApplicationContext sender = this.members.start(Shop.class, off);
		rollBack(sender, sell(sender, "attempted"));
		Members.await(() -> receiver.sold.contains("attempted"));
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
			Hooks.disableAutomaticContextPropagation();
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

		@EventListener
		void on(Sold event) {
			this.sold.add(event.item());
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
