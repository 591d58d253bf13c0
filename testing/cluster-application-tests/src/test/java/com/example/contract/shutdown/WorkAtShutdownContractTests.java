package com.example.contract.shutdown;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

import com.example.contract.Members;
import io.clusterboot.entities.EntityIds;
import io.clusterboot.spring.ClusterEntity;
import io.clusterboot.spring.ClusterTasks;
import io.clusterboot.spring.OnOneMember;
import io.clusterboot.spring.autoconfigure.integration.ClusterIntegrationAutoConfiguration;
import io.clusterboot.testsupport.Patience;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.integration.config.EnableIntegration;
import org.springframework.integration.endpoint.AbstractEndpoint;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.config.FixedDelayTask;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * At a shutdown, work that has a successor moves at once, and work that has none runs
 * until the web server has finished.
 */
@Tag("slow")
class WorkAtShutdownContractTests {

	/** Otherwise Spring's scheduler accepts no run once the context closes. */
	private static final String LATE_SCHEDULER = "spring.task.scheduling.shutdown.await-termination=true";

	@RegisterExtension
	final Members members = new Members();

	private final List<CompletableFuture<Void>> gates = new CopyOnWriteArrayList<>();

	private final List<CompletableFuture<Void>> stops = new CopyOnWriteArrayList<>();

	@AfterEach
	void finishTheStops() {
		this.gates.forEach((gate) -> gate.complete(null));
		assertThat(this.stops).allSatisfy((stop) -> assertThat(stop).succeedsWithin(Patience.LIMIT));
	}

	@ParameterizedTest
	@EnumSource
	void workMovesWhileAListenerDelaysTheShutdown(Kind kind) {
		Replica old = start(kind.beans).awaitRuns();
		Replica next = start(kind.beans);
		CompletableFuture<Void> registry = gate();
		old.context.addApplicationListener((event) -> {
			if (event instanceof ContextClosedEvent) {
				registry.join();
			}
		});
		old.stop();
		next.awaitRuns();
		old.assertRests();
	}

	@ParameterizedTest
	@EnumSource
	void theWorkOfTheOnlyMemberRunsUntilTheWebServerHasFinished(Kind kind) {
		Replica only = start(kind.beans, LATE_SCHEDULER).awaitRuns();
		Step store = only.add(Steps.BEFORE_EXECUTORS);
		only.stopUpToTheWebServer().awaitRuns();
		only.webServer.mayEnd.complete(null);
		store.awaitStop();
		only.assertRests();
	}

	@Test
	void entitiesRunUntilTheWebServerHasFinishedWithoutACluster() {
		start(Partitions.class, "clusterboot.enabled=false").awaitRuns().stopUpToTheWebServer().awaitRuns();
	}

	@ParameterizedTest
	@EnumSource(names = { "JOB", "ENTITY" })
	void aMemberOnStandbyOrWithoutTheRoleOrTheWorkIsNoSuccessor(Kind kind) {
		Replica old = start(kind.beans, LATE_SCHEDULER).awaitRuns();
		start(kind.beans, "clusterboot.standby=true");
		start(kind.beans, "clusterboot.roles=other");
		start(Object.class);
		old.stopUpToTheWebServer().awaitRuns();
	}

	@ParameterizedTest
	@EnumSource(names = { "JOB", "ENTITY" })
	void workMovesToASuccessorThatAppearsLater(Kind kind) {
		start(Object.class);
		Replica old = start(kind.beans, LATE_SCHEDULER).awaitRuns().stopUpToTheWebServer().awaitRuns();
		start(kind.beans).awaitRuns();
		old.assertRests();
	}

	@ParameterizedTest
	@EnumSource(names = { "JOB", "ENTITY" })
	void workContinuesOnTheLastOfTheMembersThatStopTogether(Kind kind) {
		Replica first = start(kind.beans, LATE_SCHEDULER).awaitRuns();
		Replica last = start(kind.beans, LATE_SCHEDULER);
		first.stopUpToTheWebServer();
		last.awaitRuns().stopUpToTheWebServer().awaitRuns();
		first.assertRests();
	}

