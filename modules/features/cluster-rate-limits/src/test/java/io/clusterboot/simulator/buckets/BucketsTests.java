package io.clusterboot.simulator.buckets;

import java.util.List;
import java.util.function.LongConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

import io.clusterboot.internal.bucket4j.protocol.BucketFrame.Status;
import io.clusterboot.internal.bucket4j.protocol.BucketProtocol.Served;
import io.clusterboot.simulator.cluster.Setup;
import io.clusterboot.simulator.cluster.SimulatedCluster;
import io.clusterboot.simulator.cluster.SimulatedNode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static io.clusterboot.simulator.buckets.BucketProcess.CAPACITY;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs the protocol of rate limits on the real membership. {@link BucketProcess} checks
 * the invariants throughout. {@code -Dbuckets.seeds} sets the number of seeds.
 */
class BucketsTests {

	private static final List<String> KEYS = IntStream.range(0, 20).mapToObj((i) -> "key" + i).toList();

	private SimulatedCluster cluster;

	private BucketSimulation buckets;

	private long maxBytes = 1 << 20;

	private boolean loaded;

	@Test
	void aLimitIsExactAndHasOneCopyWithoutFaults() {
		forSeeds(2, (seed) -> {
			emptyAll();
			assertExact();
			assertThat(this.buckets.processes.stream().mapToInt((any) -> any.protocol.buckets()).sum())
				.isEqualTo(KEYS.size());
			assertThat(this.buckets.any().served).containsOnly(Served.LOCAL, Served.REMOTE);
		});
	}

	@Test
	void aFloodWaitsForItsBusyOwnerAndGainsNothing() {
		forSeeds(2, (seed) -> {
			this.buckets.serviceMs = 5;
			this.buckets.maxWaitMs = 60_000;
			for (int i = 0; i < 100; i++) {
				KEYS.forEach((key) -> this.buckets.any().request(key));
			}
			this.cluster.runUntil("answered", 60_000,
					() -> this.buckets.processes.stream().allMatch((any) -> any.open == 0));
			assertExact();
			assertThat(this.buckets.processes)
				.allMatch((any) -> any.slow > 0 && !any.served.contains(Served.SUBSTITUTE));
		});
	}

	@Test
	void busyEmptyBucketsStayEmptyThroughARollingUpdate() {
		forSeeds(3, (seed) -> {
			emptyAll();
			this.buckets.handOverDelayMs = 200;
			startLoad();
			for (SimulatedNode node : this.cluster.nodes()) {
				restart(List.of(node), seed % 3 * 400);
			}
			assertExact();
			assertThat(this.buckets.processes).allMatch((any) -> any.slow == 0);
		});
	}

	@Test
	void idleEmptyBucketsSurviveMembersThatLeaveTogetherOnAnUnreliableNetwork() {
		forSeeds(6, (seed) -> {
			emptyAll();
			this.buckets.unreliable = true;
			restart(this.cluster.nodes(2, 4), 0);
			restart(this.cluster.nodes(0, 1), 0);
			restart(List.of(this.cluster.node(1), this.cluster.node(3)), 0);
			this.buckets.unreliable = false;
			this.cluster.runFor(15_000);
			emptyAll();
			assertExact();
		});
	}

	@Test
	void aMemberThatLeavesSoonAfterItJoinedReturnsWhatItHasAdmitted() {
		forSeeds(2, (seed) -> {
			KEYS.forEach((key) -> this.buckets.any().request(key));
			this.cluster.runFor(100);
			restart(this.cluster.nodes(3, 4), 0);
			emptyAll();
			restart(this.cluster.nodes(3, 4), 0);
			emptyAll();
			assertExact();
		});
	}

