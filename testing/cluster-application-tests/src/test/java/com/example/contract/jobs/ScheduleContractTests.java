package com.example.contract.jobs;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

import com.example.contract.Members;
import io.clusterboot.entities.EntityIds;
import io.clusterboot.spring.ClusterEntity;
import io.clusterboot.spring.ClusterTasks;
import io.clusterboot.spring.OnOneMember;
import io.clusterboot.spring.autoconfigure.actuate.ClusterEndpointAutoConfiguration;
import io.clusterboot.spring.autoconfigure.actuate.ClusterEndpointWebExtension;
import io.clusterboot.spring.autoconfigure.metrics.ClusterJobMetricsAutoConfiguration;
import io.clusterboot.spring.autoconfigure.metrics.ClusterOwnershipMetricsAutoConfiguration;
import io.clusterboot.testsupport.Patience;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.Environment;
import org.springframework.core.task.TaskDecorator;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.scheduling.config.CronTask;
import org.springframework.scheduling.config.FixedRateTask;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;
import org.springframework.scheduling.support.CronTrigger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** A schedule means the same for a job, a named task and an entity that is always on. */
@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
class ScheduleContractTests {

	private static final String OFTEN = "rate=20";

	/** Many periods of {@link #OFTEN}. */
	private static final Duration QUIET = Duration.ofMillis(300);

	private static final ThreadLocal<String> DECORATORS = ThreadLocal.withInitial(() -> "");

	@RegisterExtension
	final Members members = new Members();

	private final Work work = new Work();

	private final CountDownLatch release = new CountDownLatch(1);

	@AfterEach
	void endTheRun() {
		this.release.countDown();
	}

	@ParameterizedTest
	@EnumSource
	void aCronIsDueAtItsTimeInItsZone(Kind kind) {
		int here = ZonedDateTime.now(ZoneId.systemDefault()).getOffset().getTotalSeconds() / 3600;
		ZoneId zone = ZoneOffset.ofHours((Math.abs(here - 8) < 4) ? -8 : 8);
		int hour = ZonedDateTime.now(zone).getHour();
		start(kind, "cron=*/2 * %d,%d * * *".formatted(hour, (hour + 1) % 24), "zone=GMT" + zone);
		// the first run may have waited for the start
		Run run = (awaitRun(0).start().getEpochSecond() % 2 == 0) ? awaitRun(0) : awaitRun(1);
		assertThat(run.start().getEpochSecond()).isEven();
	}

	@ParameterizedTest
	@EnumSource
	void aGracefulMoveAroundTheDueTimeNeitherLosesNorRepeatsTheRun(Kind kind) {
		startSeedNode();
		for (int i = 0; i < 3; i++) {
			start(kind, "cron=*/3 * * * * *");
		}
		int first = this.work.runs.size();
		Run before = awaitRun(first);
		long due = before.dueSecond(3) + 3;
		// with a busy scheduler and a slow stop, the member leaves the next run undone
		before.member()
			.getBeanProvider(ThreadPoolTaskScheduler.class)
			.ifAvailable((scheduler) -> scheduler.execute(() -> awaitRun(first + 1)));
		this.work.whileClosing = () -> Members.await(() -> Instant.now().getEpochSecond() >= due);
		CompletableFuture<Void> acrossTheDueTime = stop(before.member());
		Run owed = awaitRun(first + 1);
		CompletableFuture<Void> afterTheRun = stop(owed.member());
		List<Run> runs = List.of(before, owed, awaitRun(first + 2));
		assertThat(runs).map((run) -> run.dueSecond(3)).containsExactly(due - 3, due, due + 3);
		assertThat(runs).map(Run::member).doesNotHaveDuplicates();
		assertThat(CompletableFuture.allOf(acrossTheDueTime, afterTheRun)).succeedsWithin(Patience.LIMIT);
	}

	@ParameterizedTest
	@EnumSource
	void noRunBeginsBeforeAnInjectedLifecycleBeanHasStarted(Kind kind) {
		this.work.whileStarting = (member) -> {
			Members.awaitUp(member);
			hold(QUIET.multipliedBy(2));
		};
		start(kind, OFTEN);
		assertThat(awaitRun(0).connected()).isTrue();
	}

