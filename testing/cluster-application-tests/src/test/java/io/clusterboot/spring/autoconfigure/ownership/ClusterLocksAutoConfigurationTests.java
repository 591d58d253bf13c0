package io.clusterboot.spring.autoconfigure.ownership;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;

import io.clusterboot.InvalidSettingException;
import io.clusterboot.internal.health.KeyDelay;
import io.clusterboot.internal.ownership.DefaultClusterLocks;
import io.clusterboot.internal.runtime.ClusterRuntime;
import io.clusterboot.ownership.ClusterLocks;
import io.clusterboot.ownership.LockNotAcquiredException;
import io.clusterboot.ownership.LockNotAcquiredException.Reason;
import io.clusterboot.spring.autoconfigure.ClusterAutoConfiguration;
import io.clusterboot.spring.autoconfigure.health.ClusterHealthIndicator;
import io.clusterboot.spring.autoconfigure.integration.ClusterIntegrationAutoConfiguration;
import io.clusterboot.spring.autoconfigure.messaging.ClusterMessagingAutoConfiguration;
import io.clusterboot.spring.autoconfigure.shedlock.ClusterShedLockAutoConfiguration;
import io.clusterboot.testsupport.Patience;
import net.javacrumbs.shedlock.core.DefaultLockingTaskExecutor;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.core.SimpleLock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.ApplicationAvailabilityBean;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.dao.CannotAcquireLockException;
import org.springframework.integration.support.locks.LockRegistry;
import org.springframework.util.function.ThrowingConsumer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

/**
 * Tests for {@link ClusterLocksAutoConfiguration}: locks during the start of an
 * application.
 */
@Timeout(2 * Patience.SECONDS)
class ClusterLocksAutoConfigurationTests {

	private static final Duration MINUTE = Duration.ofMinutes(1);

	private static final ThrowingConsumer<ApplicationContext> NOTHING = (context) -> {
	};

	private final List<ConfigurableApplicationContext> members = new CopyOnWriteArrayList<>();

	private final List<String> runs = new CopyOnWriteArrayList<>();

	@AfterEach
	void stop() {
		this.members.forEach(ConfigurableApplicationContext::close);
	}

	@Test
	void theThreadThatInitializesBeansLearnsAtOnceThatTheClusterHasNotStarted() {
		start((context) -> {
			ClusterLocks locks = context.getBean(ClusterLocks.class);
			assertThatExceptionOfType(LockNotAcquiredException.class).isThrownBy(() -> locks.tryAcquire("a", MINUTE))
				.withMessageContainingAll("the cluster has not started", "ApplicationRunner")
				.matches((failure) -> failure.reason() == Reason.NOT_STARTED);
			assertThat(locks.acquireAsync("a", MINUTE)).isCompletedExceptionally();
			assertThatExceptionOfType(LockNotAcquiredException.class).isThrownBy(() -> run(context, "a"));
			Lock lock = context.getBean(LockRegistry.class).obtain("a");
			assertThatExceptionOfType(CannotAcquireLockException.class).isThrownBy(lock::lock);
			assertThatExceptionOfType(CannotAcquireLockException.class).isThrownBy(lock::tryLock);
			this.runs.add("checked");
		}, NOTHING, "--clusterboot.port=0");
		assertThat(this.runs).containsExactly("checked");
	}

	@Test
	void anotherThreadWaitsUntilTheClusterHasStarted() {
		start((context) -> {
			Thread thread = new Thread(() -> run(context, "early"));
			thread.start();
			await().until(() -> thread.getState() == Thread.State.TIMED_WAITING);
		}, NOTHING, "--clusterboot.port=0");
		await().untilAsserted(() -> assertThat(this.runs).containsExactly("early"));
	}

