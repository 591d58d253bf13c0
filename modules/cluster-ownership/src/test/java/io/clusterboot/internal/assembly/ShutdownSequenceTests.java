package io.clusterboot.internal.assembly;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeoutException;

import io.clusterboot.Cluster;
import io.clusterboot.ClusterState;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.internal.feature.NodeServices;
import io.clusterboot.internal.feature.ShutdownStage;
import io.clusterboot.internal.health.Watchdog;
import io.clusterboot.testsupport.Patience;
import org.junit.jupiter.api.Test;

import static io.clusterboot.internal.feature.ShutdownStage.LOCKS;
import static io.clusterboot.internal.feature.ShutdownStage.MEMBERSHIP;
import static io.clusterboot.internal.feature.ShutdownStage.MESSAGES;
import static io.clusterboot.internal.feature.ShutdownStage.TRAFFIC;
import static io.clusterboot.internal.feature.ShutdownStage.WORK;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ShutdownSequence}.
 */
class ShutdownSequenceTests {

	private final List<ShutdownStage> started = new CopyOnWriteArrayList<>();

	private final List<Throwable> failures = new CopyOnWriteArrayList<>();

	private final CompletableFuture<Void> work = new CompletableFuture<>();

	@Test
	void drainTakesTheStagesInOrderAndWaitsForWorkWhateverTheTimeoutIs() {
		sequence(Duration.ZERO).drain();
		assertThat(this.started).containsExactly(TRAFFIC, WORK);
		this.work.complete(null);
		assertThat(this.started).containsExactly(TRAFFIC, WORK, LOCKS, MEMBERSHIP);
	}

	@Test
	void drainDoesNotLeaveIfWorkCannotBeEnded() {
		this.work.completeExceptionally(new IllegalStateException("stuck"));
		sequence(Duration.ofHours(1)).drain();
		assertThat(this.started).containsExactly(TRAFFIC, WORK);
	}

	@Test
	void handOverEndsOnlyWorkAndLocks() {
		this.work.complete(null);
		sequence(Duration.ofHours(1)).handOver();
		assertThat(this.started).containsExactly(WORK, LOCKS);
	}

	@Test
	void stageWaitsForAllItsStepsEvenIfOneFails() {
		ShutdownSequence sequence = sequence(Duration.ofHours(1));
		IllegalStateException failure = new IllegalStateException("broken");
		sequence.node().onShutdown(WORK, () -> CompletableFuture.failedFuture(failure), this.failures::add);
		CompletableFuture<Void> stopped = sequence.stop(WORK);
		assertThat(stopped).isNotDone();
		this.work.complete(null);
		assertThat(stopped).isCompleted();
		assertThat(this.failures).containsExactly(failure);
	}

	@Test
	void stageEndsAtTheTimeoutWithoutCompletingItsStep() {
		assertThat(sequence(Duration.ofMillis(1)).stop(WORK)).succeedsWithin(Patience.LIMIT);
		assertThat(this.failures).singleElement().isInstanceOf(TimeoutException.class);
		assertThat(this.work).isNotDone();
	}

	@Test
	void onlyWorkAndLocksGetTheTimeForWork() {
		ShutdownSequence sequence = sequence(Duration.ofMillis(1), Duration.ofHours(1));
		sequence.node().onShutdown(LOCKS, CompletableFuture::new, this.failures::add);
		sequence.node().onShutdown(MESSAGES, CompletableFuture::new, this.failures::add);
		CompletableFuture<Void> locks = sequence.stop(LOCKS);
		assertThat(sequence.stop(MESSAGES)).succeedsWithin(Patience.LIMIT);
		assertThat(locks).isNotDone();
	}

	@Test
	void laterStageBeginsWhenWorkHasHadItsTime() {
		ShutdownSequence sequence = sequence(Duration.ofHours(1), Duration.ofMillis(100));
		CompletableFuture<Void> stopped = sequence.stop(WORK);
		assertThat(sequence.stop(LOCKS)).isCompleted();
		assertThat(stopped).isCompleted();
	}

	private ShutdownSequence sequence(Duration timeout) {
		return sequence(timeout, timeout);
	}

	private ShutdownSequence sequence(Duration timeout, Duration workTimeout) {
		Cluster cluster = (Cluster) Proxy.newProxyInstance(getClass().getClassLoader(),
				new Class<?>[] { Cluster.class },
				(proxy, method, arguments) -> method.getName().equals("state")
						? ClusterState.outside("test", new NodeId(new NodeAddress("host", 1), 1), 0, List.of())
						: start(MEMBERSHIP));
		ShutdownSequence sequence = new ShutdownSequence(cluster, new NodeServices(new Watchdog()), timeout,
				() -> workTimeout);
		for (ShutdownStage stage : List.of(MESSAGES, LOCKS, WORK, TRAFFIC)) {
			sequence.node().onShutdown(stage, () -> start(stage), this.failures::add);
		}
		return sequence;
	}

	private CompletableFuture<Void> start(ShutdownStage stage) {
		this.started.add(stage);
		return (stage == WORK) ? this.work : CompletableFuture.completedFuture(null);
	}

}