	@Test
	void aRunEndsBeforeItsJobMovesAndBeforeTheWebServerStops() {
		Replica old = start(Job.class, LATE_SCHEDULER).awaitRuns();
		Replica next = start(Job.class);
		next.work.assertNoRunFor(Duration.ofMillis(500));
		CompletableFuture<Void> run = old.work.holdNextRun(gate());
		old.stop();
		next.assertRests();
		assertThat(old.webServer.stopping).isNotDone();
		run.complete(null);
		next.awaitRuns();
		old.webServer.awaitStop();
	}

	@ParameterizedTest
	@EnumSource(names = { "JOB", "ENTITY" })
	void aRunThatBeginsDuringTheRequestsGetsTheTimeForWorkAfterThem(Kind kind) {
		Replica only = start(kind.beans, LATE_SCHEDULER, "clusterboot.shutdown-work-timeout=1s").awaitRuns()
			.stopUpToTheWebServer()
			.awaitRuns();
		Future<?> unused = only.work.holdNextRun(gate());
		Awaitility.await().during(Duration.ofMillis(1500)).until(() -> !only.work.interrupted.isDone());
		only.webServer.mayEnd.complete(null);
		assertThat(only.work.interrupted).succeedsWithin(Patience.LIMIT);
	}

	@ParameterizedTest
	@EnumSource
	void workEndsEarlyIfABeanThatItUsesStopsBeforeTheWebServer(Kind kind) {
		Replica only = start(List.of(kind.beans, EarlyConnection.class), LATE_SCHEDULER).awaitRuns();
		only.stopUpToTheWebServer().assertRests();
	}

	@ParameterizedTest
	@EnumSource(names = { "JOB", "BEAN", "ENTITY" })
	void anUnrelatedBeanThatStopsBeforeTheWebServerEndsNoWork(Kind kind) {
		Replica only = start(kind.beans, LATE_SCHEDULER).awaitRuns();
		only.add(SmartLifecycle.DEFAULT_PHASE).mayEnd.complete(null);
		only.stopUpToTheWebServer().awaitRuns();
	}

	private CompletableFuture<Void> gate() {
		CompletableFuture<Void> gate = new CompletableFuture<>();
		this.gates.add(gate);
		return gate;
	}

	private Replica start(Class<?> beans, String... properties) {
		return start(List.of(beans), properties);
	}

	private Replica start(List<Class<?>> beans, String... properties) {
		return new Replica(this.members.start((context) -> {
			context.register(Work.class);
			beans.forEach(context::register);
		}, Stream.concat(Stream.of("clusterboot.roles=worker"), Stream.of(properties)).toArray(String[]::new)));
	}

	private final class Replica {

		private final ConfigurableApplicationContext context;

		private final Work work;

		private final Step webServer;

		Replica(ConfigurableApplicationContext context) {
			this.context = context;
			this.work = context.getBean(Work.class);
			this.webServer = add(WebServerApplicationContext.GRACEFUL_SHUTDOWN_PHASE);
		}

		Step add(int phase) {
			Step step = new Step(phase, new CompletableFuture<>(), gate());
			this.context.getBeanFactory().registerSingleton("step" + phase, step);
			return step;
		}

		Replica awaitRuns() {
			int before = this.work.runs.get();
			Members.await(() -> this.work.runs.get() > before + 10);
			return this;
		}

		void assertRests() {
			this.work.assertNoRunFor(Duration.ofMillis(300));
		}

		void stop() {
			WorkAtShutdownContractTests.this.stops.add(Steps.stop(this.context));
		}

		Replica stopUpToTheWebServer() {
			stop();
			this.webServer.awaitStop();
			return this;
		}

	}

	/** Holds the shutdown in a phase. */
	private record Step(int phase, CompletableFuture<Void> stopping,
			CompletableFuture<Void> mayEnd) implements SmartLifecycle {

		void awaitStop() {
			assertThat(this.stopping).succeedsWithin(Patience.LIMIT);
		}

		@Override
		public void start() {
			throw new IllegalStateException("It is registered after the start");
		}

		@Override
		public void stop() {
			this.stopping.complete(null);
			this.mayEnd.join();
		}

		@Override
		public boolean isRunning() {
			return !this.stopping.isDone();
		}

		@Override
		public int getPhase() {
			return this.phase;
		}

	}

