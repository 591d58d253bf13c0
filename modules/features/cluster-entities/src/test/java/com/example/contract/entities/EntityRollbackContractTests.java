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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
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
import static org.springframework.transaction.support.TransactionSynchronizationManager.registerSynchronization;

/** Each instance starts with one item, so none are left after it is discarded. */
@SpringJUnitConfig
@TestPropertySource(properties = "clusterboot.enabled=false")
@ExtendWith(OutputCaptureExtension.class)
class EntityRollbackContractTests {

	private static final String JDBC = "transactionManager";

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

	@ParameterizedTest
	@ValueSource(strings = { "template", "manager", "savepoint", "commit", "operator", "callback", "thread",
			"named template", "savepoint in a callback", "named operator", "object for a template" })
	@Tag("slow")
	@Tag("patient")
	void rollbackInsideAMethodDiscardsQuietly(String way, CapturedOutput output) {
		assertThat(this.basket.addAndRollBack(way)).isEqualTo(2);
		assertThat(this.basket.size()).isZero();
		assertThat(this.journal.lines).doesNotContain("passivate");
		assertThat(output).doesNotContain("Entity discarded");
	}

	@ParameterizedTest
	@ValueSource(strings = { "proxy of a bean", "template of a bean", "interface of a bean", "event for a bean",
			"bean on a thread", "reactive bean" })
	@Tag("slow")
	@Tag("patient")
	void rollbackOfAnotherBeanDiscardsTheInstance(String way) {
		this.basket.addAndRollBack(way);
		assertThat(this.basket.size()).isZero();
	}

	@ParameterizedTest
	@ValueSource(strings = { "callback", "thread", "named template", "named operator", "object for a template" })
	@Tag("slow")
	@Tag("patient")
	void rollbackBeforeAnyChangeDiscardsTheInstance(String way) {
		this.basket.rollBackAndAdd(way);
		assertThat(this.basket.size()).isZero();
	}

