package io.clusterboot.spring.autoconfigure;

import java.time.Duration;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

import io.clusterboot.internal.assembly.ShutdownSequence;
import io.clusterboot.internal.feature.ShutdownStage;
import io.clusterboot.internal.spring.membership.ClusterEventPublisher;
import io.clusterboot.internal.spring.membership.ClusterTransportLifecycle;
import io.clusterboot.internal.spring.membership.ContextEnd;
import io.clusterboot.internal.spring.membership.KeepAlive;
import io.clusterboot.internal.spring.membership.StageLifecycle;
import io.clusterboot.spring.FakeCluster;
import io.clusterboot.testsupport.Patience;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.context.LifecycleAutoConfiguration;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.scheduling.concurrent.ExecutorConfigurationSupport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.awaitility.Awaitility.await;

/**
 * Tests for {@link StageLifecycle} and {@link ClusterTransportLifecycle}.
 */
@ExtendWith(OutputCaptureExtension.class)
class ClusterMembershipLifecycleTests {

	private final ContextEnd end = new ContextEnd(new GenericApplicationContext());

	private final ApplicationContextRunner contextRunner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(LifecycleAutoConfiguration.class, SslAutoConfiguration.class,
				ClusterAutoConfiguration.class));

	private final FakeCluster cluster = new FakeCluster();

	private final List<String> steps = new CopyOnWriteArrayList<>();

	@Test
	void bindsBeforeTheWebServerStartsAndJoinsAfterwards() {
		assertThat(ClusterTransportLifecycle.PHASE).isLessThan(WebServerApplicationContext.START_STOP_LIFECYCLE_PHASE);
		assertThat(membership(Duration.ZERO).getPhase())
			.isGreaterThan(WebServerApplicationContext.START_STOP_LIFECYCLE_PHASE);
	}

	@Test
	void onlyJobsEndBeforeExecutorsAndAllStagesBeforeConnectionFactories() {
		assertThat(phase(ShutdownStage.WORK)).isGreaterThan(ExecutorConfigurationSupport.DEFAULT_PHASE);
		assertThat(phase(ShutdownStage.ENTITIES)).isLessThan(ExecutorConfigurationSupport.DEFAULT_PHASE);
		assertThat(phase(ShutdownStage.MESSAGES)).isPositive();
	}

	@Test
	void springStopsTheStagesInTheirOrderAroundTheLastRequest() {
		assertThat(EnumSet.complementOf(EnumSet.of(ShutdownStage.TRAFFIC))).map(this::phase)
			.doesNotHaveDuplicates()
			.isSortedAccordingTo(Comparator.reverseOrder());
		assertThat(WebServerApplicationContext.GRACEFUL_SHUTDOWN_PHASE).isStrictlyBetween(phase(ShutdownStage.LOCKS),
				phase(ShutdownStage.WORK));
	}

	@Test
	void closesAfterTheWebServerHasStopped() {
		this.contextRunner.withBean("transport", ClusterTransportLifecycle.class, this::transport)
			.withBean("web", SmartLifecycle.class,
					() -> new Step("web", WebServerApplicationContext.START_STOP_LIFECYCLE_PHASE))
			.withBean("membership", StageLifecycle.class, () -> membership(Patience.LIMIT))
			.withBean(FakeCluster.class, () -> this.cluster)
			.run((context) -> {
				assertThat(this.steps).containsExactly("bind", "web started", "join");
				context.close();
				assertThat(this.steps).containsExactly("bind", "web started", "join", "web stopped", "close");
				assertThat(this.cluster.commands()).contains("leave");
			});
	}

	@Test
	void stoppingDoesNotBlockTheCaller() {
		CompletableFuture<Void> left = new CompletableFuture<>();
		this.cluster.leaveCompletesWith(left);
		StageLifecycle lifecycle = membership(Duration.ofMinutes(1));
		lifecycle.start();
		CompletableFuture<String> callback = new CompletableFuture<>();
		lifecycle.stop(() -> callback.complete("called"));
		assertThat(lifecycle.isRunning()).isFalse();
		assertThat(callback).isNotDone();
		left.complete(null);
		assertThat(callback).isCompletedWithValue("called");
	}

	@Test
	void stopsWaitingAfterTheShutdownTimeout(CapturedOutput output) {
		CompletableFuture<Void> never = new CompletableFuture<>();
		this.cluster.leaveCompletesWith(never);
		assertThat(stop(membership(Duration.ofMillis(50)))).succeedsWithin(Patience.LIMIT);
		assertThat(output).contains("Could not leave the cluster within 50 ms (clusterboot.leave-timeout)");
		assertThat(never).as("the future of the cluster").isNotDone();
	}

	@Test
	void stopsWithoutLeavingIfTheShutdownTimeoutIsZero() {
		assertThat(stop(membership(Duration.ZERO))).isCompleted();
		assertThat(this.cluster.commands()).isEmpty();
	}

	@Test
	void completesTheShutdownIfLeavingFails(CapturedOutput output) {
		this.cluster.leaveCompletesWith(CompletableFuture.failedFuture(new IllegalStateException("no network")));
		assertThat(stop(membership(Patience.LIMIT))).isCompleted();
		assertThat(output).contains("Could not leave the cluster").contains("no network");
	}

	@Test
	void completesTheShutdownIfTheClusterThrowsAnException() {
		this.cluster.leaveCompletesWith(null);
		assertThat(stop(membership(Patience.LIMIT))).isCompleted();
	}

	@Test
	void respectsTheTimeoutOfTheShutdownPhase() {
		CompletableFuture<Void> left = new CompletableFuture<>();
		this.cluster.leaveCompletesWith(left);
		this.contextRunner.withPropertyValues("spring.lifecycle.timeout-per-shutdown-phase=50ms")
			.withBean("transport", ClusterTransportLifecycle.class, this::transport)
			.withBean("membership", StageLifecycle.class, () -> membership(Duration.ofHours(1)))
			.withBean(FakeCluster.class, () -> this.cluster)
			.run((context) -> {
				context.close();
				assertThat(this.steps).containsExactly("bind", "join", "close");
				assertThatNoException().isThrownBy(() -> left.complete(null));
			});
	}

	@Test
	void continuesWhileTheContextIsPaused() {
		assertThat(transport().isPauseable()).isFalse();
		assertThat(membership(Patience.LIMIT).isPauseable()).isFalse();
	}

	@Test
	void keepsTheApplicationAliveUntilItIsClosed() throws InterruptedException {
		ClusterTransportLifecycle lifecycle = transport();
		lifecycle.start();
		Thread thread = Thread.getAllStackTraces()
			.keySet()
			.stream()
			.filter((candidate) -> candidate.getName().equals("cluster-keep-alive"))
			.findFirst()
			.orElseThrow();
		assertThat(thread.isDaemon()).isFalse();
		assertThat(lifecycle.isRunning()).isTrue();
		lifecycle.stop();
		thread.join(Patience.MILLIS);
		assertThat(thread.isAlive()).isFalse();
		assertThat(lifecycle.isRunning()).isFalse();
	}

	@Test
	void keepsTheApplicationAliveAfterItsMainMethodOnlyIfItUsesTheCluster() throws Exception {
		for (Optional<String> use : List.of(Optional.of("it has a job"), Optional.<String>empty())) {
			CompletableFuture<Thread> deciding = new CompletableFuture<>();
			ClusterTransportLifecycle lifecycle = new ClusterTransportLifecycle(() -> {
			}, () -> {
			}, events(), this.end, new KeepAlive(() -> {
				deciding.complete(Thread.currentThread());
				return use;
			}, false));
			new Thread(lifecycle::start).start();
			Thread thread = deciding.get(Patience.SECONDS, TimeUnit.SECONDS);
			await().atMost(Patience.LIMIT)
				.until(() -> thread
					.getState() == (use.isPresent() ? Thread.State.TIMED_WAITING : Thread.State.TERMINATED));
			lifecycle.stop();
		}
	}

	@Test
	void keepAliveThreadEndsEvenIfTheTransportFailsToClose() {
		ClusterTransportLifecycle lifecycle = new ClusterTransportLifecycle(() -> {
		}, () -> {
			throw new IllegalStateException("stuck");
		}, events(), this.end, new KeepAlive(Optional::empty, false));
		lifecycle.start();
		CountDownLatch done = new CountDownLatch(1);
		try {
			lifecycle.stop();
		}
		catch (IllegalStateException ex) {
			done.countDown();
		}
		assertThat(done.getCount()).isZero();
		assertThat(lifecycle.isRunning()).isFalse();
	}

	private CompletableFuture<Void> stop(StageLifecycle lifecycle) {
		lifecycle.start();
		CompletableFuture<Void> stopped = new CompletableFuture<>();
		lifecycle.stop(() -> stopped.complete(null));
		return stopped;
	}

	private ClusterTransportLifecycle transport() {
		return new ClusterTransportLifecycle(() -> this.steps.add("bind"), () -> this.steps.add("close"), events(),
				this.end, new KeepAlive(() -> Optional.of("it has a job"), false));
	}

	private StageLifecycle membership(Duration timeout) {
		return new StageLifecycle(new ShutdownSequence(this.cluster, timeout), ShutdownStage.MEMBERSHIP, this.end,
				() -> this.steps.add("join"));
	}

	private int phase(ShutdownStage stage) {
		StageLifecycle lifecycle = new StageLifecycle(new ShutdownSequence(this.cluster, Duration.ZERO), stage,
				this.end);
		lifecycle.start();
		return lifecycle.getPhase();
	}

	private ClusterEventPublisher events() {
		return new ClusterEventPublisher(this.cluster, (event) -> {
		});
	}

	private final class Step implements SmartLifecycle {

		private final String name;

		private final int phase;

		private volatile boolean running;

		Step(String name, int phase) {
			this.name = name;
			this.phase = phase;
		}

		@Override
		public void start() {
			this.running = true;
			ClusterMembershipLifecycleTests.this.steps.add(this.name + " started");
		}

		@Override
		public void stop() {
			this.running = false;
			ClusterMembershipLifecycleTests.this.steps.add(this.name + " stopped");
		}

		@Override
		public boolean isRunning() {
			return this.running;
		}

		@Override
		public int getPhase() {
			return this.phase;
		}

	}

}