	@Test
	void aSilentOwnerDelaysFewRequestsAndLearnsWhatItsSubstituteAdmitted() {
		forSeeds(2, (seed) -> {
			SimulatedNode frozen = this.cluster.node(3);
			frozen.pause();
			BucketProcess caller = this.buckets.any();
			KEYS.forEach(caller::request);
			this.cluster.runFor(500);
			int slow = caller.slow;
			for (int i = 0; i < CAPACITY; i++) {
				KEYS.forEach(caller::request);
			}
			this.cluster.runFor(100);
			assertThat(caller.open).isZero();
			assertThat(caller.slow).isPositive().isEqualTo(slow);
			assertThat(caller.served).contains(Served.SUBSTITUTE);
			frozen.resume();
			this.cluster.runFor(12_000);
			caller.served.clear();
			emptyAll();
			assertExact();
			assertThat(caller.served).doesNotContain(Served.SUBSTITUTE);
		});
	}

	@Test
	void eachSideOfASplitGrantsTheLimitOnce() {
		forSeeds(2, (seed) -> {
			this.cluster.network().cutBothWays(this.cluster.nodes(0, 2), this.cluster.nodes(2, 4));
			startLoad();
			this.cluster.runFor(40_000);
			assertThat(this.buckets.admitted.values()).isNotEmpty()
				.allMatch((count) -> count > CAPACITY && count <= 4 * CAPACITY);
			List<Integer> before = List.copyOf(this.buckets.admitted.values());
			this.cluster.runFor(20_000);
			assertThat(this.buckets.admitted.values()).containsExactlyElementsOf(before);
		});
	}

	@Test
	void theLastMembersLeaveWithoutWaitingForEachOther() {
		forSeeds(1, (seed) -> {
			emptyAll();
			this.cluster.nodes().forEach(SimulatedNode::leave);
			this.cluster.runUntil("left", 3000,
					() -> this.buckets.processes.stream().allMatch((any) -> any.handedOver != null));
		});
	}

	@Test
	void aMemberThatIsCutOffLeavesAfterFiveSeconds() {
		forSeeds(1, (seed) -> {
			emptyAll();
			SimulatedNode node = this.cluster.node(3);
			this.cluster.network().cutBothWays(List.of(node), this.cluster.without(node));
			node.leave();
			this.cluster.runFor(5100);
			assertThat(this.buckets.process(node).handedOver).isFalse();
		});
	}

	@Test
	void aRemovedBucketIsNotFoundAtItsFormerOwner() {
		forSeeds(2, (seed) -> {
			emptyAll();
			restart(this.cluster.nodes(3, 4), 0);
			this.cluster.runFor(2000);
			KEYS.forEach((key) -> this.buckets.any().remove(key));
			this.cluster.runFor(100);
			emptyAll();
			assertExact();
		});
	}

	@Test
	void aFullMemoryServesNewKeysAndKeepsTheUsedLimits() {
		this.maxBytes = 4000;
		forSeeds(1, (seed) -> {
			emptyAll();
			BucketProcess caller = this.buckets.any();
			IntStream.range(0, 1000).forEach((i) -> caller.request("flood" + i));
			this.cluster.runFor(100);
			assertThat(caller.answers).containsOnly(Status.DONE);
			assertThat(caller.served).doesNotContain(Served.REFUSED, Served.SUBSTITUTE);
			this.buckets.admitted.keySet().retainAll(KEYS);
			emptyAll();
			assertExact();
			this.cluster.runFor(BucketProcess.REFILL_MS + 12_000);
			assertThat(this.buckets.processes.stream().mapToInt((any) -> any.protocol.buckets()).sum())
				.isEqualTo(KEYS.size());
		});
	}

	@Test
	void aCommandThatFailsIsAnsweredAndNotTakenForSilence() {
		forSeeds(1, (seed) -> {
			this.buckets.processes.forEach((any) -> any.request(BucketProcess.BAD));
			this.cluster.runFor(50);
			assertThat(this.buckets.processes).allMatch((any) -> any.answers.equals(List.of(Status.FAILED)));
		});
	}

