package io.clusterboot.simulator.topics;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.UnaryOperator;

import io.clusterboot.internal.topics.protocol.Delivery;
import io.clusterboot.internal.topics.protocol.TopicLimits;
import io.clusterboot.internal.topics.protocol.TopicProtocol;
import io.clusterboot.simulator.cluster.Setup;
import io.clusterboot.simulator.cluster.SimulatedCluster;
import io.clusterboot.simulator.cluster.SimulatedNode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs the protocol of topics on the real membership. {@link CheckingListener} checks the
 * invariants throughout.
 */
class TopicsTests {

	private static final TopicLimits USUAL = TopicLimits.forBatchesOf(1 << 20);

	/** A log holds about 15 s of messages. */
	private static final TopicLimits TINY = new TopicLimits(1024, 1536, 32, 128);

	private SimulatedCluster cluster;

	private TopicSimulation topics;

	private Consumer<TopicSimulation> configuration = (topics) -> {
	};

	@Test
	void aRollingRestartCausesNoGap() {
		forSeeds(2, USUAL, (seed) -> {
			for (SimulatedNode node : this.cluster.nodes()) {
				node.leave();
				this.cluster.runUntil("left", 2000, () -> !node.isRunning());
				this.cluster.runFor(seed % 3 * 400);
				this.topics.start(node);
				this.cluster.runUntil("joined", 20_000, this.cluster::agreedOnAll);
				this.cluster.runFor(1000);
			}
			settle();
			this.topics.processes.forEach((process) -> assertThat(gapsOf(process)).as("%s", process).isZero());
		});
	}

	@Test
	void membersThatNeverPublishTalkOnlyToTheHubAndRestartWithoutAGap() {
		this.configuration = (topics) -> {
			topics.publishing = false;
			topics.eager = false;
		};
		forSeeds(1, USUAL, (seed) -> {
			int hub = hub();
			this.topics.frames.clear();
			SimulatedNode node = this.cluster.node(3);
			node.leave();
			this.cluster.runUntil("left", 2000, () -> !node.isRunning());
			this.topics.start(node);
			this.cluster.runFor(5000);
			assertThat(listeners()).allMatch((listener) -> listener.isReady() && listener.gaps() == 0);
			assertThat(this.topics.frames.keySet()).isNotEmpty().allMatch((pair) -> pair.contains(hub));
		});
	}

	@Test
	void idleMembersStayCurrentWithThreeFramesInThreeSecondsAndNoTimer() {
		this.configuration = (topics) -> topics.eager = false;
		forSeeds(1, USUAL, (seed) -> {
			this.topics.publishing = false;
			this.cluster.runFor(35_000);
			this.topics.frames.clear();
			this.topics.running().forEach((process) -> process.ticks = 0);
			this.cluster.runFor(30_000);
			assertThat(this.topics.frames.values().stream().mapToInt(Integer::intValue).sum()).isBetween(81, 99);
			assertThat(this.topics.running()).filteredOn((process) -> process.ticks > 0).hasSize(1);
			assertThat(listeners()).allMatch((listener) -> listener.currentAsOf > this.cluster.now() - 3100);
		});
	}

	@Test
	void aFirstMessageArrivesAtOnceAndALostOneWithTheNextRound() {
		this.configuration = (topics) -> topics.publishing = false;
		forSeeds(1, USUAL, (seed) -> {
			TopicProcess publisher = this.topics.process(this.cluster.node(3));
			publisher.publishOnce("first");
			this.cluster.runFor(20);
			listeners().forEach(CheckingListener::assertComplete);
			this.cluster.runFor(5000);
			this.topics.blocked = Set.of(3, (hub() + 1) % 3);
			publisher.publishOnce("first");
			this.cluster.runFor(3000);
			this.topics.blocked = Set.of();
			settle();
			assertThat(listeners()).allMatch((listener) -> listener.gaps() == 0);
		});
	}

	@Test
	void aMemberThatTheHubCannotReachIsPolledByTheOthers() {
		this.configuration = (topics) -> topics.publishing = false;
		forSeeds(1, USUAL, (seed) -> {
			this.topics.blocked = Set.of(3, hub());
			TopicProcess other = this.topics.process(this.cluster.node((hub() + 1) % 3));
			other.resubscribe("first");
			this.cluster.runFor(20_000);
			assertThat(other.listeners.values())
				.allMatch((listener) -> listener.isReady() && listener.currentAsOf > this.cluster.now() - 7000);
		});
	}

	@Test
	void aRollingRestartWithMembersThatAreNoHubCausesNoGap() {
		this.configuration = (topics) -> {
			topics.sparse = true;
			topics.unannounced = Set.of(0, 3);
		};
		aRollingRestartCausesNoGap();
	}