	@Test
	void theWaitForTheFirstLeaderEndsAfterTheListenersForTheReadyEvent() throws IOException {
		List<Boolean> waits = new ArrayList<>();
		ApplicationContext member = start(NOTHING, (context) -> waits.add(awaitsFirstLeader(context)),
				"--clusterboot.port=0", "--clusterboot.seed-nodes=127.0.0.1:" + freePort(),
				"--spring.main.lazy-initialization=true");
		waits.add(awaitsFirstLeader(member));
		assertThat(waits).containsExactly(true, false);
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void onRequestAnApplicationBecomesReadyOnlyWhenItGetsLocks() throws IOException {
		int port = freePort();
		String seeds = "--clusterboot.seed-nodes=127.0.0.1:" + port;
		ApplicationAvailability member = start(NOTHING, NOTHING, "--clusterboot.port=0", seeds,
				"--clusterboot.readiness.ownership=true", "--spring.main.lazy-initialization=true")
			.getBean(ApplicationAvailability.class);
		assertThat(member.getReadinessState()).isEqualTo(ReadinessState.REFUSING_TRAFFIC);
		ClusterRuntime seed = start(NOTHING, NOTHING, "--clusterboot.port=" + port, seeds)
			.getBean(ClusterRuntime.class);
		await().until(() -> member.getReadinessState() == ReadinessState.ACCEPTING_TRAFFIC);
		seed.setKeyDelay(new KeyDelay(seed.state().leader(), seed.now(), 0, 7000, true));
		assertThat(new ClusterHealthIndicator(seed).health().getDetails().get("reason")).asString()
			.startsWith("Jobs and locks wait: the leases of former owners end in");
	}

	@Test
	void thatReadinessFailsTheStartIfItCannotTakeEffect() {
		new ApplicationContextRunner().withUserConfiguration(Application.class)
			.withBean(ApplicationAvailabilityBean.class)
			.withPropertyValues("clusterboot.port=0", "clusterboot.readiness.ownership=true")
			.run((context) -> assertThat(context).getFailure().rootCause().isInstanceOf(InvalidSettingException.class));
	}

	@Test
	void theStartOfAPlainContextEndsWithItsRefresh() {
		new ApplicationContextRunner().withUserConfiguration(Application.class)
			.withPropertyValues("clusterboot.port=0")
			.run((context) -> assertThat(awaitsFirstLeader(context)).isFalse());
	}

	@Test
	@Tag("slow")
	void eachJobOfAColdStartRunsOnOneOfThreeMembersThatWait() throws Exception {
		int seedPort = freePort();
		String seeds = "--clusterboot.seed-nodes=127.0.0.1:" + seedPort;
		List<Thread> ready = new CopyOnWriteArrayList<>();
		List<FutureTask<ApplicationContext>> starts = new ArrayList<>();
		while (starts.size() < 3) {
			starts.add(inBackground(NOTHING, (context) -> {
				ready.add(Thread.currentThread());
				run(context, "first");
				run(context, "second");
			}, "--clusterboot.port=0", seeds));
			// Logback cannot be initialized by several threads at once
			await().atMost(MINUTE).until(() -> ready.size() == starts.size());
		}
		// longer than an ordinary attempt
		await().during(1200, TimeUnit.MILLISECONDS)
			.until(() -> ready.stream().allMatch((thread) -> thread.getState() == Thread.State.TIMED_WAITING));
		start(NOTHING, NOTHING, "--clusterboot.port=" + seedPort, seeds);
		for (FutureTask<ApplicationContext> start : starts) {
			start.get();
		}
		assertThat(this.runs).containsExactlyInAnyOrder("first", "second");
	}

	@Test
	@Tag("slow")
	void aMemberThatWaitsToJoinRunsOnlyTheJobsThatNoOtherMemberHasFinishedMeanwhile() throws Exception {
		ApplicationContext seed = start(NOTHING, (context) -> run(context, "earlier"), "--clusterboot.port=0");
		// its lock must have been free for clearly longer than the other member waits
		Instant longAgo = Instant.now().plusSeconds(2);
		await().until(() -> Instant.now().isAfter(longAgo));
		ClusterRuntime leader = seed.getBean(ClusterRuntime.class);
		CompletableFuture<Thread> waiting = new CompletableFuture<>();
		CountDownLatch finished = new CountDownLatch(1);
		FutureTask<ApplicationContext> second = inBackground((context) -> {
			Thread scheduler = new Thread(
					() -> List.of("first", "second", "earlier", "free", "second").forEach((job) -> run(context, job)));
			scheduler.start();
			waiting.complete(scheduler);
			finished.await();
		}, NOTHING, "--clusterboot.port=0", "--clusterboot.seed-nodes=" + leader.self().address());
		Thread scheduler = waiting.get();
		// longer than an ordinary attempt
		await().during(1200, TimeUnit.MILLISECONDS).until(() -> scheduler.getState() == Thread.State.TIMED_WAITING);
		run(seed, "first");
		run(seed, "second");
		this.runs.add("joins");
		finished.countDown();
		second.get();
		scheduler.join();
		assertThat(this.runs).containsExactly("earlier", "first", "second", "joins", "earlier", "free", "second");
	}

	@Test
	@Tag("slow")
	void aSingleReplicaOnALaptopGetsItsLockDuringTheStart() throws IOException {
		int port = freePort();
		start(NOTHING, (context) -> run(context, "job"), "--clusterboot.port=" + port,
				"--clusterboot.formation-timeout=2s", "--clusterboot.seed-nodes=localhost:%d,localhost:%d,localhost:%d"
					.formatted(port, freePort(), freePort()));
		assertThat(this.runs).containsExactly("job");
	}

	@Test
	void theTimesOfShedLockCountFromTheEndOfTheWait() {
		ApplicationContext member = start(NOTHING, (context) -> {
			SimpleLock lock = context.getBean(LockProvider.class)
				.lock(new LockConfiguration(Instant.now().minus(MINUTE), "job", MINUTE, MINUTE))
				.orElseThrow();
			lock.unlock();
		}, "--clusterboot.port=0");
		run(member, "job");
		assertThat(this.runs).isEmpty();
	}

	private void run(ApplicationContext context, String job) {
		Runnable work = () -> this.runs.add(job);
		new DefaultLockingTaskExecutor(context.getBean(LockProvider.class)).executeWithLock(work,
				new LockConfiguration(Instant.now(), job, MINUTE, Duration.ZERO));
	}

	private static boolean awaitsFirstLeader(ApplicationContext context) {
		return context.getBean(DefaultClusterLocks.class).start().awaitsFirstLeader();
	}

	private FutureTask<ApplicationContext> inBackground(ThrowingConsumer<ApplicationContext> beforeJoin,
			ThrowingConsumer<ApplicationContext> whenReady, String... arguments) {
		FutureTask<ApplicationContext> start = new FutureTask<>(() -> start(beforeJoin, whenReady, arguments));
		new Thread(start).start();
		return start;
	}

	private ApplicationContext start(ThrowingConsumer<ApplicationContext> beforeJoin,
			ThrowingConsumer<ApplicationContext> whenReady, String... arguments) {
		SpringApplication application = new SpringApplication(Application.class);
		application.setWebApplicationType(WebApplicationType.NONE);
		application.addInitializers((GenericApplicationContext context) -> {
			context.registerBean(SmartInitializingSingleton.class, () -> () -> beforeJoin.accept(context));
			this.members.add(0, context);
		});
		application.addListeners(new ReadyListener(whenReady));
		return application.run(arguments);
	}

	private static int freePort() throws IOException {
		try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
			return socket.getLocalPort();
		}
	}

	private record ReadyListener(
			ThrowingConsumer<ApplicationContext> action) implements ApplicationListener<ApplicationReadyEvent> {

		@Override
		public void onApplicationEvent(ApplicationReadyEvent event) {
			this.action.accept(event.getApplicationContext());
		}

	}

	@ImportAutoConfiguration({ SslAutoConfiguration.class, ClusterAutoConfiguration.class,
			ClusterMessagingAutoConfiguration.class, ClusterOwnershipAutoConfiguration.class,
			ClusterLocksAutoConfiguration.class, ClusterShedLockAutoConfiguration.class,
			ClusterIntegrationAutoConfiguration.class })
	static class Application {

	}

}
