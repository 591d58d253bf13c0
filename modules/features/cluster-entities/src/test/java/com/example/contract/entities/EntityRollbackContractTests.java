package com.example.contract.entities;

import java.io.IOException;
import java.time.Duration;
import java.util.AbstractList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import javax.sql.DataSource;

import com.example.contract.entities.EntityApplications.Database;
import com.example.contract.entities.EntityApplications.Journal;
import io.clusterboot.entities.EntityContext;
import io.clusterboot.entities.EntityLifecycle;
import io.clusterboot.messaging.HandlerFailedException;
import io.clusterboot.spring.ClusterEntities;
import io.clusterboot.spring.ClusterEntity;
import io.clusterboot.spring.PatientDefaults;
import io.clusterboot.spring.autoconfigure.entities.ClusterEntitiesAutoConfiguration;
import io.clusterboot.testsupport.Patience;
import jakarta.annotation.PreDestroy;
import jakarta.validation.ValidationException;
import jakarta.validation.constraints.Positive;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.dao.ConcurrencyFailureException;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.resilience.annotation.EnableResilientMethods;
import org.springframework.resilience.annotation.Retryable;
import org.springframework.test.context.TestPropertySource;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.transaction.reactive.AbstractReactiveTransactionManager;
import org.springframework.transaction.reactive.GenericReactiveTransaction;
import org.springframework.transaction.reactive.TransactionSynchronizationManager;
import org.springframework.transaction.reactive.TransactionalOperator;
import org.springframework.transaction.support.DefaultTransactionDefinition;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.validation.annotation.Validated;
import org.springframework.validation.beanvalidation.MethodValidationPostProcessor;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Named.named;
import static org.junit.jupiter.params.provider.Arguments.arguments;
import static org.springframework.transaction.support.TransactionSynchronizationManager.registerSynchronization;

/** Each instance starts with one item, so none are left after it is discarded. */
@SpringJUnitConfig
@TestPropertySource(properties = "clusterboot.enabled=false")
@ExtendWith(OutputCaptureExtension.class)
class EntityRollbackContractTests {

	private static final String JDBC = "transactionManager";

	/** The activation of this basket rolls back to a savepoint. */
	private static final String CATCHING_ID = "exists";

	/** The activation of this basket rolls back. */
	private static final String UNDONE_ID = "undone";

	/** The activation of this tally sets a timer. */
	private static final String TIMED_ID = "timed";

	/** The journal shows the destruction of this tally. */
	private static final String RETRIED_ID = "retried";

	@Autowired
	private ClusterEntities entities;

	@Autowired
	private Journal journal;

	private Basket basket;

	@BeforeEach
	void addAnItem(TestInfo test) {
		this.journal.lines.clear();
		this.basket = this.entities.get(Basket.class, test.getTestMethod().get().getName() + test.getDisplayName());
		this.basket.add(1);
	}

	static Stream<Way> rollbackInsideAMethodDiscardsQuietly() {
		return Stream.of(Way.TEMPLATE, Way.MANAGER, Way.SAVEPOINT, Way.COMMIT, Way.OPERATOR, Way.CALLBACK, Way.THREAD,
				Way.NAMED_TEMPLATE, Way.SAVEPOINT_IN_A_CALLBACK, Way.NAMED_OPERATOR, Way.OBJECT_FOR_A_TEMPLATE);
	}

	@ParameterizedTest
	@MethodSource
	@Tag("slow")
	@Tag("patient")
	void rollbackInsideAMethodDiscardsQuietly(Way way, CapturedOutput output) {
		assertThat(this.basket.addAndRollBack(way)).isEqualTo(2);
		assertThat(this.basket.size()).isZero();
		assertThat(this.journal.lines).doesNotContain("passivate");
		assertThat(output).doesNotContain("Entity discarded");
	}

	static Stream<Way> rollbackOfAnotherBeanDiscardsTheInstance() {
		return Stream.of(Way.PROXY_OF_A_BEAN, Way.TEMPLATE_OF_A_BEAN, Way.INTERFACE_OF_A_BEAN, Way.EVENT_FOR_A_BEAN,
				Way.BEAN_ON_A_THREAD, Way.REACTIVE_BEAN);
	}