	enum Kind {

		JOB(Job.class), TASK(Task.class), BEAN(Consumer.class), ROLE(Roles.class), ENTITY(Partitions.class);

		private final Class<?> beans;

		Kind(Class<?> beans) {
			this.beans = beans;
		}

	}

	static class Work {

		final AtomicInteger runs = new AtomicInteger();

		final CompletableFuture<Void> interrupted = new CompletableFuture<>();

		@Autowired(required = false)
		EarlyConnection connection;

		private volatile CompletableFuture<Void> mayEnd = CompletableFuture.completedFuture(null);

		private final CompletableFuture<Void> held = new CompletableFuture<>();

		void run() {
			this.runs.incrementAndGet();
			if (!this.mayEnd.isDone()) {
				this.held.complete(null);
				try {
					this.mayEnd.get();
				}
				catch (InterruptedException ex) {
					this.interrupted.complete(null);
				}
				catch (ExecutionException ex) {
					throw new IllegalStateException(ex);
				}
			}
		}

		CompletableFuture<Void> holdNextRun(CompletableFuture<Void> gate) {
			this.mayEnd = gate;
			assertThat(this.held).succeedsWithin(Patience.LIMIT);
			return gate;
		}

		void assertNoRunFor(Duration time) {
			int before = this.runs.get();
			Awaitility.await().during(time).atMost(time.plusSeconds(3)).until(() -> this.runs.get() == before);
		}

		ScheduledExecutorService repeat() {
			ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
			Future<?> unused = thread.scheduleWithFixedDelay(this::run, 0, 10, TimeUnit.MILLISECONDS);
			return thread;
		}

	}

	static class EarlyConnection implements SmartLifecycle {

		private volatile boolean running;

		@Override
		public void start() {
			this.running = true;
		}

		@Override
		public void stop() {
			this.running = false;
		}

		@Override
		public boolean isRunning() {
			return this.running;
		}

	}

	@EnableScheduling
	static class Job {

		@Autowired
		Work work;

		@OnOneMember(value = "work", role = "worker")
		@Scheduled(fixedDelay = 10)
		void run() {
			this.work.run();
		}

	}

	@EnableScheduling
	static class Task implements SchedulingConfigurer {

		@Autowired
		Work work;

		@Override
		public void configureTasks(ScheduledTaskRegistrar registrar) {
			ClusterTasks.onOneMember("work")
				.schedule(registrar, new FixedDelayTask(this.work::run, Duration.ofMillis(10), Duration.ZERO));
		}

	}

	@OnOneMember("work")
	static class Consumer implements SmartLifecycle {

		@Autowired
		Work work;

		private volatile ScheduledExecutorService thread;

		@Override
		public void start() {
			this.thread = this.work.repeat();
		}

		@Override
		public void stop() {
			this.thread.shutdown();
		}

		@Override
		public boolean isRunning() {
			return this.thread != null && !this.thread.isShutdown();
		}

	}

	@EnableIntegration
	@ImportAutoConfiguration(ClusterIntegrationAutoConfiguration.class)
	static class Roles {

		@Bean
		AbstractEndpoint endpoint(Work work) {
			AbstractEndpoint endpoint = new AbstractEndpoint() {

				private ScheduledExecutorService thread;

				@Override
				public String getComponentType() {
					return "work";
				}

				@Override
				protected void doStart() {
					this.thread = work.repeat();
				}

				@Override
				protected void doStop() {
					this.thread.shutdown();
				}

			};
			endpoint.setRole("work");
			endpoint.setAutoStartup(false);
			return endpoint;
		}

	}

	@ClusterEntity(ids = "partitions", role = "worker")
	static class Partition {

		@Autowired
		Work work;

		@Scheduled(fixedDelay = 10)
		void run() {
			this.work.run();
		}

	}

	@Import(Partition.class)
	static class Partitions {

		@Bean
		EntityIds partitions() {
			return EntityIds.range(1);
		}

	}

}