	@Test
	void aMemberThatCannotPublishCrashesWithoutAGap() {
		assertGapsAfter(SimulatedNode::crash, TopicProtocol.UNUSED, 0);
	}

	@Test
	void aMemberThatMayHaveJustOpenedATopicCrashesWithAGap() {
		assertGapsAfter(SimulatedNode::crash, Map.of(), 1);
	}

	@Test
	void aMemberThatCannotPublishCausesAGapIfOthersMayHaveJoinedBehindIt() {
		assertGapsAfter(this::cutOff, TopicProtocol.UNUSED, 1);
	}

	private void assertGapsAfter(Consumer<SimulatedNode> fault, Map<String, String> metadata, int gaps) {
		this.configuration = (topics) -> topics.withoutTopics = Map.of(0, metadata);
		forSeeds(1, USUAL, (seed) -> {
			SimulatedNode node = this.cluster.node(0);
			fault.accept(node);
			this.cluster.runUntil("removed", 60_000, () -> this.cluster.agreedOn(this.cluster.without(node)));
			repair();
			settle();
			assertThat(listeners()).hasSize(6).allMatch((listener) -> listener.gaps() == gaps);
		});
	}

	private int hub() {
		return SimulatedCluster.indexOf(this.cluster.node(0).state().leader().address());
	}

	@Test
	void aMemberThatLeavesWaitsForItsTransactionsButNotForSlowListeners() {
		forSeeds(1, USUAL, (seed) -> {
			SimulatedNode node = this.cluster.node(3);
			this.topics.process(this.cluster.node(0)).blockListener("first", 20_000);
			this.cluster.runFor(10_000);
			this.topics.publishing = false;
			List<Long> published = this.topics.process(node).published.get("first");
			int before = published.size();
			this.topics.process(node).commitAfter("first", 1000);
			node.leave();
			this.cluster.runUntil("left", 2000, () -> !node.isRunning());
			assertThat(published).hasSize(before + 1);
			this.cluster.runFor(10_000);
			settle();
			assertThat(listeners()).allMatch((listener) -> listener.gaps() == 0);
		});
	}

	@Test
	void aTransactionThatOutlastsTheLeaveCausesAGap() {
		forSeeds(1, USUAL, (seed) -> {
			SimulatedNode node = this.cluster.node(3);
			this.topics.process(node).commitAfter("first", 60_000);
			node.leave();
			this.cluster.runUntil("left", 6000, () -> !node.isRunning());
			settle();
			assertThat(listeners()).allMatch((listener) -> listener.gaps() == 1);
		});
	}

	@Test
	void aMemberThatRejoinsGetsAGapAlthoughAllPublishersWereReplaced() {
		forSeeds(1, USUAL, (seed) -> {
			SimulatedNode away = this.cluster.node(3);
			away.pause();
			this.cluster.runUntil("removed", 60_000, () -> this.cluster.agreedOn(this.cluster.without(away)));
			for (SimulatedNode node : this.cluster.without(away)) {
				node.leave();
				this.cluster.runUntil("left", 10_000, () -> !node.isRunning());
				this.topics.start(node);
				this.cluster.runUntil("joined", 60_000, () -> this.cluster.agreedOn(this.cluster.without(away)));
			}
			away.resume();
			settle();
			assertThat(this.topics.process(away).listeners.get("first").causes).contains(Delivery.Cause.RETURNED);
		});
	}

	@Test
	void aShortCutIsReplayedWithoutAGap() {
		forSeeds(1, USUAL, (seed) -> {
			cutOff(this.cluster.node(3));
			long cutAt = this.cluster.now();
			this.cluster.runFor(3000);
			assertThat(listeners()).allMatch((listener) -> listener.currentAsOf <= cutAt);
			settle();
			assertThat(listeners()).allMatch((listener) -> listener.gaps() == 0);
		});
	}

	@Test
	void aCrashCausesOneGap() {
		forSeeds(1, USUAL, (seed) -> {
			this.cluster.node(3).crash();
			settle();
			assertThat(listeners()).allMatch((listener) -> listener.gaps() == 1);
		});
	}

	@Test
	void aMemberThatCrashesBeforeItsFlagArrivesCausesAGap() {
		forSeeds(1, USUAL, (seed) -> {
			SimulatedNode node = this.cluster.node(3);
			node.leave();
			this.cluster.runFor(5000);
			this.topics.start(node);
			this.cluster.runUntil("admitted", 10_000, () -> this.cluster.node(0).state().member(node.id()).isPresent());
			assertThat(this.cluster.node(0).state().member(node.id()).orElseThrow().metadata()).isEmpty();
			node.crash();
			settle();
			assertThat(listeners()).allMatch((listener) -> listener.gaps() == 1);
		});
	}

