package io.clusterboot.spring.autoconfigure.events;

import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import brave.Tracing;
import brave.handler.SpanHandler;
import com.example.audit.Audited;
import com.example.audit.Audited.Login;
import com.example.audit.Audited.Logout;
import io.clusterboot.internal.topics.DefaultClusterTopics;
import io.clusterboot.internal.topics.TopicStatistics;
import io.clusterboot.messaging.MessageName;
import io.clusterboot.messaging.UndeliveredException;
import io.clusterboot.messaging.UndeliveredException.Reason;
import io.clusterboot.spring.ClusterWide;
import io.clusterboot.testsupport.Patience;
import io.clusterboot.topics.ClusterTopics;
import io.clusterboot.topics.TopicGapEvent;
import io.clusterboot.topics.TopicSubscription;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationHandler.FirstMatchingCompositeObservationHandler;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.tracing.Tracer;
import io.micrometer.tracing.brave.bridge.BraveCurrentTraceContext;
import io.micrometer.tracing.brave.bridge.BravePropagator;
import io.micrometer.tracing.brave.bridge.BraveTracer;
import io.micrometer.tracing.handler.DefaultTracingObservationHandler;
import io.micrometer.tracing.handler.PropagatingReceiverTracingObservationHandler;
import io.micrometer.tracing.handler.PropagatingSenderTracingObservationHandler;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.boot.LazyInitializationBeanFactoryPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.event.AbstractApplicationEventMulticaster;
import org.springframework.context.event.EventListener;
import org.springframework.context.event.SimpleApplicationEventMulticaster;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.Order;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionSystemException;
import org.springframework.transaction.event.TransactionalEventListener;
import org.springframework.transaction.event.TransactionalEventListenerFactory;
import org.springframework.transaction.reactive.AbstractReactiveTransactionManager;
import org.springframework.transaction.reactive.GenericReactiveTransaction;
import org.springframework.transaction.reactive.TransactionalEventPublisher;
import org.springframework.transaction.reactive.TransactionalOperator;
import org.springframework.transaction.support.DefaultTransactionDefinition;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link ClusterWide @ClusterWide} events between members. Events arrive in
 * order, so a last one proves that no other is on its way.
 */
@ExtendWith(OutputCaptureExtension.class)
@SuppressWarnings("SameNameButDifferent") // it tests two types with one name
class ClusterWideEventsTests {

	private static final String END = "end";

	private static final DriverManagerDataSource DATABASE = new DriverManagerDataSource("jdbc:h2:mem:events");

	private static final PlatformTransactionManager TRANSACTIONS = new DataSourceTransactionManager(DATABASE);

	private static final Tracing TRACING = Tracing.newBuilder().addSpanHandler(new SpanHandler() {
	}).build();

	private static final Tracer TRACER = new BraveTracer(TRACING.tracer(),
			new BraveCurrentTraceContext(TRACING.currentTraceContext()));

	private static AnnotationConfigApplicationContext sender;

	private static AnnotationConfigApplicationContext receiver;

	@BeforeAll
	static void start() {
		sender = EventNodes.start(create(Publishers.class));
		receiver = EventNodes.join(sender, create(Notes.class, Others.class));
	}

	private static AnnotationConfigApplicationContext create(Class<?>... beans) {
		AnnotationConfigApplicationContext context = EventNodes.create(beans);
		context.registerBean(TransactionalEventListenerFactory.class);
		context.registerBean(ReactiveTransactions.class, ReactiveTransactions::new);
		context.registerBean(ObservationRegistry.class, ClusterWideEventsTests::tracingRegistry);
		return context;
	}

	private static ObservationRegistry tracingRegistry() {
		BravePropagator propagator = new BravePropagator(TRACING);
		ObservationRegistry registry = ObservationRegistry.create();
		registry.observationConfig()
			.observationHandler(new FirstMatchingCompositeObservationHandler(
					new PropagatingSenderTracingObservationHandler<>(TRACER, propagator),
					new PropagatingReceiverTracingObservationHandler<>(TRACER, propagator),
					new DefaultTracingObservationHandler(TRACER)));
		return registry;
	}

