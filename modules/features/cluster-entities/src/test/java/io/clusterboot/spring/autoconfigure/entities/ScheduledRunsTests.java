package io.clusterboot.spring.autoconfigure.entities;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import javax.sql.DataSource;

import com.example.contract.Members;
import com.zaxxer.hikari.HikariDataSource;
import io.clusterboot.entities.EntityContext;
import io.clusterboot.entities.EntityIds;
import io.clusterboot.entities.EntityLifecycle;
import io.clusterboot.internal.assembly.OwnershipServices;
import io.clusterboot.internal.runtime.ClusterRuntime;
import io.clusterboot.spring.ClusterEntities;
import io.clusterboot.spring.ClusterEntity;
import io.clusterboot.spring.autoconfigure.actuate.ClusterEndpointAutoConfiguration;
import io.clusterboot.spring.autoconfigure.actuate.ClusterEndpointWebExtension;
import io.clusterboot.spring.autoconfigure.metrics.ClusterOwnershipMetricsAutoConfiguration;
import io.clusterboot.testsupport.Patience;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import jakarta.persistence.EntityManagerFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Primary;
import org.springframework.core.task.TaskDecorator;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.context.request.RequestContextHolder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.awaitility.Awaitility.await;

/**
 * Tests for the scheduled runs of entities. {@code ScheduleContractTests} has the rules
 * that they share with jobs.
 */
@ExtendWith(OutputCaptureExtension.class)
class ScheduledRunsTests {

	private static final String LOCAL = "clusterboot.enabled=false";

	private static final String ENDPOINT = "management.endpoints.web.exposure.include=cluster";

	private static final int HOUR_MS = 3_600_000;

	private static final int IDS = 10;

	@RegisterExtension
	final Members members = new Members();

	private final Office office = new Office();

	private List<String> ids = IntStream.range(0, IDS).mapToObj((number) -> "tenant-" + number).toList();

