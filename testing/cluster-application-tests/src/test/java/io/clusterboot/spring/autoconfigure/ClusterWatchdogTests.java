package io.clusterboot.spring.autoconfigure;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

import io.clusterboot.Cluster;
import io.clusterboot.internal.assembly.OwnershipServices;
import io.clusterboot.internal.feature.NodeServices;
import io.clusterboot.internal.health.VitalTimer;
import io.clusterboot.internal.health.Watchdog;
import io.clusterboot.internal.jobs.ClusterJobs;
import io.clusterboot.internal.jobs.JobProblem;
import io.clusterboot.internal.jobs.JobStatus;
import io.clusterboot.internal.ownership.DefaultClusterLocks;
import io.clusterboot.internal.spring.integration.ClusterLockRegistry;
import io.clusterboot.internal.spring.membership.LivenessReporter;
import io.clusterboot.internal.spring.shedlock.ClusterLockProvider;
import io.clusterboot.ownership.AsyncClusterLock;
import io.clusterboot.ownership.ClusterLock;
import io.clusterboot.ownership.ClusterLocks;
import io.clusterboot.ownership.LockNotAcquiredException;
import io.clusterboot.spring.AfterCrash;
import io.clusterboot.spring.ClusterEntities;
import io.clusterboot.spring.ClusterEntity;
import io.clusterboot.spring.OnOneMember;
import io.clusterboot.spring.autoconfigure.diagnostics.ClusterDiagnosticsAutoConfiguration;
import io.clusterboot.spring.autoconfigure.entities.ClusterEntitiesAutoConfiguration;
import io.clusterboot.spring.autoconfigure.messaging.ClusterMessagingAutoConfiguration;
import io.clusterboot.spring.autoconfigure.ownership.ClusterOwnershipAutoConfiguration;
import io.clusterboot.spring.autoconfigure.shedlock.ClusterShedLockAutoConfiguration;
import io.clusterboot.testsupport.Patience;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.SimpleLock;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Mono;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.availability.ApplicationAvailabilityAutoConfiguration;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.LivenessState;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.integration.support.leader.LockRegistryLeaderInitiator;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/** Tests what an application sees of work that takes too long, and of dead threads. */
@ExtendWith(OutputCaptureExtension.class)
class ClusterWatchdogTests {

	private static final Duration TIMEOUT = Duration.ofSeconds(15);

