package io.clusterboot.simulator.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Processor}, {@link ProcessThreads} and {@link Channels}.
 */
class ProcessorTests {

	private final SimulatedCluster cluster = new SimulatedCluster(new Setup(1,
			Setup.of(1, 3, 1, (settings) -> settings).nodes(), false, new Processor.Model(1, 2, 1000, 50_000)));

	private final List<Long> doneAt = new ArrayList<>();

	private final Processor processor = Objects.requireNonNull(this.cluster.node(0).processor());

	@Test
	void nodesThatShareACoreTakeTurns() {
		this.cluster.nodes().forEach((node) -> node.threads().transfer(300, this::done));
		this.cluster.runFor(1000);
		assertThat(this.doneAt).containsExactly(300L, 597L, 600L);
	}

	@Test
	void eachWakeUpWaitsForTheThreadsOfTheApplication() {
		this.processor.compete(60);
		for (int i = 0; i < 1000; i++) {
			long since = this.cluster.now();
			this.cluster.node(0).transfer(() -> this.doneAt.add(this.cluster.now() - since));
			this.cluster.runFor(5000);
		}
		assertThat(this.doneAt.stream().mapToLong(Long::longValue).average().orElseThrow()).isBetween(160.0, 200.0);
	}

	@Test
	void isNotIdleWhileTheNodesThemselvesKeepItBusy() {
		this.cluster.node(0).threads().transfer(4000, this::done);
		this.cluster.runFor(3000);
		assertThat(this.processor.isIdle()).isFalse();
		this.cluster.runFor(3000);
		assertThat(this.processor.isIdle()).isTrue();
	}

	@Test
	void aPausedProcessCompletesNoWork() {
		SimulatedNode node = this.cluster.node(2);
		node.start();
		node.transfer(this::done);
		node.pause();
		this.cluster.at(700, node::resume);
		this.cluster.runFor(1000);
		assertThat(this.doneAt).singleElement().satisfies((at) -> assertThat(at).isGreaterThanOrEqualTo(700));
	}

	@Test
	void anAttemptOutlivesItsRequestAndServesTheNextOne() {
		TrafficMeter traffic = new TrafficMeter(false);
		Channels channels = new Channels(this.cluster, new NetworkConditions(new SplittableRandom(1)), traffic);
		Runnable ignored = () -> {
		};
		channels.acquire(this.cluster.node(0), this.cluster.node(2), ignored, ignored).release(false);
		this.cluster.runFor(60);
		channels.acquire(this.cluster.node(0), this.cluster.node(2), this::done, ignored);
		this.cluster.runFor(1000);
		assertThat(traffic.handshakes()).isOne();
		assertThat(this.doneAt).singleElement().satisfies((at) -> assertThat(at).isBetween(100L, 110L));
	}

	private void done() {
		this.doneAt.add(this.cluster.now());
	}

}