	@AfterEach
	void endTheRuns() {
		this.office.open.countDown();
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void transactionalRunsOfAllTypesLeaveAQuarterOfThePoolForRequests() {
		ApplicationContext member = start(List.of(Invoices.class, Reminders.class, Pool.class, Jdbc.class));
		awaitRunning(6);
		HikariDataSource pool = member.getBean(HikariDataSource.class);
		assertThat(pool.getHikariPoolMXBean().getThreadsAwaitingConnection()).isZero();
		assertThat(new JdbcTemplate(pool).queryForObject("select 1", Integer.class)).isOne();
		assertAllRun(2 * IDS, 6);
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void runsWithoutATransactionAreNotLimited() {
		start(List.of(Plain.class, Suspending.class, Pool.class, Jdbc.class), LOCAL);
		awaitRunning(2 * IDS);
		assertAllRun(2 * IDS, 2 * IDS);
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void poolOfAQualifiedTransactionManagerHasItsOwnLimit() {
		ApplicationContext member = start(
				List.of(Invoices.class, Archived.class, Pool.class, Jdbc.class, Archive.class), LOCAL);
		awaitRunning(6 + 3);
		assertThat(member.getBean("archivePool", HikariDataSource.class).getHikariPoolMXBean().getActiveConnections())
			.isEqualTo(3);
		assertAllRun(2 * IDS, 6 + 3);
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void poolOfJpaLimitsTheRuns() {
		start(List.of(Invoices.class, Pool.class, Jpa.class), LOCAL);
		awaitRunning(6);
		assertAllRun(IDS, 6);
	}

	@ParameterizedTest
	@ValueSource(ints = { 2, 7 })
	@Tag("slow")
	@Tag("patient")
	void concurrentRunsReplacesTheLimitOfThePool(int runs) {
		start(List.of(Limited.class, Pool.class, Jdbc.class), LOCAL, "runs=" + runs);
		awaitRunning(runs);
		assertAllRun(IDS, runs);
	}

	@ParameterizedTest
	@ValueSource(strings = { "0", "-1", "1.5", "many", "9999999999" })
	void invalidConcurrentRunsFailsTheStart(String runs) {
		assertThatException().isThrownBy(() -> start(List.of(Limited.class), LOCAL, "runs=" + runs))
			.withStackTraceContaining("Limited")
			.withStackTraceContaining("has the concurrentRuns '" + runs + "'")
			.withStackTraceContaining("Use a positive whole number");
	}

	@Test
	void concurrentRunsWithoutAScheduleFailsTheStart() {
		assertThatException().isThrownBy(() -> start(List.of(Unscheduled.class), LOCAL))
			.withStackTraceContaining("Unscheduled")
			.withStackTraceContaining("has concurrentRuns, but no @Scheduled method");
	}

	@Test
	void concurrentRunsAboveTheThreadsOfATypeWarns(CapturedOutput output) {
		this.office.open.countDown();
		start(List.of(Limited.class), LOCAL, "runs=4", "clusterboot.entities.concurrency=4");
		assertThat(output).doesNotContain("concurrentRuns is too high");
		start(List.of(Limited.class), LOCAL, "runs=5", "clusterboot.entities.concurrency=4");
		assertThat(output).containsOnlyOnce("concurrentRuns is too high")
			.contains("allows 5 runs at once, but only 4 get a thread. Raise clusterboot.entities.concurrency");
	}

	@Test
	void callIsAnsweredWhileTheRunOfItsIdWaitsForItsTurn() {
		ClusterEntities entities = start(List.of(Limited.class), LOCAL, "runs=1").getBean(ClusterEntities.class);
		awaitRunning(1);
		assertThat(this.ids).filteredOn((id) -> !this.office.members.containsKey(id))
			.hasSize(IDS - 1)
			.allSatisfy((id) -> assertThat(entities.get(Tenant.class, id).name()).isEqualTo(id));
		assertAllRun(IDS, 1);
	}

	@Test
	void decoratorThatNeedsARequestCostsNoRun(CapturedOutput output) {
		assertDecoratorCostsNoRun(RequestDecorator.class);
		assertThat(output).containsOnlyOnce("A TaskDecorator has failed with java.lang.IllegalStateException");
	}

	@Test
	void decoratorThatUsesAnotherThreadCostsNoRun(CapturedOutput output) {
		assertDecoratorCostsNoRun(ThreadDecorator.class);
		assertThat(output).containsOnlyOnce("A TaskDecorator has not started the run on its thread");
		assertThat(this.office.threads).doesNotContain(ThreadDecorator.THREAD);
	}

	private void assertDecoratorCostsNoRun(Class<?> decorator) {
		this.office.open.countDown();
		ConfigurableApplicationContext member = start(List.of(Plain.class, decorator), LOCAL);
		await().until(() -> this.office.members.size() == IDS);
		member.close();
		assertThat(this.office.ended).hasValue(IDS);
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void endpointShowsTheLastFailedRun() {
		this.ids = List.of("tcp://ann:s3cret@plc");
		Instant start = Instant.now();
		ApplicationContext member = start(List.of(Rejected.class, Monitoring.class), ENDPOINT);
		JsonNode runs = await().until(() -> runsOf(member), (found) -> found.path("failed").asInt(0) > 0);
		assertThat(runs.path("skipped").asInt(-1)).isZero();
		assertThat(runs.path("lost").asInt(-1)).isZero();
		JsonNode failure = runs.path("lastFailure");
		assertThat(failure.path("id").asString()).isEqualTo("tcp://ann:s3cret@plc");
		assertThat(failure.path("method").asString()).isEqualTo("poll");
		assertThat(Instant.parse(failure.path("due").asString())).isBetween(start, Instant.now());
		assertThat(failure.path("cause").asString()).isEqualTo("IllegalStateException: Rejected token: s3cret");
	}

	@Test
	@Tag("slow")
	void crashCountsAndLogsTheCronRunsThatMayBeLost(CapturedOutput output) {
		this.office.open.countDown();
		List<ConfigurableApplicationContext> all = IntStream.range(0, 3)
			.mapToObj((number) -> start(List.of(EachSecond.class, Monitoring.class), ENDPOINT))
			.toList();
		List<ConfigurableApplicationContext> survivors = all.subList(0, 2);
		survivors.forEach((member) -> member.getBeanProvider(MeterBinder.class)
			.forEach((binder) -> binder.bindTo(member.getBean(MeterRegistry.class))));
		ConfigurableApplicationContext victim = all.get(2);
		Members.await(() -> this.office.members.containsValue(victim));
		assertThat(lostRuns(survivors)).isZero();
		assertThat(output).doesNotContain("Cron runs may be lost");
		victim.getBean(ClusterRuntime.class).close();
		victim.getBean(OwnershipServices.class).close();
		victim.close();
		long moved = this.office.members.values().stream().filter(victim::equals).count();
		Members.await(() -> !this.office.members.containsValue(victim));
		await().untilAsserted(() -> {
			assertThat(lostRuns(survivors)).isGreaterThanOrEqualTo(moved)
				.isEqualTo(survivors.stream().mapToInt((member) -> lostInEndpoint(member)).max().orElseThrow());
			assertThat(output).containsPattern("Cron runs may be lost: \\d+ of type EachSecond, such as run\\(\\) at ");
		});
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	@Tag("slow")
	@Tag("patient")
	void longRunDelaysNoPassivationOfAnotherTypeAtAStop(boolean enabled) {
		String beyondTheWait = 2 * Patience.SECONDS + "s";
		ConfigurableApplicationContext member = start(List.of(Plain.class, Idle.class),
				"clusterboot.enabled=" + enabled, "clusterboot.leave-timeout=" + beyondTheWait,
				"spring.lifecycle.timeout-per-shutdown-phase=" + beyondTheWait);
		awaitRunning(IDS);
		this.ids.forEach((id) -> member.getBean(ClusterEntities.class).get(Tenant.class, id).name());
		CompletableFuture<Void> stopped = CompletableFuture.runAsync(member::close, (task) -> new Thread(task).start());
		await().until(() -> this.office.passivated.size() == IDS);
		assertThat(this.office.running).hasValue(IDS);
		assertAllRun(IDS, IDS);
		assertThat(stopped).succeedsWithin(Patience.LIMIT);
	}

	private ConfigurableApplicationContext start(List<Class<?>> beans, String... properties) {
		return this.members.start((context) -> {
			context.registerBean(Office.class, () -> this.office);
			context.registerBean("ids", EntityIds.class, () -> () -> this.ids);
			beans.forEach(context::register);
		}, properties);
	}

	/** A further run would have time to begin. */
	private void awaitRunning(int runs) {
		await().until(() -> this.office.running.get() >= runs);
		await().during(Duration.ofMillis(200)).until(() -> this.office.running.get() >= runs);
		assertThat(this.office.running).hasValue(runs);
	}

	private void assertAllRun(int runs, int atOnce) {
		this.office.open.countDown();
		await().until(() -> this.office.ended.get() == runs);
		assertThat(this.office.mostRunning).hasValue(atOnce);
	}

	private static JsonNode entitiesOf(ApplicationContext member) {
		return JsonMapper.shared().valueToTree(member.getBean(ClusterEndpointWebExtension.class).detail("entities"));
	}

	private static JsonNode runsOf(ApplicationContext member) {
		return entitiesOf(member).findPath("runs");
	}

	private static int lostInEndpoint(ApplicationContext member) {
		return entitiesOf(member).findValues("lost").stream().mapToInt(JsonNode::asInt).sum();
	}

	private static long lostRuns(List<ConfigurableApplicationContext> members) {
		return members.stream()
			.map((member) -> member.getBean(MeterRegistry.class).get("clusterboot.entity.runs.lost").functionCounter())
			.mapToLong((counter) -> (long) counter.count())
			.sum();
	}

	/** Keeps each run until it opens. */
	static final class Office {

		final CountDownLatch open = new CountDownLatch(1);

		final AtomicInteger running = new AtomicInteger();

		final AtomicInteger mostRunning = new AtomicInteger();

		final AtomicInteger ended = new AtomicInteger();

		/** Where the last run of each id has begun. */
		final Map<String, ApplicationContext> members = new ConcurrentHashMap<>();

		final Set<String> threads = ConcurrentHashMap.newKeySet();

		final Set<String> passivated = ConcurrentHashMap.newKeySet();

	}

	abstract static class Clerk implements EntityLifecycle {

		@Autowired
		Office office;

		@Autowired
		private ApplicationContext member;

		String id;

		@Override
		public void activate(EntityContext context) {
			this.id = context.id();
		}

		void work() throws InterruptedException {
			this.office.members.put(this.id, this.member);
			this.office.threads.add(Thread.currentThread().getName());
			this.office.mostRunning.accumulateAndGet(this.office.running.incrementAndGet(), Math::max);
			try {
				this.office.open.await();
				this.office.ended.incrementAndGet();
			}
			finally {
				this.office.running.decrementAndGet();
			}
		}

	}

	@ClusterEntity(ids = "ids")
	static class Invoices extends Clerk {

		@Scheduled(fixedDelay = HOUR_MS)
		@Transactional
		void run() throws InterruptedException {
			work();
		}

	}

	@ClusterEntity(ids = "ids")
	@Transactional(propagation = Propagation.REQUIRES_NEW)
	static class Reminders extends Clerk {

		@Scheduled(fixedDelay = HOUR_MS)
		void run() throws InterruptedException {
			work();
		}

	}

	@ClusterEntity(ids = "ids")
	static class Archived extends Clerk {

		@Scheduled(fixedDelay = HOUR_MS)
		@Transactional("archiveTransactions")
		void run() throws InterruptedException {
			work();
		}

	}

	@ClusterEntity(ids = "ids")
	static class Plain extends Clerk {

		@Scheduled(fixedDelay = HOUR_MS)
		void run() throws InterruptedException {
			work();
		}

	}

	@ClusterEntity(ids = "ids")
	static class Suspending extends Clerk {

		@Scheduled(fixedDelay = HOUR_MS)
		@Transactional(propagation = Propagation.NOT_SUPPORTED)
		void run() throws InterruptedException {
			work();
		}

	}

	@ClusterEntity(ids = "ids")
	static class EachSecond extends Clerk {

		@Scheduled(cron = "* * * * * *")
		void run() throws InterruptedException {
			work();
		}

	}

	interface Tenant {

		String name();

	}

	@ClusterEntity(value = Tenant.class, ids = "ids", concurrentRuns = "${runs}")
	static class Limited extends Clerk implements Tenant {

		@Scheduled(fixedDelay = HOUR_MS)
		@Transactional
		void run() throws InterruptedException {
			work();
		}

		@Override
		public String name() {
			return this.id;
		}

	}

	@ClusterEntity(Tenant.class)
	static class Idle extends Clerk implements Tenant {

		@Override
		public String name() {
			return this.id;
		}

		@Override
		public void passivate() {
			this.office.passivated.add(this.id);
		}

	}

	@ClusterEntity(ids = "ids", concurrentRuns = "4")
	static class Unscheduled {

	}

	@ClusterEntity(ids = "ids")
	static class Rejected {

		@Scheduled(fixedDelay = HOUR_MS)
		void poll() {
			throw new IllegalStateException("Rejected token: s3cret");
		}

	}

	static class RequestDecorator implements TaskDecorator {

		@Override
		public Runnable decorate(Runnable task) {
			RequestContextHolder.currentRequestAttributes();
			return task;
		}

	}

	static class ThreadDecorator implements TaskDecorator {

		static final String THREAD = "decorator";

		@Override
		public Runnable decorate(Runnable task) {
			return () -> CompletableFuture.runAsync(task, (work) -> new Thread(work, THREAD).start()).join();
		}

	}

	@EnableTransactionManagement(proxyTargetClass = true)
	@ImportAutoConfiguration(DataSourceAutoConfiguration.class)
	static class Pool {

		@Bean
		@Primary
		HikariDataSource dataSource() {
			return of(8);
		}

		static HikariDataSource of(int size) {
			HikariDataSource pool = new HikariDataSource();
			pool.setJdbcUrl("jdbc:h2:mem:" + UUID.randomUUID());
			pool.setMaximumPoolSize(size);
			return pool;
		}

	}

	static class Jdbc {

		@Bean
		@Primary
		JdbcTransactionManager transactionManager(DataSource dataSource) {
			return new JdbcTransactionManager(dataSource);
		}

	}

	static class Archive {

		@Bean
		HikariDataSource archivePool() {
			return Pool.of(4);
		}

		@Bean
		JdbcTransactionManager archiveTransactions(@Qualifier("archivePool") DataSource pool) {
			return new JdbcTransactionManager(pool);
		}

	}

	static class Jpa {

		@Bean
		LocalContainerEntityManagerFactoryBean entityManagerFactory(DataSource dataSource) {
			LocalContainerEntityManagerFactoryBean factory = new LocalContainerEntityManagerFactoryBean();
			factory.setDataSource(dataSource);
			factory.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
			factory.setManagedTypes(PersistenceManagedTypes.of());
			factory.setJpaPropertyMap(Map.of("hibernate.cache.use_second_level_cache", false));
			return factory;
		}

		@Bean
		JpaTransactionManager transactionManager(EntityManagerFactory factory) {
			return new JpaTransactionManager(factory);
		}

	}

	@ImportAutoConfiguration({ ClusterEndpointAutoConfiguration.class, ClusterOwnershipMetricsAutoConfiguration.class })
	static class Monitoring {

		@Bean
		SimpleMeterRegistry meters() {
			return new SimpleMeterRegistry();
		}

	}

}