	@ParameterizedTest
	@MethodSource
	@Tag("slow")
	@Tag("patient")
	void rollbackOfAnotherBeanDiscardsTheInstance(Way way) {
		this.basket.addAndRollBack(way);
		assertThat(this.basket.size()).isZero();
	}

	static Stream<Way> rollbackBeforeAnyChangeDiscardsTheInstance() {
		return Stream.of(Way.CALLBACK, Way.THREAD, Way.NAMED_TEMPLATE, Way.NAMED_OPERATOR, Way.OBJECT_FOR_A_TEMPLATE);
	}

	@ParameterizedTest
	@MethodSource
	@Tag("slow")
	@Tag("patient")
	void rollbackBeforeAnyChangeDiscardsTheInstance(Way way) {
		this.basket.rollBackAndAdd(way);
		assertThat(this.basket.size()).isZero();
	}

	static Stream<Way> fieldsThatMirrorNoDatabaseSurviveEachRollback() {
		return Stream.of(Way.TEMPLATE, Way.SAVEPOINT, Way.OPERATOR, Way.CALLBACK, Way.THREAD, Way.PROXY_OF_A_BEAN,
				Way.TEMPLATE_OF_A_BEAN, Way.INTERFACE_OF_A_BEAN, Way.EVENT_FOR_A_BEAN, Way.BEAN_ON_A_THREAD,
				Way.REACTIVE_BEAN);
	}