	@AfterAll
	static void stop() {
		receiver.close();
		sender.close();
		TRACING.close();
	}

	@Test
	void eventsOfAllTypesArriveOnceAndInOrder() {
		List<String> expected = new ArrayList<>();
		for (int i = 0; i < 100; i++) {
			publish("note " + i);
			sender.publishEvent(new Placed(i));
			sender.publishEvent(Signal.STOP);
			sender.publishEvent(new Local());
			expected.addAll(List.of("note " + i, "Placed[order=" + i + "]", "STOP"));
		}
		assertThat(received()).isEqualTo(expected);
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void aReceivedEventIsNotSentAgainButItsFollowUpIs() throws Exception {
		BlockingQueue<Object> seen = sender.getBean(Publishers.class).seen;
		sender.publishEvent(new Question());
		assertThat(seen.poll(Patience.SECONDS, TimeUnit.SECONDS)).isEqualTo(new Question());
		assertThat(seen.poll(Patience.SECONDS, TimeUnit.SECONDS)).isEqualTo(new Answer());
		assertThat(seen).isEmpty();
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void anEventPrecedesThoseThatItsLocalListenersPublish() {
		publish("cause");
		assertThat(received()).containsExactly("cause", "effect");
	}

	@Test
	void aFailingListenerDoesNotAffectTheOthers(CapturedOutput output) {
		publish("poison");
		assertThat(received()).containsExactly("poison");
		assertThat(output).contains("first listener failed", "second listener failed");
	}

	@Test
	void anEventIsSentAfterTheCommitAsItWasPublished() {
		transaction().executeWithoutResult((status) -> {
			List<String> lines = new ArrayList<>(List.of("a"));
			sender.publishEvent(new Cancelled(lines));
			lines.add("b");
			transaction(TransactionDefinition.PROPAGATION_NOT_SUPPORTED)
				.executeWithoutResult((none) -> assertThat(received()).isEmpty());
		});
		assertThat(received()).containsExactly("Cancelled[lines=[a]]");
		assertThat(TransactionSynchronizationManager.getResourceMap()).isEmpty();
	}

	@Test
	void aRollbackDiscardsOnlyTheEventsOfItsOwnTransaction() {
		transaction().executeWithoutResult((outer) -> {
			publish("outer");
			transaction(TransactionDefinition.PROPAGATION_REQUIRES_NEW).executeWithoutResult((inner) -> publish("new"));
			publish("outer again");
			outer.setRollbackOnly();
		});
		transaction().executeWithoutResult((outer) -> {
			publish("before");
			rollBack(TransactionDefinition.PROPAGATION_REQUIRES_NEW, () -> publish("rolled back"));
			publish("after");
		});
		assertThat(received()).containsExactly("new", "before", "after");
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void aRollbackToASavepointDiscardsTheEventsSinceThen() {
		int nested = TransactionDefinition.PROPAGATION_NESTED;
		transaction().executeWithoutResult((outer) -> {
			rollBack(nested, () -> publish("first of all"));
			publish("kept");
			rollBack(nested, () -> transaction(nested).executeWithoutResult((inner) -> publish("released")));
			transaction(nested).executeWithoutResult((inner) -> publish("nested"));
			Object savepoint = outer.createSavepoint();
			publish("by hand");
			outer.rollbackToSavepoint(savepoint);
		});
		assertThat(received()).containsExactly("kept", "nested");
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void eventsOfEachPhaseOfTheCommitAreSentInOrder() {
		transaction().executeWithoutResult((status) -> {
			publish("body");
			sender.publishEvent(new Local());
			TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {

				@Override
				public void beforeCommit(boolean readOnly) {
					publish("before commit");
				}

				@Override
				public void beforeCompletion() {
					publish("before completion");
				}

				@Override
				public void afterCommit() {
					publish("after commit");
				}

			});
		});
		assertThat(received()).containsExactly("body", "before commit", "before completion", "after commit", "listener",
				"gap in clusterboot.events", "listener in a new transaction");
		assertThat(TransactionSynchronizationManager.getResourceMap()).isEmpty();
	}

	@Test
	@Tag("slow")
	@SuppressWarnings("serial")
	void anUnknownOutcomeSendsAGapAndWarns(CapturedOutput output) {
		TransactionTemplate failing = new TransactionTemplate(new DataSourceTransactionManager(DATABASE) {

			@Override
			protected void doCommit(DefaultTransactionStatus status) {
				throw new TransactionSystemException("No answer", new SQLException());
			}

		});
		// The warning is rate-limited, and other tests cause it on the sender.
		try (AnnotationConfigApplicationContext other = EventNodes.join(sender, EventNodes.create(Notes.class))) {
			assertThatExceptionOfType(TransactionSystemException.class)
				.isThrownBy(() -> failing.executeWithoutResult((status) -> other.publishEvent(new Note("unknown"))));
			other.publishEvent(new Note(END));
			assertThat(receiver.getBean(Notes.class).untilEnd()).containsExactly("gap in clusterboot.events");
		}
		assertThat(output).contains("Events of a transaction were not sent: 1 events", "REQUIRES_NEW");
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void aTransactionThatJoinsOneThatWasRolledBackSendsOnlyAGap() {
		rollBack(TransactionDefinition.PROPAGATION_REQUIRED,
				() -> TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {

					@Override
					public void afterCompletion(int status) {
						transaction().executeWithoutResult((joined) -> publish("never committed"));
					}

				}));
		assertThat(received()).containsExactly("gap in clusterboot.events");
	}

	@Test
	void aReactiveTransactionSendsAfterItsCommitOnly() {
		TransactionalOperator operator = TransactionalOperator.create(new ReactiveTransactions());
		TransactionalEventPublisher publisher = new TransactionalEventPublisher(sender);
		operator.transactional(publisher.publishEvent(new Note("lost")).then(Mono.error(new IllegalStateException())))
			.onErrorComplete()
			.block();
		operator
			.transactional(publisher.publishEvent(new Note("one"))
				.then(publisher.publishEvent(new Note("two")))
				.then(Mono.fromRunnable(() -> publish("plain"))))
			.block();
		assertThat(received()).containsExactly("one", "two", "plain");
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void aReactiveRollbackDiscardsAPlainEventButNoneOfOtherCode() {
		Disposable open = TransactionalOperator.create(new ReactiveTransactions())
			.transactional(Mono.just("lost").doOnNext(ClusterWideEventsTests::publish).then(Mono.never()))
			.subscribe();
		publish("unrelated");
		assertThat(received()).containsExactly("unrelated");
		open.dispose();
		assertThat(received()).isEmpty();
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void anApplicationWithReactiveTransactionsIsWarnedOnceIfItsStartFoundNoType(CapturedOutput output) {
		try (AnnotationConfigApplicationContext plain = EventNodes.create(Object.class)) {
			plain.registerBean(ReactiveTransactions.class, ReactiveTransactions::new);
			EventNodes.start(plain).publishEvent(new Note("one"));
			plain.publishEvent(new Note("two"));
		}
		assertThat(output).containsOnlyOnce("even from inside a reactive transaction");
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void anEventOrAMessageThatWouldChangeFailsWithItsFieldIfContentIsStrict() {
		@ClusterWide
		record Changed(Object id) {
		}
		assertThatExceptionOfType(UndeliveredException.class).isThrownBy(() -> sender.publishEvent(new Changed(7f)))
			.withMessageContaining("Changed.id would change from Float to Double");
		assertThatExceptionOfType(UndeliveredException.class)
			.isThrownBy(() -> sender.getBean(ClusterTopics.class).topic("ids", Changed.class).publish(new Changed(7f)))
			.withMessageContaining("Changed.id would change from Float to Double");
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void anEventThatCannotTravelFailsBeforeTheCommit() {
		assertFailsInTransaction(new Note("x".repeat(9_000_000)), Reason.PAYLOAD_TOO_LARGE);
		assertFailsInTransaction(new Unreadable(Thread::onSpinWait), Reason.NOT_ENCODABLE);
		assertThat(received()).isEmpty();
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void aTransactionThatCommitsAlthoughItsEventFailedSendsAGap() {
		Runnable caught = () -> assertThatExceptionOfType(UndeliveredException.class)
			.isThrownBy(() -> sender.publishEvent(new Unreadable(Thread::onSpinWait)));
		caught.run();
		transaction().executeWithoutResult((status) -> {
			publish("earlier");
			caught.run();
		});
		assertThat(received()).containsExactly("earlier", "gap in clusterboot.events");
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void anErrorHandlerThatHidesTheFailureOfAnEventCausesAGap() {
		SimpleApplicationEventMulticaster multicaster = sender.getBean(SimpleApplicationEventMulticaster.class);
		List<Throwable> hidden = new ArrayList<>();
		Runnable failing = () -> sender.publishEvent(new Unreadable(Thread::onSpinWait));
		multicaster.setErrorHandler(hidden::add);
		try {
			rollBack(TransactionDefinition.PROPAGATION_REQUIRED, failing);
			publish("rolled back");
			transaction().executeWithoutResult((status) -> failing.run());
			publish("committed");
			failing.run();
		}
		finally {
			multicaster.setErrorHandler(null);
		}
		assertThat(received()).containsExactly("rolled back", "gap in clusterboot.events", "committed",
				"gap in clusterboot.events");
		assertThat(hidden).hasSize(3).hasOnlyElementsOfType(UndeliveredException.class);
	}

	private void assertFailsInTransaction(Object event, Reason reason) {
		assertThatExceptionOfType(UndeliveredException.class)
			.isThrownBy(() -> transaction().executeWithoutResult((status) -> {
				publish("earlier");
				sender.publishEvent(event);
			}))
			.satisfies((ex) -> assertThat(ex.reason()).isEqualTo(reason));
	}

	@Test
	@Tag("slow")
	void anUnknownTypeIsSkippedAndAnUnreadableEventIsAGap() {
		@ClusterWide
		@MessageName("com.example.audit.Audited$Login")
		record Stranger() {
		}
		@ClusterWide
		record Placed(String order) {
		}
		try (AnnotationConfigApplicationContext other = EventNodes.join(sender, EventNodes.create())) {
			long before = skipped();
			other.publishEvent(new Stranger());
			other.publishEvent(new Placed("not a number"));
			other.publishEvent(new Note(END));
			assertThat(receiver.getBean(Notes.class).untilEnd()).containsExactly("gap in clusterboot.events");
			assertThat(skipped()).isEqualTo(before + 1);
		}
	}

	private static long skipped() {
		return receiver.getBean(DefaultClusterTopics.class)
			.statistics()
			.stream()
			.mapToLong(TopicStatistics::skipped)
			.sum();
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void theTraceContinuesInEventsAndTopics() throws Exception {
		BlockingQueue<String> traces = new LinkedBlockingQueue<>();
		try (TopicSubscription subscription = receiver.getBean(ClusterTopics.class)
			.topic("prices", String.class)
			.subscribe((price) -> traces.add(traceId()))) {
			subscription.ready().get(Patience.SECONDS, TimeUnit.SECONDS);
			String trace = Observation.createNotStarted("request", sender.getBean(ObservationRegistry.class))
				.observe(() -> {
					transaction().executeWithoutResult((status) -> sender.publishEvent(new Traced()));
					sender.getBean(ClusterTopics.class).topic("prices", String.class).publish("1");
					return traceId();
				});
			assertThat(received()).containsExactly(trace);
			assertThat(traces.poll(Patience.SECONDS, TimeUnit.SECONDS)).isEqualTo(trace);
		}
	}

	private static String traceId() {
		return TRACER.currentSpan().context().traceId();
	}

	@Test
	@Tag("slow")
	void tenThousandEventsOfOneTransactionArrive() {
		List<String> texts = IntStream.range(0, 10_000).mapToObj(String::valueOf).toList();
		transaction().executeWithoutResult((status) -> texts.forEach(ClusterWideEventsTests::publish));
		assertThat(received()).isEqualTo(texts);
	}

	@Test
	@Tag("slow")
	void aLazyApplicationPublishesWhileItStartsButNotAfterItHasLeft(CapturedOutput output) {
		AnnotationConfigApplicationContext other = EventNodes.create(Notes.class, EarlyAndLate.class);
		other.addBeanFactoryPostProcessor(new LazyInitializationBeanFactoryPostProcessor());
		other.getBeanDefinition("clusterWideEventsTests.EarlyAndLate").setLazyInit(false);
		try (other) {
			EventNodes.join(sender, other);
			assertThat(receiver.getBean(Notes.class).untilEnd()).containsExactly("early");
			assertThat(received()).isEmpty();
			Notes local = other.getBean(Notes.class);
			assertThat(local.untilEnd()).isEmpty();
			other.close();
			assertThat(local.texts).isEmpty();
			assertThat(output).contains("UndeliveredException: this node");
		}
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void aNodeThatLeavesSendsTheEventsOfRunningTransactionsAndFailsLaterOnes() {
		try (AnnotationConfigApplicationContext other = EventNodes.join(sender, EventNodes.create(Notes.class))) {
			CompletableFuture<Void> finished = transaction().execute((status) -> {
				other.publishEvent(new Note("running"));
				return other.getBean(DefaultClusterTopics.class).finish();
			});
			assertThat(finished).succeedsWithin(Patience.LIMIT);
			assertThatExceptionOfType(UndeliveredException.class)
				.isThrownBy(() -> transaction().executeWithoutResult((status) -> other.publishEvent(new Note("late"))))
				.matches((ex) -> ex.reason() == Reason.STOPPED);
		}
		assertThat(received()).containsExactly("running");
	}

	@Test
	@Tag("slow")
	void anAsynchronousMulticasterIsKeptAndRollbacksStillSendNothing() {
		AnnotationConfigApplicationContext other = EventNodes.create(Threads.class);
		SimpleApplicationEventMulticaster multicaster = new SimpleApplicationEventMulticaster();
		multicaster.setTaskExecutor(new SimpleAsyncTaskExecutor("own-"));
		other.registerBean("applicationEventMulticaster", SimpleApplicationEventMulticaster.class, () -> multicaster);
		try (other) {
			EventNodes.join(sender, other);
			assertThat(received()).isEmpty();
			List<String> threads = other.getBean(Threads.class).names;
			EventNodes.await(() -> !threads.isEmpty());
			assertThat(threads).singleElement().asString().startsWith("own-");
			rollBack(TransactionDefinition.PROPAGATION_REQUIRED, () -> other.publishEvent(new Note("lost")));
			other.publishEvent(new Note(END));
			assertThat(receiver.getBean(Notes.class).untilEnd()).isEmpty();
		}
	}

	@Test
	@Tag("slow")
	void aMulticasterWithAnOutboxStoresNoReceivedEvent() {
		AnnotationConfigApplicationContext other = EventNodes.create(Notes.class);
		Outbox outbox = new Outbox();
		other.registerBean("applicationEventMulticaster", Outbox.class, () -> outbox);
		try (other) {
			EventNodes.join(sender, other);
			assertThat(received()).isEmpty();
			assertThat(other.getBean(Notes.class).untilEnd()).isEmpty();
			assertThat(outbox.stored).isEmpty();
			other.publishEvent(new Note(END));
			assertThat(receiver.getBean(Notes.class).untilEnd()).isEmpty();
			assertThat(outbox.stored).containsExactly(new Note(END));
		}
	}

	@Test
	@Tag("slow")
	void aListenerThatIsAddedLaterReceivesTheTypesThatItsMemberKnows() {
		try (AnnotationConfigApplicationContext other = EventNodes.join(sender, EventNodes.create())) {
			other.publishEvent(new Note(END));
			assertThat(receiver.getBean(Notes.class).untilEnd()).isEmpty();
			List<Object> events = new CopyOnWriteArrayList<>();
			other.addApplicationListener(ApplicationListener.forPayload(events::add));
			assertThat(other.getBean(DefaultClusterTopics.class).ready()).succeedsWithin(Duration.ofSeconds(20));
			assertThat(received()).isEmpty();
			EventNodes.await(() -> events.contains(new Note(END)));
		}
	}

	@Test
	@Tag("slow")
	void aSubscriptionThatIsReadyAfterTheApplicationCausesOneGap() {
		try (AnnotationConfigApplicationContext other = EventNodes.join(sender,
				EventNodes.create(Notes.class, ReadyBeforeJoining.class))) {
			other.getBean(ReadyBeforeJoining.class).start();
			assertThat(received()).isEmpty();
			assertThat(other.getBean(Notes.class).untilEnd()).containsExactly("gap in clusterboot.events");
		}
	}

	@Test
	@Tag("slow")
	void eachContextOfAHierarchySendsAndReceivesOnce() {
		AnnotationConfigApplicationContext parent = new AnnotationConfigApplicationContext(Notes.class);
		AnnotationConfigApplicationContext other = EventNodes.create();
		AnnotationConfigApplicationContext child = new AnnotationConfigApplicationContext();
		other.setParent(parent);
		child.setParent(other);
		child.register(Notes.class, ClusterEventsAutoConfiguration.class);
		try (parent; other; child) {
			EventNodes.join(sender, other);
			child.refresh();
			publish("to all");
			assertThat(received()).containsExactly("to all");
			assertThat(parent.getBean(Notes.class).untilEnd()).containsExactly("to all");
			assertThat(child.getBean(Notes.class).untilEnd()).containsExactly("to all");
			child.publishEvent(new Note("from the child"));
			child.publishEvent(new Note(END));
			assertThat(receiver.getBean(Notes.class).untilEnd()).containsExactly("from the child");
		}
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void aChildContextThatListensOnlyForGapsReceivesThem() {
		record Gaps(List<TopicGapEvent> seen) {

			@EventListener
			@SuppressWarnings("UnusedMethod")
			void on(TopicGapEvent gap) {
				this.seen.add(gap);
			}

		}
		Gaps gaps = new Gaps(new CopyOnWriteArrayList<>());
		try (AnnotationConfigApplicationContext child = new AnnotationConfigApplicationContext()) {
			child.setParent(receiver);
			child.registerBean(Gaps.class, () -> gaps);
			child.refresh();
			transaction().executeWithoutResult((status) -> assertThatExceptionOfType(UndeliveredException.class)
				.isThrownBy(() -> publish("x".repeat(5_000_000))));
			assertThat(received()).containsExactly("gap in clusterboot.events");
			assertThat(gaps.seen()).hasSize(1);
		}
	}

	@Test
	@Tag("slow")
	void aListenerOfASupertypeReceivesTheEventsOfThePackagesOfTheApplication() {
		AnnotationConfigApplicationContext other = EventNodes.create(Audit.class);
		AutoConfigurationPackages.register(other, Audited.class.getPackageName());
		try (other) {
			EventNodes.join(sender, other);
			sender.publishEvent(new Login("ann"));
			sender.publishEvent(new Logout("bob"));
			assertThat(received()).isEmpty();
			List<Audited> events = other.getBean(Audit.class).events;
			EventNodes.await(() -> events.size() == 2);
			assertThat(events).containsExactly(new Login("ann"), new Logout("bob"));
		}
	}

	private static void publish(String text) {
		sender.publishEvent(new Note(text));
	}

	private static List<String> received() {
		publish(END);
		return receiver.getBean(Notes.class).untilEnd();
	}

	private static TransactionTemplate transaction() {
		return new TransactionTemplate(TRANSACTIONS);
	}

	private static TransactionTemplate transaction(int propagation) {
		return new TransactionTemplate(TRANSACTIONS, new DefaultTransactionDefinition(propagation));
	}

	private static void rollBack(int propagation, Runnable work) {
		transaction(propagation).executeWithoutResult((status) -> {
			work.run();
			status.setRollbackOnly();
		});
	}

	@ClusterWide
	record Note(String text) {
	}

	@ClusterWide
	sealed interface OrderEvent {

	}

	record Placed(int order) implements OrderEvent {
	}

	record Cancelled(List<String> lines) implements OrderEvent {
	}

	@ClusterWide
	enum Signal {

		STOP {

		}

	}

	@ClusterWide
	record Question() {
	}

	@ClusterWide
	record Answer() {
	}

	@ClusterWide
	record Traced() {
	}

	@ClusterWide
	record Unreadable(Runnable action) {
	}

	record Local() {
	}

	static class Notes {

		private final BlockingQueue<String> texts = new LinkedBlockingQueue<>();

		@EventListener
		void on(Note note) {
			this.texts.add(note.text());
		}

		@EventListener
		void on(TopicGapEvent gap) {
			this.texts.add("gap in " + gap.topic());
		}

		List<String> untilEnd() {
			EventNodes.await(() -> this.texts.contains(END));
			List<String> all = new ArrayList<>();
			for (String text = this.texts.remove(); !text.equals(END); text = this.texts.remove()) {
				all.add(text);
			}
			return all;
		}

	}

	record Others(Notes notes) {

		@EventListener({ OrderEvent.class, Signal.class, Local.class })
		void on(Object event) {
			this.notes.texts.add(event.toString());
		}

		@EventListener(Traced.class)
		void onTraced() {
			this.notes.texts.add(traceId());
		}

		@EventListener
		Answer on(Question question) {
			return new Answer();
		}

		@Order(1)
		@EventListener(condition = "#note.text == 'poison'")
		void fail(Note note) {
			throw new AssertionError("first listener failed");
		}

		@Order(2)
		@TransactionalEventListener(condition = "#note.text == 'poison'", fallbackExecution = true)
		void failWithoutTransaction(Note note) {
			throw new IllegalStateException("second listener failed");
		}

	}

	static class Publishers {

		private final BlockingQueue<Object> seen = new LinkedBlockingQueue<>();

		@EventListener({ Question.class, Answer.class })
		void on(Object event) {
			this.seen.add(event);
		}

		@Order(0)
		@EventListener(condition = "#note.text == 'cause'")
		Note on(Note note) {
			return new Note("effect");
		}

		@Order(0)
		@TransactionalEventListener(Local.class)
		void afterCommit() {
			publish("listener");
			transaction().executeWithoutResult((status) -> publish("listener in the old transaction"));
			rollBack(TransactionDefinition.PROPAGATION_REQUIRES_NEW, () -> publish("listener rolled back"));
			transaction(TransactionDefinition.PROPAGATION_REQUIRES_NEW)
				.executeWithoutResult((status) -> publish("listener in a new transaction"));
		}

	}

	record EarlyAndLate(ApplicationEventPublisher publisher, Notes notes) implements InitializingBean, DisposableBean {

		@Override
		public void destroy() {
			this.publisher.publishEvent(new Note("late"));
		}

		@Override
		public void afterPropertiesSet() {
			this.publisher.publishEvent(new Note("early"));
			this.publisher.publishEvent(new Note(END));
		}

	}

	/** Like that of Spring Modulith, it stores an event before it calls the listeners. */
	static class Outbox extends AbstractApplicationEventMulticaster {

		private final List<Note> stored = new CopyOnWriteArrayList<>();

		@Override
		public void multicastEvent(ApplicationEvent event) {
			multicastEvent(event, ResolvableType.forInstance(event));
		}

		@Override
		@SuppressWarnings("unchecked")
		public void multicastEvent(ApplicationEvent event, ResolvableType type) {
			if (event instanceof PayloadApplicationEvent<?> holder && holder.getPayload() instanceof Note note) {
				this.stored.add(note);
			}
			getApplicationListeners(event, type)
				.forEach((listener) -> ((ApplicationListener<ApplicationEvent>) listener).onApplicationEvent(event));
		}

	}

	record ReadyBeforeJoining(ConfigurableApplicationContext context) implements SmartLifecycle {

		@Override
		public void start() {
			this.context.publishEvent(
					new ApplicationReadyEvent(new SpringApplication(), new String[0], this.context, Duration.ZERO));
		}

		@Override
		public void stop() {
		}

		@Override
		public boolean isRunning() {
			return false;
		}

		@Override
		public int getPhase() {
			return Integer.MIN_VALUE;
		}

	}

	static class Threads {

		private final List<String> names = new CopyOnWriteArrayList<>();

		@EventListener(Note.class)
		void on() {
			this.names.add(Thread.currentThread().getName());
		}

	}

	static class Audit {

		private final List<Audited> events = new CopyOnWriteArrayList<>();

		@EventListener
		void on(Audited event) {
			this.events.add(event);
		}

	}

	/** Reactive transactions without a resource. */
	@SuppressWarnings("serial")
	static class ReactiveTransactions extends AbstractReactiveTransactionManager {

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

}