	@ParameterizedTest
	@ValueSource(strings = { "template", "savepoint", "operator", "callback", "thread", "proxy of a bean",
			"template of a bean", "interface of a bean", "event for a bean", "bean on a thread", "reactive bean" })
	@Tag("slow")
	@Tag("patient")
	void fieldsThatMirrorNoDatabaseSurviveEachRollback(String way) {
		Basket wishes = this.entities.get(WishList.class, way);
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
				own.get(WishList.class, "declared").addAndRollBack("proxy of a bean");
				assertThat(output).doesNotContain("[entities.rollback]");
				own.get(Basket.class, "first").addAndRollBack("proxy of a bean");
				own.get(Basket.class, "second").addAndRollBack("proxy of a bean");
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

	@ParameterizedTest
	@ValueSource(strings = { "steps", "state" })
	@Tag("slow")
	@Tag("patient")
	void aChangeDuringTheTransactionOfABeanIsDiscarded(String way) {
		Ledger ledger = this.entities.get(Ledger.class, way);
		ledger.open(1);
		ledger.failIn(way);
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

	@ParameterizedTest
	@CsvSource({ "earlier, false, 1", "read-only, false, 1", "other entity, false, 1", "other entity, true, 1",
			"declared entity, false, 1", "request, false, 1", "request, true, 0", "thread, false, 0",
			"thread, true, 0" })
	@Tag("slow")
	@Tag("patient")
	void rollbackOnAnotherThreadCountsIfTheCallMayHaveCausedIt(String way, boolean asynchronous, int guests,
			@Autowired Door door, @Autowired Stock stock, @Autowired PlatformTransactionManager transactionManager) {
		Lobby lobby = this.entities.get(Lobby.class, way + asynchronous);
		TransactionStatus earlier = way.equals("earlier") ? transactionManager.getTransaction(null) : null;
		CompletableFuture<Void> call = asynchronous ? lobby.enterLater() : CompletableFuture.runAsync(lobby::enter);
		await().atMost(Patience.LIMIT).until(() -> !door.waiting.isEmpty());
		switch (way) {
			case "earlier" -> transactionManager.rollback(earlier);
			case "read-only" -> assertThatThrownBy(stock::find).hasMessage("unknown");
			case "other entity" -> this.basket.addAndRollBack("proxy of a bean");
			case "declared entity" -> this.entities.get(WishList.class, way).addAndRollBack("proxy of a bean");
			case "request" -> {
				RequestContextHolder.setRequestAttributes(new ServletRequestAttributes(new MockHttpServletRequest()));
				stock.tryOut();
				RequestContextHolder.resetRequestAttributes();
			}
			default -> stock.tryOut();
		}
		door.waiting.remove().complete(null);
		call.join();
		assertThat(lobby.guests()).isEqualTo(guests);
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void rollbackThatFollowsTheResultKeepsTheInstance() {
		this.basket.addAndRollBack("after a task");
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
		assertThatIOException().isThrownBy(this.entities.get(Tally.class, "timed")::refuse);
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
		Tally tally = this.entities.get(Tally.class, "retried");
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
		this.basket.addAndRollBack("compensation");
		assertThat(this.journal.lines).contains("noted");
		assertThat(output).contains("An entity writes after its own rollback");
		assertThat(this.basket.size()).isZero();
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void activationMayCatchItsOwnRollback() {
		Basket existing = this.entities.get(Basket.class, "exists");
		existing.add(2);
		assertThat(existing.size()).isEqualTo(2);
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void rollbackFailsAnActivation() {
		assertThatThrownBy(this.entities.get(Basket.class, "undone")::size).hasMessageContaining("has rolled back");
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void timerRunsInTheTransactionOfRunTimer() {
		this.basket.addAndRollBack("timer");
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

		int addAndRollBack(String way);

		void rollBackAndAdd(String way);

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
			if (context.id().equals("exists")) {
				this.template.executeWithoutResult((status) -> status.rollbackToSavepoint(status.createSavepoint()));
			}
			if (context.id().equals("undone")) {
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
		public int addAndRollBack(String way) {
			this.size++;
			rollBackBy(way);
			return this.size;
		}

		@Override
		public void rollBackAndAdd(String way) {
			rollBackBy(way);
			this.size++;
		}

		private void rollBackBy(String way) {
			PlatformTransactionManager manager = this.template.getTransactionManager();
			switch (way) {
				case "template" -> rollBack();
				case "manager" -> manager.rollback(manager.getTransaction(null));
				case "savepoint" -> this.template
					.executeWithoutResult((status) -> status.rollbackToSavepoint(status.createSavepoint()));
				case "commit" -> assertThat(catchThrowable(() -> this.template
					.executeWithoutResult((status) -> registerSynchronization(new FailingFlush()))))
					.hasMessage("stale");
				case "callback" -> this.stock.inTransaction(this::mark);
				case "thread" -> CompletableFuture.runAsync(this::rollBack).join();
				case "operator" ->
					this.operator.execute((status) -> Mono.fromRunnable(status::setRollbackOnly)).blockLast();
				case "named operator" ->
					this.namedOperator.execute((status) -> Mono.fromRunnable(status::setRollbackOnly)).blockLast();
				case "object for a template" -> this.stock.tryToSave(List.of(this.size));
				case "event for a bean" ->
					assertThatThrownBy(() -> this.stock.append(new Added("tea"))).hasMessage("tea");
				case "compensation" -> {
					rollBack();
					this.template.executeWithoutResult((status) -> this.journal.lines.add("noted"));
				}

				case "after a task" -> {
					CompletableFuture<Void> unused = this.context.submit(() -> this.size++)
						.thenRun(this.stock::tryOut)
						.thenRun(() -> this.journal.lines.add("rolled back"));
				}
				case "timer" -> this.context.schedule(Duration.ZERO, this::mark);
				case "proxy of a bean" -> assertThatThrownBy(() -> this.stock.reserve("tea")).hasMessage("tea");
				case "template of a bean" -> this.stock.tryOut();
				case "interface of a bean" -> assertThatThrownBy(() -> this.names.save("tea")).hasMessage("duplicate");
				case "bean on a thread" -> CompletableFuture.runAsync(this.stock::tryOut).join();
				case "reactive bean" -> this.stock.reserveLater().onErrorComplete().block();
				case "named template" -> {
					TransactionTemplate named = new TransactionTemplate(manager);
					named.setName("add");
					named.executeWithoutResult(TransactionStatus::setRollbackOnly);
				}
				case "savepoint in a callback" -> this.stock.inTransaction(() -> {
					TransactionStatus status = TransactionAspectSupport.currentTransactionStatus();
					status.rollbackToSavepoint(status.createSavepoint());
				});
				default -> throw new IllegalArgumentException(way);
			}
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

	interface WishList extends Basket {

	}

	@ClusterEntity(value = WishList.class, mirrorsDatabase = false)
	static class OpenWishList extends OpenBasket implements WishList {

		OpenWishList(DataSource database, Reactive reactive, Stock stock, Journal journal) {
			super(database, reactive, stock, journal);
		}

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
			CompletableFuture<Boolean> timeIsUp = new CompletableFuture<>();
			return Mono.<Void>never()
				.doOnRequest((count) -> timeIsUp.completeAsync(() -> true))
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
			if (this.id.equals("timed")) {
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
			if (this.id.equals("retried")) {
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

		void failIn(String way);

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
		public void failIn(String way) {
			if (way.equals("steps")) {
				this.stock.runAndRollBack(() -> this.marks[this.marks.length - 1]++);
			}
			else {
				this.stock.raiseAndRollBack(this.rows.get(0));
			}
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
			return Mono.<Void>empty().publishOn(Schedulers.parallel());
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