	@ParameterizedTest
	@EnumSource
	void noRunFollowsThePresentOneOnceTheContextCloses(Kind kind) {
		this.work.body = (run) -> this.release.await();
		this.work.whileClosing = () -> {
			this.release.countDown();
			hold(QUIET);
		};
		start(kind, OFTEN);
		awaitRun(0).member().close();
		assertThat(this.work.runs).hasSize(1);
	}

	@ParameterizedTest
	@EnumSource
	void aPlannedRunDoesNotBeginAfterAnInjectedLifecycleBeanHasStopped(Kind kind) {
		this.work.whileStopping = () -> hold(QUIET.multipliedBy(2));
		start(kind, "rate=" + QUIET.toMillis());
		awaitRun(1).member().close();
		assertThat(this.work.runs).allMatch(Run::connected);
	}

	@ParameterizedTest
	@EnumSource
	void aRunOutlastsTheOtherTimeoutsOfAGracefulStop(Kind kind) {
		this.work.body = (run) -> this.release.await();
		start(kind, OFTEN, "clusterboot.leave-timeout=100ms", "spring.lifecycle.timeout-per-shutdown-phase=100ms",
				"clusterboot.shutdown-work-timeout=" + Patience.TEXT);
		Run run = awaitRun(0);
		CompletableFuture<Void> stopped = stop(run.member());
		Members.await(run.member()::isClosed);
		assertStays(Duration.ofSeconds(1), () -> !stopped.isDone() && this.work.running.get() == 1);
		this.release.countDown();
		assertThat(stopped).succeedsWithin(Patience.LIMIT);
		assertThat(this.work.interrupted).isNotDone();
	}