	@ParameterizedTest
	@MethodSource
	@Tag("slow")
	@Tag("patient")
	void fieldsThatMirrorNoDatabaseSurviveEachRollback(Way way) {
		Basket wishes = this.entities.get(WishList.class, way.name());
		wishes.addAndRollBack(way);
		assertThatIOException().isThrownBy(wishes::addAndThrow);
		assertThat(wishes.size()).isEqualTo(2);
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void theLogNamesTheRollbackOfAnotherBeanOnceForEachType(CapturedOutput output) {
		new ApplicationContextRunner().withUserConfiguration(Application.class)
			.withInitializer(PatientDefaults::applyTo)
			.withPropertyValues("clusterboot.enabled=false")
			.run((context) -> {
				ClusterEntities own = context.getBean(ClusterEntities.class);
				assertThatIOException().isThrownBy(own.get(Basket.class, "own")::addAndThrow);
				own.get(WishList.class, "declared").addAndRollBack(Way.PROXY_OF_A_BEAN);
				assertThat(output).doesNotContain("[entities.rollback]");
				own.get(Basket.class, "first").addAndRollBack(Way.PROXY_OF_A_BEAN);
				own.get(Basket.class, "second").addAndRollBack(Way.PROXY_OF_A_BEAN);
				assertThat(output).containsOnlyOnce("[entities.rollback]")
					.contains("OpenBasket was running", "Stock.reserve", "mirrorsDatabase = false");
				own.get(Tally.class, "third").addAndNest(false);
				assertThat(output).contains("RunningTally was running", "Stock.tryNested");
			});
	}

	@ParameterizedTest
	@CsvSource({ "true, 1, 100", "false, 1, 100", "true, 10000, 100", "true, 100, 0" })
	@Tag("slow")
	@Tag("patient")
	void theTransactionOfAHelperDiscardsWhateverItsCallbackChanges(boolean annotated, int rows, int amount) {
		Ledger ledger = this.entities.get(Ledger.class, annotated + "/" + rows);
		ledger.open(rows);
		ledger.bookAndFail(amount, annotated);
		assertThat(ledger.total()).isZero();
	}

	static Stream<Named<Consumer<Ledger>>> aChangeDuringTheTransactionOfABeanIsDiscarded() {
		return Stream.of(named("steps", Ledger::failInSteps), named("state", Ledger::failWithState));
	}

	@ParameterizedTest
	@MethodSource
	@Tag("slow")
	@Tag("patient")
	void aChangeDuringTheTransactionOfABeanIsDiscarded(Consumer<Ledger> change, TestInfo test) {
		Ledger ledger = this.entities.get(Ledger.class, test.getDisplayName());
		ledger.open(1);
		change.accept(ledger);
		assertThat(ledger.total()).isZero();
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void helperThatIsNoBeanDiscardsTheInstance() {
		Visits visits = this.entities.get(Visits.class, "plain");
		assertThat(List.of(visits.checkAndCount(), visits.checkAndCount())).containsExactly(1, 1);
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void templateOfAnotherBeanDiscardsAnInstanceThatHasNone() {
		Tally tally = this.entities.get(Tally.class, "trying");
		assertThat(List.of(tally.addAndTryOut(), tally.addAndTryOut())).containsExactly(1, 1);
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void nestedTransactionOfAnotherBeanDiscardsTheInstance() {
		Tally tally = this.entities.get(Tally.class, "nesting");
		assertThat(List.of(tally.addAndNest(false), tally.addAndNest(true), tally.addAndNest(false))).containsExactly(1,
				1, 1);
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void aCallReadsNoField() {
		Ledger ledger = this.entities.get(Ledger.class, "lazy");
		ledger.bookAndFail(0, true);
		assertThat(ledger.total()).isZero();
		assertThat(this.journal.lines).doesNotContain("query");
	}

	static Stream<Arguments> rollbackOnAnotherThreadCountsIfTheCallMayHaveCausedIt() {
		return Stream.of(arguments(Elsewhere.EARLIER, false, 1), arguments(Elsewhere.READ_ONLY, false, 1),
				arguments(Elsewhere.OTHER_ENTITY, false, 1), arguments(Elsewhere.OTHER_ENTITY, true, 1),
				arguments(Elsewhere.DECLARED_ENTITY, false, 1), arguments(Elsewhere.REQUEST, false, 1),
				arguments(Elsewhere.REQUEST, true, 0), arguments(Elsewhere.THREAD, false, 0),
				arguments(Elsewhere.THREAD, true, 0));
	}

	@ParameterizedTest
	@MethodSource
	@Tag("slow")
	@Tag("patient")
	void rollbackOnAnotherThreadCountsIfTheCallMayHaveCausedIt(Elsewhere where, boolean asynchronous, int guests,
			@Autowired Door door, @Autowired Stock stock, @Autowired PlatformTransactionManager transactionManager) {
		Lobby lobby = this.entities.get(Lobby.class, where.name() + asynchronous);
		Runnable rollBack = switch (where) {
			case EARLIER -> {
				TransactionStatus earlier = transactionManager.getTransaction(null);
				yield () -> transactionManager.rollback(earlier);
			}
			case READ_ONLY -> () -> assertThatThrownBy(stock::find).hasMessage("unknown");
			case OTHER_ENTITY -> () -> this.basket.addAndRollBack(Way.PROXY_OF_A_BEAN);
			case DECLARED_ENTITY ->
				() -> this.entities.get(WishList.class, where.name()).addAndRollBack(Way.PROXY_OF_A_BEAN);
			case REQUEST -> () -> {
				RequestContextHolder.setRequestAttributes(new ServletRequestAttributes(new MockHttpServletRequest()));
				stock.tryOut();
				RequestContextHolder.resetRequestAttributes();
			};
			case THREAD -> stock::tryOut;
		};
		CompletableFuture<Void> call = asynchronous ? lobby.enterLater() : CompletableFuture.runAsync(lobby::enter);
		await().atMost(Patience.LIMIT).until(() -> !door.waiting.isEmpty());
		rollBack.run();
		door.waiting.remove().complete(null);
		call.join();
		assertThat(lobby.guests()).isEqualTo(guests);
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void rollbackThatFollowsTheResultKeepsTheInstance() {
		this.basket.addAndRollBack(Way.AFTER_A_TASK);
		await().atMost(Patience.LIMIT).until(() -> this.journal.lines.contains("rolled back"));
		assertThat(this.basket.size()).isEqualTo(3);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	@Tag("slow")
	@Tag("patient")
	void rollbackWhileAnEntityIsIdleLeavesItsPassivation(boolean asynchronous) {
		Journal own = new Journal();
		new ApplicationContextRunner().withUserConfiguration(Application.class)
			.withInitializer(PatientDefaults::applyTo)
			.withPropertyValues("clusterboot.enabled=false")
			.withBean("own", Journal.class, () -> own, (definition) -> definition.setPrimary(true))
			.run((context) -> {
				Basket idle = context.getBean(ClusterEntities.class).get(Basket.class, "idle");
				assertThat(asynchronous ? idle.sizeLater().join() : idle.size()).isZero();
				context.getBean(Stock.class).tryOut();
			});
		assertThat(own.lines).containsExactly("passivate");
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	@Tag("slow")
	@Tag("patient")
	void cancelledTransactionDiscardsBeforeItsRollbackHasEnded(boolean onAnotherThread, @Autowired Reactive reactive) {
		Lobby lobby = this.entities.get(Lobby.class, "cancelled " + onAnotherThread);
		reactive.rollback = Mono.never();
		try {
			lobby.enterAndGiveUp(onAnotherThread).block();
			assertThat(lobby.guests()).isZero();
		}
		finally {
			reactive.rollback = Mono.empty();
		}
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void retryAfterARollbackOnAnotherThreadRunsWithNewlyLoadedFields() {
		assertThat(this.entities.get(Tally.class, "elsewhere").addOnAnotherThread(5)).isEqualTo(5);
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void timersOfADiscardedInstanceAreSetAgainWithoutAFurtherCall(CapturedOutput output) {
		assertThatIOException().isThrownBy(this.entities.get(Tally.class, TIMED_ID)::refuse);
		await().atMost(Patience.LIMIT).until(() -> this.journal.lines.contains("due"));
		assertThat(this.journal.lines).containsExactly("activate", "refused", "activate", "due");
		assertThat(output).doesNotContain("Timers dropped");
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void declaredExceptionWithARollbackArrivesAndDiscards() {
		assertThatIOException().isThrownBy(this.basket::addAndThrow);
		assertThat(this.basket.size()).isZero();
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void reactiveTransactionDiscardsOnlyIfItRollsBack() throws IOException {
		Tally tally = this.entities.get(Tally.class, "t");
		assertThat(tally.count(false).block()).isEqualTo(1);
		assertThat(tally.count(false).block()).isEqualTo(2);
		assertThatThrownBy(tally.count(true)::block).hasCauseInstanceOf(IOException.class);
		assertThat(tally.count(false).block()).isEqualTo(1);
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void annotatedRetryRunsWithNewlyLoadedFields(CapturedOutput output) {
		Tally tally = this.entities.get(Tally.class, RETRIED_ID);
		assertThat(tally.addAtSecondAttempt(5)).isEqualTo(5);
		assertThat(tally.addAtSecondAttempt(1)).isOne();
		assertThat(this.journal.lines).containsExactly("activate", "attempt", "activate", "attempt", "destroy",
				"destroy", "activate", "attempt");
		assertThat(output).doesNotContain("writes after its own rollback");
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void reactiveRetryIsRefusedAfterARollback(CapturedOutput output) {
		assertThatExceptionOfType(HandlerFailedException.class)
			.isThrownBy(this.entities.get(Tally.class, "reactive").addLater(5)::block);
		assertThat(output).contains("is not retried after a rollback");
		assertThat(this.journal.lines).containsOnlyOnce("attempt");
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void furtherTransactionAfterACaughtRollbackRunsWithAWarning(CapturedOutput output) {
		this.basket.addAndRollBack(Way.COMPENSATION);
		assertThat(this.journal.lines).contains("noted");
		assertThat(output).contains("An entity writes after its own rollback");
		assertThat(this.basket.size()).isZero();
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void activationMayCatchItsOwnRollback() {
		Basket existing = this.entities.get(Basket.class, CATCHING_ID);
		existing.add(2);
		assertThat(existing.size()).isEqualTo(2);
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void rollbackFailsAnActivation() {
		assertThatThrownBy(this.entities.get(Basket.class, UNDONE_ID)::size).hasMessageContaining("has rolled back");
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void timerRunsInTheTransactionOfRunTimer() {
		this.basket.addAndRollBack(Way.TIMER);
		await().until(() -> this.journal.lines.contains("marked"));
		assertThat(this.basket.size()).isZero();
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void refusedArgumentArrivesAsDeclaredAndKeepsTheInstance() {
		assertThatExceptionOfType(ValidationException.class).isThrownBy(() -> this.basket.add(-1))
			.withMessageContaining("add.");
		assertThat(this.basket.size()).isOne();
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void missingConnectionKeepsTheInstance() {
		assertThatExceptionOfType(HandlerFailedException.class).isThrownBy(this.basket::addOffline)
			.withMessageContaining("CannotCreateTransactionException");
		assertThat(this.basket.size()).isOne();
	}

	interface Basket {

		void add(@Positive int items) throws ValidationException;

		int addAndRollBack(Way way);

		void rollBackAndAdd(Way way);

		void addAndThrow() throws IOException;

		void addOffline();

		CompletableFuture<Integer> sizeLater();

		int size();

	}

	@Validated
	@ClusterEntity(Basket.class)
	static class OpenBasket implements Basket, EntityLifecycle {

		private final TransactionTemplate template;

		private final TransactionalOperator operator;

		private final TransactionalOperator namedOperator;

		private final Stock stock;

		private final Journal journal;

		@Autowired
		private Names names;

		private EntityContext context;

		private int size;

		OpenBasket(DataSource database, Reactive reactive, Stock stock, Journal journal) {
			this.template = new TransactionTemplate(new DataSourceTransactionManager(database));
			this.operator = TransactionalOperator.create(reactive);
			DefaultTransactionDefinition named = new DefaultTransactionDefinition();
			named.setName("add");
			this.namedOperator = TransactionalOperator.create(reactive, named);
			this.stock = stock;
			this.journal = journal;
		}

		@Override
		@Transactional(JDBC)
		public void activate(EntityContext context) {
			this.context = context;
			if (context.id().equals(CATCHING_ID)) {
				this.template.executeWithoutResult((status) -> status.rollbackToSavepoint(status.createSavepoint()));
			}
			if (context.id().equals(UNDONE_ID)) {
				mark();
			}
		}

		@Override
		@Transactional(JDBC)
		public void runTimer(Runnable task) {
			task.run();
		}

		@Override
		public void passivate() {
			this.journal.lines.add("passivate");
		}

		@Override
		@Transactional(JDBC)
		public void add(int items) {
			this.size += items;
		}

		@Override
		public int addAndRollBack(Way way) {
			this.size++;
			way.rollBack.accept(this);
			return this.size;
		}

		@Override
		public void rollBackAndAdd(Way way) {
			way.rollBack.accept(this);
			this.size++;
		}

		private void rollBack() {
			this.template.executeWithoutResult(TransactionStatus::setRollbackOnly);
		}

		private void mark() {
			TransactionAspectSupport.currentTransactionStatus().setRollbackOnly();
			this.journal.lines.add("marked");
		}

		@Override
		@Transactional(transactionManager = JDBC, rollbackFor = IOException.class)
		public void addAndThrow() throws IOException {
			this.size++;
			throw new IOException("sold out");
		}

		@Override
		@Transactional("offline")
		public void addOffline() {
			this.size++;
		}

		@Override
		public CompletableFuture<Integer> sizeLater() {
			return CompletableFuture.completedFuture(this.size);
		}

		@Override
		public int size() {
			return this.size;
		}

	}

	/** How a method of a basket causes a rollback. */
	enum Way {

		TEMPLATE(OpenBasket::rollBack),

		MANAGER((basket) -> {
			PlatformTransactionManager manager = basket.template.getTransactionManager();
			manager.rollback(manager.getTransaction(null));
		}),

		SAVEPOINT((basket) -> basket.template
			.executeWithoutResult((status) -> status.rollbackToSavepoint(status.createSavepoint()))),

		COMMIT((basket) -> assertThat(catchThrowable(
				() -> basket.template.executeWithoutResult((status) -> registerSynchronization(new FailingFlush()))))
			.hasMessage("stale")),

		CALLBACK((basket) -> basket.stock.inTransaction(basket::mark)),

		THREAD((basket) -> CompletableFuture.runAsync(basket::rollBack).join()),

		OPERATOR((basket) -> basket.operator.execute((status) -> Mono.fromRunnable(status::setRollbackOnly))
			.blockLast()),

		NAMED_OPERATOR((basket) -> basket.namedOperator.execute((status) -> Mono.fromRunnable(status::setRollbackOnly))
			.blockLast()),

		OBJECT_FOR_A_TEMPLATE((basket) -> basket.stock.tryToSave(List.of(basket.size))),

		EVENT_FOR_A_BEAN((basket) -> assertThatThrownBy(() -> basket.stock.append(new Added("tea"))).hasMessage("tea")),

		COMPENSATION((basket) -> {
			basket.rollBack();
			basket.template.executeWithoutResult((status) -> basket.journal.lines.add("noted"));
		}),

		AFTER_A_TASK((basket) -> {
			CompletableFuture<Void> unused = basket.context.submit(() -> basket.size++)
				.thenRun(basket.stock::tryOut)
				.thenRun(() -> basket.journal.lines.add("rolled back"));
		}),

		TIMER((basket) -> basket.context.schedule(Duration.ZERO, basket::mark)),

		PROXY_OF_A_BEAN((basket) -> assertThatThrownBy(() -> basket.stock.reserve("tea")).hasMessage("tea")),

		TEMPLATE_OF_A_BEAN((basket) -> basket.stock.tryOut()),

		INTERFACE_OF_A_BEAN((basket) -> assertThatThrownBy(() -> basket.names.save("tea")).hasMessage("duplicate")),

		BEAN_ON_A_THREAD((basket) -> CompletableFuture.runAsync(basket.stock::tryOut).join()),

		REACTIVE_BEAN((basket) -> basket.stock.reserveLater().onErrorComplete().block()),

		NAMED_TEMPLATE((basket) -> {
			TransactionTemplate named = new TransactionTemplate(basket.template.getTransactionManager());
			named.setName("add");
			named.executeWithoutResult(TransactionStatus::setRollbackOnly);
		}),

		SAVEPOINT_IN_A_CALLBACK((basket) -> basket.stock.inTransaction(() -> {
			TransactionStatus status = TransactionAspectSupport.currentTransactionStatus();
			status.rollbackToSavepoint(status.createSavepoint());
		}));

		@SuppressWarnings("ImmutableEnumChecker") // no lambda captures anything
		private final Consumer<OpenBasket> rollBack;

		Way(Consumer<OpenBasket> rollBack) {
			this.rollBack = rollBack;
		}

	}

	interface WishList extends Basket {

	}

	@ClusterEntity(value = WishList.class, mirrorsDatabase = false)
	static class OpenWishList extends OpenBasket implements WishList {

		OpenWishList(DataSource database, Reactive reactive, Stock stock, Journal journal) {
			super(database, reactive, stock, journal);
		}

	}

	/** Where a transaction rolls back while a call of a lobby waits. */
	enum Elsewhere {

		EARLIER, READ_ONLY, OTHER_ENTITY, DECLARED_ENTITY, REQUEST, THREAD

	}

	interface Lobby {

		void enter();

		CompletableFuture<Void> enterLater();

		Mono<Void> enterAndGiveUp(boolean onAnotherThread);

		int guests();

	}

	@ClusterEntity(Lobby.class)
	static class OpenLobby implements Lobby {

		@Autowired
		private Door door;

		@Autowired
		private Reactive reactive;

		private int guests;

		@Override
		public void enter() {
			enterLater().join();
		}

		@Override
		public CompletableFuture<Void> enterLater() {
			this.guests++;
			CompletableFuture<Void> opened = new CompletableFuture<>();
			this.door.waiting.add(opened);
			return opened;
		}

		@Override
		public Mono<Void> enterAndGiveUp(boolean onAnotherThread) {
			this.guests++;
			// On the thread that begins the transaction, so the time is up only after
			// that
			CompletableFuture<Boolean> timeIsUp = new CompletableFuture<>();
			return Mono.<Void>never()
				.doOnRequest((count) -> timeIsUp.completeAsync(() -> true, Schedulers.single()::schedule))
				.as(TransactionalOperator.create(this.reactive)::transactional)
				.subscribeOn(onAnotherThread ? Schedulers.parallel() : Schedulers.immediate())
				.timeout(Mono.fromFuture(timeIsUp), Mono.empty());
		}

		@Override
		public int guests() {
			return this.guests;
		}

	}

	static class Door {

		final Queue<CompletableFuture<Void>> waiting = new ConcurrentLinkedQueue<>();

	}

	interface Tally {

		int addAndTryOut();

		int addAndNest(boolean ownSavepoint);

		void refuse() throws IOException;

		Mono<Integer> count(boolean fail) throws IOException;

		int addAtSecondAttempt(int amount);

		Mono<Integer> addLater(int amount);

		int addOnAnotherThread(int amount);

	}

	@ClusterEntity(Tally.class)
	static class RunningTally implements Tally, EntityLifecycle {

		@Autowired
		private Journal journal;

		private int count;

		@Autowired
		private Stock stock;

		private String id;

		@Override
		public void activate(EntityContext context) {
			this.id = context.id();
			this.journal.lines.add("activate");
			if (this.id.equals(TIMED_ID)) {
				boolean again = this.journal.lines.contains("refused");
				context.schedule(again ? Duration.ZERO : Duration.ofHours(1), () -> this.journal.lines.add("due"));
			}
		}

		@Override
		public int addAndTryOut() {
			this.stock.tryOut();
			return ++this.count;
		}

		@Override
		@Transactional(JDBC)
		public int addAndNest(boolean ownSavepoint) {
			assertThatThrownBy(this.stock::tryNested).hasMessage("duplicate");
			if (ownSavepoint) {
				TransactionStatus status = TransactionAspectSupport.currentTransactionStatus();
				status.rollbackToSavepoint(status.createSavepoint());
			}
			return ++this.count;
		}

		@Override
		@Transactional(transactionManager = JDBC, rollbackFor = IOException.class)
		public void refuse() throws IOException {
			this.journal.lines.add("refused");
			throw new IOException("too low");
		}

		@PreDestroy
		void destroy() {
			if (this.id.equals(RETRIED_ID)) {
				this.journal.lines.add("destroy");
			}
		}

		@Override
		@Transactional("reactive")
		@Retryable(delay = 1)
		public Mono<Integer> addLater(int amount) {
			return Mono.fromCallable(() -> addAtSecondAttempt(amount));
		}

		@Override
		@Transactional(transactionManager = "reactive", rollbackFor = IOException.class)
		public Mono<Integer> count(boolean fail) {
			this.count++;
			return fail ? Mono.error(new IOException("full")) : Mono.just(this.count);
		}

		@Override
		@Retryable(delay = 1)
		public int addOnAnotherThread(int amount) {
			this.count += amount;
			if (!this.journal.lines.contains("attempt")) {
				this.journal.lines.add("attempt");
				CompletableFuture.runAsync(() -> this.stock.reserve("tea")).join();
			}
			return this.count;
		}

		@Override
		@Transactional(JDBC)
		@Retryable(delay = 1)
		public int addAtSecondAttempt(int amount) {
			this.count += amount;
			this.journal.lines.add("attempt");
			if (this.journal.lines.size() == 2) {
				throw new ConcurrencyFailureException("conflict");
			}
			return this.count;
		}

	}

	interface Ledger {

		void open(int rows);

		void bookAndFail(int amount, boolean annotated);

		void failInSteps();

		void failWithState();

		int total();

	}

	@ClusterEntity(Ledger.class)
	static class OpenLedger implements Ledger {

		private final Map<Integer, Row> rows = new HashMap<>();

		private final byte[] marks = new byte[20_000];

		final List<Integer> history = new AbstractList<>() {

			@Override
			public Integer get(int index) {
				throw new IndexOutOfBoundsException(index);
			}

			@Override
			public int size() {
				OpenLedger.this.journal.lines.add("query");
				return 0;
			}

		};

		@Autowired
		private Journal journal;

		@Autowired
		private Stock stock;

		@Override
		public void open(int rows) {
			IntStream.range(0, rows).forEach((row) -> this.rows.put(row, new Row(new AtomicInteger(1))));
		}

		@Override
		public void bookAndFail(int amount, boolean annotated) {
			Consumer<Runnable> helper = annotated ? this.stock::inTransaction : this.stock::inTemplate;
			assertThatThrownBy(() -> helper.accept(() -> {
				this.rows.values().forEach((row) -> row.amount().addAndGet(amount));
				throw new IllegalStateException("declined");
			})).hasMessage("declined");
		}

		@Override
		public void failInSteps() {
			this.stock.runAndRollBack(() -> this.marks[this.marks.length - 1]++);
		}

		@Override
		public void failWithState() {
			this.stock.raiseAndRollBack(this.rows.get(0));
		}

		@Override
		public int total() {
			return this.rows.values().stream().mapToInt((row) -> row.amount().get()).sum();
		}

	}

	interface Visits {

		int checkAndCount();

	}

	@ClusterEntity(Visits.class)
	static class CountedVisits implements Visits {

		private final List<Check> checks;

		private int count;

		CountedVisits(PlatformTransactionManager transactionManager) {
			this.checks = List.of(new Check(new TransactionTemplate(transactionManager)));
		}

		@Override
		public int checkAndCount() {
			this.checks.get(0).template().executeWithoutResult(TransactionStatus::setRollbackOnly);
			return ++this.count;
		}

	}

	record Check(TransactionTemplate template) {
	}

	interface Event {

		String item();

	}

	record Added(String item) implements Event {
	}

	record Row(AtomicInteger amount) {
	}

	/** It has a proxy of the JDK, as a repository does. */
	interface Names {

		void save(CharSequence name);

	}

	static class UniqueNames implements Names {

		@Override
		@Transactional(JDBC)
		public void save(CharSequence name) {
			throw new IllegalStateException("duplicate");
		}

	}

	static class Stock {

		@Autowired
		private PlatformTransactionManager transactionManager;

		@Transactional(JDBC)
		void reserve(String item) {
			throw new IllegalStateException(item);
		}

		@Transactional(transactionManager = JDBC, readOnly = true)
		void find() {
			throw new IllegalStateException("unknown");
		}

		@Transactional("reactive")
		Mono<Void> reserveLater() {
			return Mono.error(new IllegalStateException("sold out"));
		}

		@Transactional(JDBC)
		void inTransaction(Runnable work) {
			work.run();
		}

		@Transactional(transactionManager = JDBC, propagation = Propagation.NESTED)
		void tryNested() {
			throw new IllegalStateException("duplicate");
		}

		void inTemplate(Runnable work) {
			new TransactionTemplate(this.transactionManager).executeWithoutResult((status) -> work.run());
		}

		@Transactional(JDBC)
		void append(Event event) {
			reserve(event.item());
		}

		@Transactional(JDBC)
		void runAndRollBack(Runnable... steps) {
			List.of(steps).forEach(Runnable::run);
			TransactionAspectSupport.currentTransactionStatus().setRollbackOnly();
		}

		@Transactional(JDBC)
		void raiseAndRollBack(Row row) {
			runAndRollBack(row.amount()::incrementAndGet);
		}

		void tryToSave(List<Integer> sizes) {
			sizes.forEach((size) -> tryOut());
		}

		void tryOut() {
			new TransactionTemplate(this.transactionManager).executeWithoutResult(TransactionStatus::setRollbackOnly);
		}

	}

	static class FailingFlush implements TransactionSynchronization {

		@Override
		public void beforeCommit(boolean readOnly) {
			throw new ConcurrencyFailureException("stale");
		}

	}

	/** It continues on another thread, as a driver does. */
	static class Reactive extends AbstractReactiveTransactionManager {

		volatile Mono<Void> rollback = Mono.empty();

		@Override
		protected Object doGetTransaction(TransactionSynchronizationManager manager) {
			return new Object();
		}

		@Override
		protected Mono<Void> doBegin(TransactionSynchronizationManager manager, Object transaction,
				TransactionDefinition definition) {
			return Mono.<Void>empty().publishOn(Schedulers.single());
		}

		@Override
		protected Mono<Void> doCommit(TransactionSynchronizationManager manager, GenericReactiveTransaction status) {
			return Mono.empty();
		}

		@Override
		protected Mono<Void> doRollback(TransactionSynchronizationManager manager, GenericReactiveTransaction status) {
			return this.rollback;
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableResilientMethods
	@ImportAutoConfiguration(ClusterEntitiesAutoConfiguration.class)
	@Import({ Database.class, Journal.class, Stock.class, OpenBasket.class, RunningTally.class, OpenLedger.class,
			CountedVisits.class, OpenWishList.class, OpenLobby.class, Door.class, UniqueNames.class,
			MethodValidationPostProcessor.class })
	static class Application {

		@Bean
		Reactive reactive() {
			return new Reactive();
		}

		@Bean
		PlatformTransactionManager offline() {
			return new DataSourceTransactionManager(new DriverManagerDataSource("jdbc:h2:mem:absent;IFEXISTS=TRUE"));
		}

	}

}