	private final Blockade blockade = new Blockade();

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(SslAutoConfiguration.class, ClusterAutoConfiguration.class,
				ClusterMessagingAutoConfiguration.class, ClusterOwnershipAutoConfiguration.class,
				ClusterEntitiesAutoConfiguration.class, ClusterShedLockAutoConfiguration.class,
				ApplicationAvailabilityAutoConfiguration.class))
		.withPropertyValues("clusterboot.host=127.0.0.1", "clusterboot.port=0", "clusterboot.watchdog.warn-after=1ms",
				"clusterboot.watchdog.grace-period=1ms")
		.withBean(Blockade.class, () -> this.blockade);

	@Test
	@Tag("slow")
	void aJobWithAFixedDelayIsReportedThenInterruptedAndThenFailsLiveness(CapturedOutput output) {
		this.runner.withUserConfiguration(BlockedJob.class)
			.withPropertyValues("clusterboot.watchdog.max-run-time=800ms")
			.run((context) -> {
				AvailabilityChangeEvent.publish(context, LivenessState.CORRECT);
				await(() -> JobProblem.SLOW.affects(job(context)));
				awaitLiveness(context, LivenessState.BROKEN);
				assertThat(output).contains("Work is slow: job 'poll' has been busy for", "Stack of thread",
						"BlockedJob.poll");
				assertThat(problems(context)).contains("STUCK_WORK", "job 'poll'", "on thread '", "Blockade.pass");
				assertThat(job(context).runs()).hasSize(1);
				this.blockade.open.complete(null);
				awaitLiveness(context, LivenessState.CORRECT);
				await(() -> this.blockade.interrupted.size() > 1);
				assertThat(this.blockade.interrupted).startsWith(true, false);
			});
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void workThatOutlastsItsKeyIsNotStuckOnTheOnlyMember() {
		this.runner.withUserConfiguration(BlockedJob.class)
			.withPropertyValues("clusterboot.leave-timeout=100ms", "clusterboot.shutdown-work-timeout=100ms")
			.run((context) -> {
				await(() -> job(context).state() == JobStatus.State.RUNNING);
				context.getBean(OwnershipServices.class).close();
				await(() -> problems(context).contains("the stop of singleton 'poll'"));
				AtomicInteger checks = new AtomicInteger();
				NodeServices.of(context.getBean(Cluster.class)).watchdog().afterEachCheck(checks::incrementAndGet);
				await(() -> checks.get() >= 2);
				assertThat(problems(context)).contains("Work is slow: job 'poll'").doesNotContain("STUCK_WORK");
				this.blockade.open.complete(null);
			});
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void workThatOutlastsItsKeyIsStuckWithoutALongestTime() {
		this.runner.run((first) -> joining(first).withUserConfiguration(BlockedJob.class)
			.withPropertyValues("clusterboot.leave-timeout=100ms", "clusterboot.shutdown-work-timeout=100ms")
			.run((context) -> {
				await(() -> job(context).state() == JobStatus.State.RUNNING);
				try (ClusterLock lock = context.getBean(ClusterLocks.class).acquire("stock", Patience.LIMIT)) {
					context.getBean(OwnershipServices.class).close();
					for (String work : List.of("job 'poll'", "the stop of singleton 'poll'")) {
						await(() -> problems(context).contains("Work is stuck: " + work));
					}
					// its thread may only have forgotten to close it
					assertThat(problems(context)).contains("Work is slow: the holder of lock '" + lock.name());
				}
				this.blockade.open.complete(null);
				await(() -> problems(context).equals("[]"));
			}));
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void aHolderThatOutlastsTheCommandDownIsStuck() {
		this.runner.run((first) -> joining(first).run((context) -> {
			Cluster cluster = context.getBean(Cluster.class);
			try (ClusterLock lock = context.getBean(ClusterLocks.class).acquire("stock", Patience.LIMIT)) {
				assertThatExceptionOfType(InterruptedException.class).isThrownBy(() -> {
					cluster.down(cluster.self().address()).join();
					Thread.sleep(Patience.LIMIT.toMillis());
				});
				await(() -> problems(context).contains("Work is stuck: the holder of lock '" + lock.name()));
			}
		}));
	}

	private ApplicationContextRunner joining(ApplicationContext seed) {
		return this.runner.withPropertyValues("clusterboot.seed-nodes=" + seed.getBean(Cluster.class).self().address());
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	@Tag("slow")
	@Tag("patient")
	void anOverdueReactiveRunLastsUntilItEndsOrLosesItsKey(boolean lost) {
		this.runner.withUserConfiguration(ReactiveJob.class)
			.withPropertyValues("limit=1ms", "clusterboot.leave-timeout=100ms",
					"clusterboot.shutdown-work-timeout=100ms")
			.run((context) -> {
				await(() -> problems(context).contains("Work is stuck"));
				assertThat(this.blockade.open).isNotCancelled();
				if (lost) {
					context.getBean(OwnershipServices.class).close();
					await(this.blockade.open::isCancelled);
					return;
				}
				this.blockade.open.complete(null);
				await(() -> JobProblem.FAILED.affects(job(context)));
				assertThat(job(context).runs()).singleElement().asString().contains("longest time");
			});
	}

	@Test
	@Tag("slow")
	void anOverdueLockStaysUntilItIsClosed() {
		this.runner.withPropertyValues("clusterboot.watchdog.max-hold-time=500ms").run((context) -> {
			ClusterLocks locks = context.getBean(ClusterLocks.class);
			try (AsyncClusterLock leader = locks.acquireAsync("leader", TIMEOUT).get();
					AsyncClusterLock async = locks.acquireAsync("async", TIMEOUT).get();
					ClusterLock plain = locks.acquire("plain", TIMEOUT)) {
				leader.setMaxHoldTime(ChronoUnit.FOREVER.getDuration());
				assertThatIllegalArgumentException().isThrownBy(() -> plain.setMaxHoldTime(Duration.ZERO));
				assertThatExceptionOfType(InterruptedException.class)
					.isThrownBy(() -> Thread.sleep(TIMEOUT.toMillis()));
				assertThat(async.whenLost()).succeedsWithin(TIMEOUT);
				await(() -> problems(context).contains("stuck: the holder of lock 'plain'"));
				assertThat(problems(context)).contains("'async'", "without a thread").doesNotContain("'leader'");
				assertThat(List.of(leader.isHeld(), async.isHeld(), plain.isHeld())).containsExactly(true, false,
						false);
				assertThat(locks.tryAcquire("async", Duration.ZERO)).isNull();
				assertThat(locks.acquireAsync("plain", Duration.ZERO)).failsWithin(TIMEOUT)
					.withThrowableThat()
					.withCauseInstanceOf(LockNotAcquiredException.class);
			}
			await(() -> problems(context).equals("[]"));
		});
	}

	@Test
	@Tag("slow")
	void leadersThatCheckTheirLocksAreNotSlow() {
		this.runner.withPropertyValues("clusterboot.watchdog.warn-after=700ms").run((context) -> {
			DefaultClusterLocks locks = context.getBean(DefaultClusterLocks.class);
			LockRegistryLeaderInitiator initiator = new LockRegistryLeaderInitiator(new ClusterLockRegistry(locks));
			initiator.setHeartBeatMillis(20);
			initiator.start();
			await(() -> initiator.getContext().isLeader());
			try (ClusterLock checked = locks.acquire("checked", TIMEOUT);
					ClusterLock silent = locks.acquire("silent", TIMEOUT)) {
				await(() -> checked.isHeld() && problems(context).contains(silent.name()));
				assertThat(problems(context)).containsOnlyOnce("SLOW_WORK");
			}
			finally {
				initiator.destroy();
			}
		});
	}

	@Test
	@Tag("slow")
	void shedLockIsSlowAfterHalfOfItsTimeAndIsNotInterrupted(CapturedOutput output) {
		this.runner
			.withPropertyValues("clusterboot.watchdog.max-hold-time=800ms", "clusterboot.watchdog.warn-after=700ms")
			.run((context) -> {
				DefaultClusterLocks locks = context.getBean(DefaultClusterLocks.class);
				locks.acquire("first", TIMEOUT).close();
				SimpleLock lock = context.getBean(ClusterLockProvider.class)
					.lock(new LockConfiguration(Instant.now(), "job", Duration.ofSeconds(2), Duration.ZERO))
					.orElseThrow();
				await(() -> problems(context).contains("shedlock:job"));
				assertThat(problems(context)).contains("Work is slow", "busy for 1 s");
				assertThat(output).contains("do not apply to ShedLock");
				lock.unlock();
			});
	}

	@ParameterizedTest
	@ValueSource(strings = { "limit=1ms", "clusterboot.enabled=false,clusterboot.watchdog.max-call-time=1ms" })
	@Tag("slow")
	@Tag("patient")
	void anEntityStaysOccupiedUntilItsOverdueCallEnds(String properties, CapturedOutput output) {
		this.runner.withUserConfiguration(BlockedDoor.class)
			.withPropertyValues(properties.split(","))
			.run((context) -> {
				AvailabilityChangeEvent.publish(context, LivenessState.CORRECT);
				ClusterEntities entities = context.getBean(ClusterEntities.class);
				CompletableFuture<Void> blocked = entities.get(Door.class, "a").block();
				CompletableFuture<Void> pending = entities.get(Door.class, "b").defer();
				awaitLiveness(context, LivenessState.BROKEN);
				await(() -> output.getAll().contains("stuck: entity Door 'a'")
						&& output.getAll().contains("stuck: entity Door 'b'"));
				assertThat(output).contains("BlockedDoor.block", "without a thread");
				assertThat(pending).isNotDone();
				this.blockade.open.complete(null);
				assertThat(CompletableFuture.allOf(blocked, pending)).succeedsWithin(Patience.LIMIT);
				assertThat(this.blockade.interrupted).containsExactly(true);
				awaitLiveness(context, LivenessState.CORRECT);
			});
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void anErrorThatEndsAPeriodicTaskFailsLivenessForGood() {
		this.runner.run((context) -> {
			VitalTimer timer = new VitalTimer("cluster-test");
			timer.reportTo(NodeServices.of(context.getBean(Cluster.class)).watchdog());
			Future<?> unused = timer.scheduleWithFixedDelay(() -> {
				throw new OutOfMemoryError("expected in this test");
			}, 0, 1, TimeUnit.SECONDS);
			for (int i = 0; i < 2; i++) {
				AvailabilityChangeEvent.publish(context, LivenessState.CORRECT);
				awaitLiveness(context, LivenessState.BROKEN);
			}
			timer.shutdown();
			assertThat(problems(context)).containsOnlyOnce("DEAD_THREAD").contains("'cluster-test'");
		});
	}

	@Test
	void aLivenessThatTheApplicationHasBrokenStaysBroken() {
		this.runner.withPropertyValues("clusterboot.enabled=false").run((context) -> {
			AvailabilityChangeEvent.publish(context, LivenessState.BROKEN);
			new LivenessReporter(context, new Watchdog().listenerCalls()).accept(List.of());
			assertThat(context.getBean(ApplicationAvailability.class).getLivenessState())
				.isEqualTo(LivenessState.BROKEN);
		});
	}

	@ParameterizedTest
	@ValueSource(strings = { "0s", "30", "soon" })
	@Tag("slow")
	@Tag("patient")
	void anInvalidLongestTimeFailsTheStart(String time) {
		ApplicationContextRunner invalid = this.runner.withPropertyValues("limit=" + time);
		invalid.withUserConfiguration(ReactiveJob.class)
			.run((context) -> assertThat(context).getFailure().hasStackTraceContaining("maxRunTime '" + time));
		invalid.withUserConfiguration(BlockedDoor.class)
			.run((context) -> assertThat(context).getFailure().hasStackTraceContaining("maxCallTime '" + time));
		invalid.withConfiguration(AutoConfigurations.of(ClusterDiagnosticsAutoConfiguration.class))
			.withPropertyValues("clusterboot.watchdog.max-hold-time=" + time)
			.run((context) -> assertThat(context).getFailure()
				.hasStackTraceContaining("clusterboot.watchdog.max-hold-time"));
	}

	private static JobStatus job(ApplicationContext context) {
		return context.getBean(ClusterJobs.class).jobs().get(0);
	}

	private static String problems(ApplicationContext context) {
		return NodeServices.of(context.getBean(Cluster.class)).problems().current().toString();
	}

	private static void awaitLiveness(ApplicationContext context, LivenessState state) {
		await(() -> context.getBean(ApplicationAvailability.class).getLivenessState() == state);
	}

	private static void await(Callable<Boolean> condition) {
		Awaitility.await().pollInterval(Duration.ofMillis(10)).atMost(Patience.LIMIT).until(condition);
	}

	/** Ignores interrupts, like a deadlock. */
	static class Blockade {

		final CompletableFuture<Void> open = new CompletableFuture<>();

		final List<Boolean> interrupted = new CopyOnWriteArrayList<>();

		void pass() {
			this.open.join();
			this.interrupted.add(Thread.currentThread().isInterrupted());
		}

	}

	@EnableScheduling
	record BlockedJob(Blockade blockade) {

		@OnOneMember("poll")
		@Scheduled(fixedDelay = 20)
		void poll() {
			this.blockade.pass();
		}

	}

	@EnableScheduling
	record ReactiveJob(Blockade blockade) {

		@OnOneMember(value = "poll", maxRunTime = "${limit}", afterCrash = AfterCrash.REPEAT)
		@Scheduled(fixedDelayString = "1h")
		Mono<Void> poll() {
			return Mono.fromFuture(this.blockade.open);
		}

	}

	interface Door {

		CompletableFuture<Void> block();

		CompletableFuture<Void> defer();

	}

	@ClusterEntity(value = Door.class, maxCallTime = "${limit:}")
	record BlockedDoor(Blockade blockade) implements Door {

		@Override
		public CompletableFuture<Void> block() {
			this.blockade.pass();
			return defer();
		}

		@Override
		public CompletableFuture<Void> defer() {
			return this.blockade.open;
		}

	}

}