	@Test
	@Tag("slow")
	void underRandomFaultsNoRequestWaitsAndTheOwnerEndsWithTheEmptiestCopy() {
		forSeeds(4, (seed) -> {
			this.buckets.unreliable = seed % 2 == 0;
			this.buckets.maxWaitMs = this.buckets.unreliable ? 5000 : 1000;
			startLoad();
			for (int round = 0; round < 6; round++) {
				SimulatedNode node = this.cluster.node(this.buckets.random.nextInt(4));
				switch (this.buckets.random.nextInt(4)) {
					case 0 -> node.crash();
					case 1 -> node.pause();
					case 2 -> this.cluster.network().cutBothWays(List.of(node), this.cluster.without(node));
					default -> this.cluster.network().cut(List.of(node), this.cluster.without(node));
				}
				this.cluster.runFor(this.buckets.random.nextInt(15_000));
				this.cluster.network().heal();
				if (!node.isRunning()) {
					node.start();
				}
				else if (node.isPaused()) {
					node.resume();
				}
				this.cluster.runUntil("healed", 120_000, this.cluster::agreedOnAll);
			}
			this.loaded = false;
			this.buckets.unreliable = false;
			this.cluster.runFor(15_000);
			assertThat(this.buckets.serving()).hasSize(4).allMatch((any) -> any.open == 0);
			emptyAll();
			this.buckets.admitted.clear();
			// each bucket is empty now, whichever member becomes its owner
			restart(this.cluster.nodes(3, 4), 0);
			emptyAll();
			assertThat(this.buckets.admitted.values()).isNotEmpty().allMatch((count) -> count <= 1);
		});
	}

	private void restart(List<SimulatedNode> nodes, long pauseMs) {
		for (SimulatedNode node : nodes) {
			node.leave();
			this.cluster.runFor(this.buckets.random.nextInt(10));
		}
		this.cluster.runUntil("left", 10_000, () -> nodes.stream().noneMatch(SimulatedNode::isRunning));
		this.cluster.runFor(pauseMs);
		nodes.forEach(SimulatedNode::start);
		this.cluster.runUntil("joined", 60_000, this.cluster::agreedOnAll);
		this.cluster.runFor(500);
	}

	private void emptyAll() {
		for (int i = 0; i < 5 * CAPACITY; i++) {
			KEYS.forEach((key) -> this.buckets.any().request(key));
			this.cluster.runFor(2);
		}
		this.cluster.runFor(100);
	}

	private void startLoad() {
		this.loaded = true;
		load();
	}

	private void load() {
		if (this.loaded) {
			if (!this.buckets.serving().isEmpty()) {
				this.buckets.any().request(KEYS.get(this.buckets.random.nextInt(KEYS.size())));
			}
			this.cluster.at(this.cluster.now() + 5, this::load);
		}
	}

	private void assertExact() {
		assertThat(this.buckets.admitted).hasSize(KEYS.size())
			.allSatisfy((key, count) -> assertThat(count).as(key).isEqualTo(CAPACITY));
	}

	private void forSeeds(int count, LongConsumer test) {
		int seeds = Integer.getInteger("buckets.seeds", count);
		assertThat(seeds).as("buckets.seeds").isPositive();
		for (long seed = 1; seed <= seeds; seed++) {
			this.cluster = new SimulatedCluster(Setup.of(seed, 4, 3, UnaryOperator.identity()));
			this.buckets = new BucketSimulation(this.cluster);
			this.buckets.maxBytes = this.maxBytes;
			try {
				this.cluster.startAll();
				this.cluster.runUntil("formed", 30_000, this.cluster::agreedOnAll);
				this.cluster.runFor(1000 + seed % 2 * 11_000);
				test.accept(seed);
			}
			catch (AssertionError | RuntimeException ex) {
				throw new AssertionError("Seed " + seed + ": " + ex.getMessage(), ex);
			}
		}
	}

}