	@ParameterizedTest(name = "{0} with {1} ms to leave and {2}")
	@CsvSource({ "JOB, 100, clusterboot.enabled=true", "TASK, 100, clusterboot.enabled=true",
			"ENTITY, 100, clusterboot.enabled=true", "ENTITY, 10000, clusterboot.enabled=true",
			"ENTITY, 10000, clusterboot.enabled=false" })
	void aRunIsInterruptedWhenTheTimeForWorkHasPassed(Kind kind, int leaveMs, String property, CapturedOutput output) {
		assertInterruptedAfter(1100, output, kind, OFTEN, "clusterboot.shutdown-work-timeout=1100ms",
				"clusterboot.leave-timeout=" + leaveMs + "ms", property);
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void aRunOfAnEntityGetsTheLongestTimeOfSpring(boolean enabled, CapturedOutput output) {
		assertInterruptedAfter(1200, output, Kind.ENTITY, OFTEN, "clusterboot.enabled=" + enabled,
				"clusterboot.leave-timeout=100ms", "spring.lifecycle.timeout-per-shutdown-phase=200ms",
				"spring.task.execution.shutdown.await-termination-period=1200ms");
	}

	private void assertInterruptedAfter(int limitMs, CapturedOutput output, Kind kind, String... properties) {
		this.work.body = (run) -> this.release.await();
		start(kind, properties);
		Run run = awaitRun(0);
		// a limit is rounded down to milliseconds
		Instant limit = Instant.now().plusMillis(limitMs - 1);
		CompletableFuture<Void> stopped = stop(run.member());
		Members.await(this.work.interrupted::isDone);
		assertThat(this.work.interrupted.join()).isBetween(limit, limit.plusSeconds(2));
		assertThat(stopped).succeedsWithin(Patience.LIMIT);
		assertThat(output).contains(limitMs + " ms (clusterboot.shutdown-work-timeout)");
	}

	@ParameterizedTest
	@EnumSource
	void theTaskDecoratorsWrapEachRun(Kind kind) {
		start(kind, Decorators.class, OFTEN);
		awaitRun(2);
		assertThat(this.work.runs).map(Run::decorators).containsOnly("/second/first");
	}

	@ParameterizedTest
	@EnumSource
	void aFailedRunShowsAndDoesNotEndTheSchedule(Kind kind) {
		this.work.body = (run) -> {
			throw new IllegalStateException("out of paper");
		};
		ConfigurableApplicationContext member = start(kind, Monitoring.class, "rate=100",
				"management.endpoints.web.exposure.include=cluster");
		MeterRegistry meters = member.getBean(MeterRegistry.class);
		member.getBeanProvider(MeterBinder.class).forEach((binder) -> binder.bindTo(meters));
		awaitRun(2);
		ClusterEndpointWebExtension endpoint = member.getBean(ClusterEndpointWebExtension.class);
		await().untilAsserted(() -> {
			assertThat(kind.lastFailure(endpoint)).contains("IllegalStateException", "out of paper");
			assertThat(kind.failures(meters)).isPositive();
		});
	}

	@ParameterizedTest
	@EnumSource
	void runsOverlapNeitherWhenTheyAreLateNorWhenTheyMove(Kind kind) {
		startSeedNode();
		List.of(1, 2).forEach((number) -> start(kind, OFTEN, "spring.task.scheduling.pool.size=4"));
		CompletableFuture<Run> blocked = new CompletableFuture<>();
		this.work.body = (run) -> {
			blocked.complete(run);
			this.release.await();
		};
		Members.await(blocked::isDone);
		int runs = this.work.runs.size();
		assertStays(QUIET, () -> this.work.running.get() == 1);
		CompletableFuture<Void> stopped = stop(blocked.join().member());
		Members.await(blocked.join().member()::isClosed);
		assertStays(QUIET, () -> this.work.running.get() == 1);
		this.release.countDown();
		assertThat(awaitRun(runs).member()).isNotSameAs(blocked.join().member());
		assertThat(stopped).succeedsWithin(Patience.LIMIT);
		assertThat(this.work.runs).noneMatch(Run::overlaps);
	}

	@ParameterizedTest
	@EnumSource
	void aPausedContextRunsNothingAndContinuesAfterwards(Kind kind) {
		ConfigurableApplicationContext member = start(kind, OFTEN);
		awaitRun(0);
		assertThat(this.work.runs).allMatch(Run::connected);
		// Spring stops the client in the same phase, so a run can begin in between
		member.pause();
		int runs = this.work.runs.size();
		assertStays(QUIET, () -> this.work.runs.size() == runs);
		member.restart();
		awaitRun(runs + 1);
		assertThat(this.work.runs.stream().skip(runs)).allMatch(Run::connected);
	}

	/** It has no work and stays, as the others would lack a leader after its stop. */
	private void startSeedNode() {
		this.members.start(Object.class);
	}

	private ConfigurableApplicationContext start(Kind kind, String... properties) {
		return start(kind, Object.class, properties);
	}

	private ConfigurableApplicationContext start(Kind kind, Class<?> more, String... properties) {
		return this.members.start((context) -> {
			context.registerBean(Client.class, () -> new Client(this.work, context));
			context.register(kind.beans, more);
			if (kind == Kind.ENTITY) {
				context.registerBean("ids", EntityIds.class, () -> () -> List.of("only"));
			}
		}, properties);
	}

	private Run awaitRun(int index) {
		Members.await(() -> this.work.runs.size() > index);
		return this.work.runs.get(index);
	}

	private static CompletableFuture<Void> stop(ConfigurableApplicationContext member) {
		return CompletableFuture.runAsync(member::close, (closing) -> new Thread(closing).start());
	}

	private static void assertStays(Duration time, Callable<Boolean> condition) {
		await().pollInterval(Duration.ofMillis(10)).during(time).atMost(time.plusSeconds(10)).until(condition);
	}

	/** Stands for a bean that is slow, so that a wrong run has time to begin. */
	private static void hold(Duration time) {
		new CompletableFuture<>().completeOnTimeout("over", time.toMillis(), TimeUnit.MILLISECONDS).join();
	}

	enum Kind {

		JOB(Job.class), TASK(NamedTask.class), ENTITY(Entity.class);

		private final Class<?> beans;

		Kind(Class<?> beans) {
			this.beans = beans;
		}

		String lastFailure(ClusterEndpointWebExtension endpoint) {
			return JsonMapper.shared()
				.valueToTree(endpoint.detail((this == ENTITY) ? "entities" : "jobs"))
				.at((this == ENTITY) ? "/hosts/0/runs/lastFailure/cause" : "/jobs/0/lastRun/detail")
				.asString("");
		}

		double failures(MeterRegistry meters) {
			return (this == ENTITY) ? meters.get("clusterboot.entity.runs.failed").functionCounter().count()
					: meters.get("clusterboot.job.problems").tag("problem", "failed").gauge().value();
		}

	}

	record Run(ConfigurableApplicationContext member, Instant start, boolean connected, boolean overlaps,
			String decorators) {

		/**
		 * An entity has no JobRun, so a run counts for the last time before its start.
		 */
		long dueSecond(int period) {
			return this.start.getEpochSecond() / period * period;
		}

	}

	/** What all members do, and have done. */
	static final class Work {

		final List<Run> runs = new CopyOnWriteArrayList<>();

		final AtomicInteger running = new AtomicInteger();

		final CompletableFuture<Instant> interrupted = new CompletableFuture<>();

		volatile Body body = (run) -> {
		};

		volatile Consumer<ConfigurableApplicationContext> whileStarting = (member) -> {
		};

		volatile Runnable whileClosing = () -> {
		};

		volatile Runnable whileStopping = () -> {
		};

	}

	interface Body {

		void perform(Run run) throws InterruptedException;

	}

	/** A bean that the runs of one member need, in the default phase. */
	static final class Client implements SmartLifecycle {

		private final Work work;

		private final ConfigurableApplicationContext member;

		private volatile boolean connected;

		Client(Work work, ConfigurableApplicationContext member) {
			this.work = work;
			this.member = member;
		}

		void send() {
			Run run = new Run(this.member, Instant.now(), this.connected, this.work.running.incrementAndGet() > 1,
					DECORATORS.get());
			this.work.runs.add(run);
			try {
				this.work.body.perform(run);
			}
			catch (InterruptedException ex) {
				this.work.interrupted.complete(Instant.now());
			}
			finally {
				this.work.running.decrementAndGet();
			}
		}

		@EventListener(ContextClosedEvent.class)
		void onClosing() {
			this.work.whileClosing.run();
		}

		@Override
		public void start() {
			this.work.whileStarting.accept(this.member);
			this.connected = true;
		}

		@Override
		public void stop() {
			this.connected = false;
			this.work.whileStopping.run();
		}

		@Override
		public boolean isRunning() {
			return this.connected;
		}

	}

	@EnableScheduling
	record Job(Client client) {

		@Scheduled(cron = "${cron:}", zone = "${zone:}", fixedRateString = "${rate:}")
		@OnOneMember("job")
		void run() {
			this.client.send();
		}

	}

	@EnableScheduling
	record NamedTask(Client client, Environment settings) implements SchedulingConfigurer {

		@Override
		public void configureTasks(ScheduledTaskRegistrar registrar) {
			String cron = this.settings.getProperty("cron");
			ZoneId zone = ZoneId.of(this.settings.getProperty("zone", "UTC"));
			ClusterTasks.onOneMember("task")
				.schedule(registrar,
						(cron != null) ? new CronTask(this.client::send, new CronTrigger(cron, zone))
								: new FixedRateTask(this.client::send,
										Duration.ofMillis(this.settings.getRequiredProperty("rate", Long.class)),
										Duration.ZERO));
		}

	}

	@ClusterEntity(ids = "ids")
	static class Entity {

		private final Client client;

		Entity(Client client) {
			this.client = client;
		}

		@Scheduled(cron = "${cron:}", zone = "${zone:}", fixedRateString = "${rate:}")
		void run() {
			this.client.send();
		}

	}

	static class Decorators {

		@Bean
		@Order(1)
		TaskDecorator first() {
			return named("first");
		}

		@Bean
		@Order(2)
		TaskDecorator second() {
			return named("second");
		}

		private static TaskDecorator named(String name) {
			return (task) -> () -> {
				String outer = DECORATORS.get();
				DECORATORS.set(outer + "/" + name);
				try {
					task.run();
				}
				finally {
					DECORATORS.set(outer);
				}
			};
		}

	}

	@ImportAutoConfiguration({ ClusterEndpointAutoConfiguration.class, ClusterJobMetricsAutoConfiguration.class,
			ClusterOwnershipMetricsAutoConfiguration.class })
	static class Monitoring {

		@Bean
		SimpleMeterRegistry meters() {
			return new SimpleMeterRegistry();
		}

	}

}