	@Test
	void aBlockedListenerDelaysNoOtherTopicAndGetsAGap() {
		forSeeds(1, TINY, (seed) -> {
			TopicProcess blocked = this.topics.process(this.cluster.node(3));
			blocked.blockListener("first", 40_000);
			this.cluster.runFor(39_000);
			assertThat(blocked.listeners.get("first").currentAsOf).isLessThan(this.cluster.now() - 30_000);
			assertThat(blocked.listeners.get("second").currentAsOf).isGreaterThan(this.cluster.now() - 1200);
			settle();
			assertThat(blocked.listeners.get("first").gaps()).isPositive();
			assertThat(gapsOf(blocked)).isEqualTo(blocked.listeners.get("first").gaps());
		});
	}

	@Test
	@Tag("slow")
	void nothingIsLostSilentlyUnderRandomFaults() {
		this.configuration = TopicsTests::vary;
		forSeeds(3, TINY, this::injectRandomFaults);
	}

	@Test
	@Tag("slow")
	void nothingIsLostSilentlyUnderManyRandomFaults() {
		this.configuration = TopicsTests::vary;
		forSeeds(30, TINY, this::injectRandomFaults);
	}

	@Test
	@Tag("slow")
	void nothingIsLostSilentlyBesideAMemberThatCannotPublish() {
		this.configuration = (topics) -> topics.withoutTopics = Map.of(0, TopicProtocol.UNUSED);
		forSeeds(3, TINY, this::injectRandomFaults);
	}

	private static void vary(TopicSimulation topics) {
		long seed = topics.cluster.setup().seed();
		topics.sparse = seed % 3 != 0;
		topics.unannounced = (seed % 5 == 0) ? Set.of(1) : Set.of();
	}

	private void injectRandomFaults(long seed) {
		SplittableRandom random = new SplittableRandom(seed);
		this.topics.unreliable = seed % 2 == 0;
		for (int i = 0; i < 15; i++) {
			SimulatedNode node = this.cluster.node(random.nextInt(4));
			String topic = TopicSimulation.TOPICS.get(random.nextInt(2));
			switch (random.nextInt(10)) {
				case 0 -> node.crash();
				case 1 -> node.leave();
				case 2 -> node.pause();
				case 3 -> cutOff(node);
				case 4 -> this.cluster.network().cut(List.of(node), this.cluster.without(node).subList(0, 1));
				case 5 -> this.topics.process(node).blockListener(topic, random.nextInt(30_000));
				case 6 -> this.topics.process(node).resubscribe(topic);
				default -> repair();
			}
			this.cluster.runFor(random.nextInt(random.nextBoolean() ? 300 : 25_000));
		}
		repair();
		this.cluster.runFor(10_000);
		repair();
		this.cluster.runFor(60_000);
		settle();
	}

	private void repair() {
		this.cluster.network().heal();
		this.cluster.nodes().stream().filter(SimulatedNode::isPaused).forEach(SimulatedNode::resume);
		this.cluster.nodes().forEach(this.topics::start);
	}

	private void cutOff(SimulatedNode node) {
		this.cluster.network().cutBothWays(List.of(node), this.cluster.without(node));
	}

	/** Ends the faults and the publishing, and checks that all have caught up. */
	private void settle() {
		this.cluster.network().heal();
		this.topics.unreliable = false;
		this.topics.publishing = false;
		this.cluster.runUntil("agreed", 120_000,
				() -> this.cluster.agreedOn(this.cluster.nodes().stream().filter(SimulatedNode::isRunning).toList()));
		this.cluster.runFor(5000);
		listeners().forEach(CheckingListener::assertComplete);
		assertThat(listeners()).allMatch((listener) -> listener.currentAsOf > this.cluster.now() - 1200);
	}

	private List<CheckingListener> listeners() {
		return this.topics.running().stream().flatMap((process) -> process.listeners.values().stream()).toList();
	}

	private static int gapsOf(TopicProcess process) {
		return process.listeners.values().stream().mapToInt((listener) -> listener.gaps()).sum();
	}

	private void forSeeds(int count, TopicLimits limits, LongConsumer test) {
		int seeds = Integer.getInteger("topics.seeds", count);
		assertThat(seeds).as("topics.seeds").isPositive();
		for (long seed = 1; seed <= seeds; seed++) {
			this.cluster = new SimulatedCluster(Setup.of(seed, 4, 3, UnaryOperator.identity()));
			this.topics = new TopicSimulation(this.cluster, limits);
			this.configuration.accept(this.topics);
			try {
				this.cluster.nodes().forEach(this.topics::start);
				this.cluster.runFor(8000 + seed * 171 % 1000);
				assertThat(listeners()).isNotEmpty().allMatch(CheckingListener::isReady);
				test.accept(seed);
			}
			catch (AssertionError | RuntimeException ex) {
				throw new AssertionError("Seed " + seed + ": " + ex.getMessage(), ex);
			}
		}
	}

}
