package io.clusterboot.simulator;

import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;

import io.clusterboot.Member;
import io.clusterboot.NodeAddress;
import io.clusterboot.QuorumMode;
import io.clusterboot.settings.ClusterSettings;
import io.clusterboot.settings.DowningSettings;
import io.clusterboot.settings.QuorumSettings;
import io.clusterboot.simulator.cluster.Setup;
import io.clusterboot.simulator.cluster.SimulatedCluster;
import io.clusterboot.simulator.cluster.SimulatedNode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that only the primary group acts and that all groups serve when a cluster is
 * split or loses voters, in each {@code clusterboot.quorum.mode}.
 */
class PrimaryGroupTests {

	private Recorder recorder;

	private SimulatedCluster formed(int size, int seeds, UnaryOperator<ClusterSettings.Builder> customizer) {
		SimulatedCluster cluster = new SimulatedCluster(Setup.of(11, size, seeds, customizer));
		this.recorder = Recorder.of(cluster);
		cluster.startAll();
		cluster.runUntil("formed", 10_000, cluster::agreedOnAll);
		cluster.runFor(2000);
		return cluster;
	}

	private static UnaryOperator<ClusterSettings.Builder> quorum(QuorumMode mode) {
		return (settings) -> settings.quorum(
				QuorumSettings.builder().mode(mode).expireAfter(null).crashExpireAfter(Duration.ofSeconds(30)).build());
	}

	@ParameterizedTest(name = "{0}, {1} nodes, {2} seed nodes, cut at {3}: {4} to {5} act")
	@CsvSource({ "SEEDS, 5, 3, 2, 0, 2", "SEEDS, 5, 5, 2, 2, 5", "SEEDS, 2, 2, 1, 0, 1", "SEEDS, 4, 4, 2, 0, 2",
			"SEEDS, 10, 1, 1, 0, 1", "WITNESS, 5, 5, 2, 2, 5", "WITNESS, 3, 3, 1, 1, 3" })
	void oneSideOfASplitActsAndNoNodeRejoinsMoreThanOnce(QuorumMode mode, int size, int seeds, int border, int from,
			int to) {
		SimulatedCluster cluster = formed(size, seeds, quorum(mode));
		List<SimulatedNode> acting = cluster.nodes(from, to);
		List<SimulatedNode> others = cluster.without(acting.toArray(SimulatedNode[]::new));
		cluster.network().cutBothWays(cluster.nodes(0, border), cluster.nodes(border, size));
		cluster.runUntil("the primary group alone", 40_000, () -> cluster.agreedOn(acting));
		cluster.runFor(10_000);
		assertThat(others).allSatisfy((node) -> {
			assertThat(node.state().group().primary()).isFalse();
			assertThat(this.recorder.ends(node)).isEmpty();
		});
		cluster.network().heal();
		cluster.runUntil("all back", 15_000, cluster::agreedOnAll);
		assertThat(acting).allSatisfy((node) -> assertThat(this.recorder.ends(node)).isEmpty());
		assertThat(others).allSatisfy((node) -> assertThat(this.recorder.ends(node)).hasSizeLessThan(2));
	}

	/**
	 * By then, the primary group has forgotten that it removed the two members. One of
	 * them may rejoin through the other one, before that one knows that it was removed.
	 */
	@ParameterizedTest
	@CsvSource({ "55, 63500", "64, 58400", "159, 61900", "227, 62700" })
	void noMemberOfThePrimaryGroupRejoinsWhenOthersReturnOverALossyNetwork(long seed, long cutMillis) {
		List<NodeAddress> seedNodes = List.of(SimulatedCluster.address(0), SimulatedCluster.address(1),
				SimulatedCluster.address(3));
		SimulatedCluster cluster = new SimulatedCluster(
				Setup.of(seed, 5, 0, (settings) -> settings.seedNodes(seedNodes)));
		this.recorder = Recorder.of(cluster);
		cluster.startAll();
		cluster.runUntil("formed", 20_000, cluster::agreedOnAll);
		cluster.runFor(2000);
		List<SimulatedNode> primary = cluster.nodes(0, 3);
		List<SimulatedNode> others = cluster.nodes(3, 5);
		cluster.network().cutBothWays(primary, others);
		cluster.runUntil("removed", 40_000, () -> cluster.agreedOn(primary));
		cluster.runFor(cutMillis);
		cluster.network().heal();
		cluster.network().loss(primary, others, 0.8);
		cluster.network().loss(others, primary, 0.8);
		cluster.runFor(10_000);
		cluster.network().heal();
		cluster.runUntil("all back", 30_000, cluster::agreedOnAll);
		assertThat(primary).allSatisfy((node) -> assertThat(this.recorder.ends(node)).isEmpty());
	}

	@Test
	void aLeaderThatIsCutOffLeavesTheWitnessToTheLargerGroup() {
		SimulatedCluster cluster = formed(5, 5, quorum(QuorumMode.WITNESS));
		cluster.node(4).crash();
		cluster.runUntil("removed", 20_000, () -> cluster.agreedOn(cluster.nodes(0, 4)));
		cluster.runFor(10_000);
		List<SimulatedNode> larger = cluster.nodes(1, 4);
		cluster.network().cutBothWays(cluster.nodes(0, 1), larger);
		cluster.runUntil("the larger group acts", 20_000, () -> cluster.agreedOn(larger));
		assertThat(cluster.node(0).state().group().primary()).isFalse();
		cluster.network().heal();
		cluster.runUntil("all back", 15_000, () -> cluster.agreedOn(cluster.nodes(0, 4)));
		assertThat(larger).allSatisfy((node) -> assertThat(this.recorder.ends(node)).isEmpty());
	}

	@Test
	void aMemberThatLosesAReturnedSeedNodeDoesNotActWithTheWitnessAlone() {
		SimulatedCluster cluster = formed(4, 1, (settings) -> settings
			.quorum(QuorumSettings.builder().mode(QuorumMode.WITNESS).expireAfter(Duration.ofMinutes(2)).build()));
		cluster.node(0).crash();
		cluster.runUntil("the witness decides alone", 60_000, () -> cluster.agreedOn(cluster.nodes(1, 4)));
		cluster.nodes(0, 4).forEach((node) -> node.loseWitness(cluster.now() + 40_000));
		cluster.runFor(20_000);
		assertThat(cluster.node(1).state().leader()).isNull();
		cluster.node(0).start();
		cluster.runFor(10_000);
		assertThat(cluster.node(1).state().members()).hasSize(4);
		cluster.network().cutBothWays(cluster.nodes(0, 2), cluster.nodes(2, 4));
		cluster.runUntil("the group of the seed node acts", 60_000, () -> cluster.agreedOn(cluster.nodes(0, 2)));
		cluster.runFor(30_000);
		assertThat(cluster.nodes(2, 4)).allMatch((node) -> node.state().leader() == null);
		cluster.network().heal();
		cluster.runUntil("one cluster", 15_000, cluster::agreedOnAll);
	}

	@Test
	void everySideActsWithoutAQuorum() {
		SimulatedCluster cluster = formed(5, 3, quorum(QuorumMode.NONE));
		cluster.network().cutBothWays(cluster.nodes(0, 2), cluster.nodes(2, 5));
		cluster.runUntil("both sides alone", 40_000,
				() -> cluster.agreedOn(cluster.nodes(0, 2)) && cluster.agreedOn(cluster.nodes(2, 5)));
		cluster.network().heal();
		cluster.runUntil("all back", 30_000, cluster::agreedOnAll);
	}

	@Test
	void votesOfAbsentVotersExpireAndTheOtherNodesContinue() {
		SimulatedCluster cluster = formed(5, 3, quorum(QuorumMode.SEEDS));
		cluster.nodes(0, 2).forEach(SimulatedNode::crash);
		List<SimulatedNode> rest = cluster.nodes(2, 5);
		cluster.runFor(25_000);
		assertThat(rest).noneMatch((node) -> node.state().group().primary());
		cluster.runUntil("the others act", 20_000, () -> cluster.agreedOn(rest));
		assertThat(rest).allSatisfy((node) -> assertThat(this.recorder.ends(node)).isEmpty());
	}

	@ParameterizedTest
	@CsvSource({ "SEEDS, 1", "SEEDS, 2", "WITNESS, 1", "WITNESS, 2" })
	void returningSeedNodesJoinTheActingGroupBeforeTheyAct(QuorumMode mode, int seeds) {
		SimulatedCluster cluster = formed(5, seeds, quorum(mode));
		List<SimulatedNode> returning = cluster.nodes(0, seeds);
		List<SimulatedNode> others = cluster.nodes(seeds, 5);
		returning.forEach(SimulatedNode::crash);
		cluster.runUntil("the others act", 60_000, () -> cluster.agreedOn(others));
		returning.forEach(SimulatedNode::start);
		cluster.runUntil("one cluster", 10_000, cluster::agreedOnAll);
		assertThat(others).allSatisfy((node) -> assertThat(this.recorder.ends(node)).isEmpty());
		assertThat(returning).allSatisfy((node) -> assertThat(this.recorder.history(node))
			.noneMatch((state) -> state.members().size() <= seeds && state.leader() != null));
	}

	@Test
	void aReturningSeedNodeJoinsTheActingGroupAlthoughOtherNodesWaitForIt() {
		List<NodeAddress> seedNodes = List.of(SimulatedCluster.address(4));
		SimulatedCluster cluster = new SimulatedCluster(
				Setup.of(11, 5, 0, (settings) -> settings.seedNodes(seedNodes)));
		this.recorder = Recorder.of(cluster);
		SimulatedNode seed = cluster.node(4);
		List<SimulatedNode> others = cluster.nodes(1, 4);
		cluster.nodes(1, 5).forEach(SimulatedNode::start);
		cluster.runUntil("formed", 10_000, () -> cluster.agreedOn(cluster.nodes(1, 5)));
		seed.crash();
		cluster.runUntil("the others act", 60_000, () -> cluster.agreedOn(others));
		cluster.node(0).start();
		cluster.runFor(10_000);
		seed.start();
		cluster.runUntil("one cluster", 10_000, cluster::agreedOnAll);
		assertThat(others).allSatisfy((node) -> assertThat(this.recorder.ends(node)).isEmpty());
		assertThat(this.recorder.history(cluster.node(0)))
			.noneMatch((state) -> state.members().size() <= 2 && state.leader() != null);
	}

	@Test
	void aReturningSeedNodeJoinsBeforeItActsAlthoughTheInvitingMemberCrashes() {
		SimulatedCluster cluster = formed(4, 1, quorum(QuorumMode.SEEDS));
		SimulatedNode seed = cluster.node(0);
		List<SimulatedNode> others = cluster.nodes(1, 4);
		seed.crash();
		cluster.runUntil("the others act", 60_000, () -> cluster.agreedOn(others));
		seed.start();
		cluster.runUntil("invited", 10_000, () -> !this.recorder.ends(seed).isEmpty());
		NodeAddress contact = this.recorder.ends(seed).get(0).previous().contacts().get(0);
		SimulatedNode crashed = cluster.node(SimulatedCluster.indexOf(contact));
		crashed.crash();
		cluster.runUntil("one cluster", 20_000, () -> cluster.agreedOn(cluster.without(crashed)));
		assertThat(this.recorder.history(seed))
			.noneMatch((state) -> state.members().size() == 1 && state.leader() != null);
	}

	@Test
	void membersFindEachOtherAfterTheOnlyCommonContactCrashed() {
		SimulatedCluster cluster = new SimulatedCluster(Setup.of(11, 4, 1, quorum(QuorumMode.SEEDS)));
		this.recorder = Recorder.of(cluster);
		cluster.nodes(0, 2).forEach(SimulatedNode::start);
		cluster.runUntil("formed", 10_000, () -> cluster.agreedOn(cluster.nodes(0, 2)));
		cluster.network().cutBothWays(cluster.nodes(1, 2), cluster.without(cluster.node(1)));
		List<SimulatedNode> joining = cluster.nodes(2, 4);
		joining.forEach(SimulatedNode::start);
		cluster.runUntil("joined", 10_000,
				() -> joining.stream().allMatch((node) -> node.state().members().size() == 4));
		cluster.node(0).crash();
		cluster.network().heal();
		cluster.runUntil("one group", 15_000,
				() -> cluster.nodes(1, 4)
					.stream()
					.allMatch((node) -> node.state().members().stream().filter(Member::reachable).count() == 3));
	}

	@Test
	@Tag("slow")
	void aMemberOfALargeClusterDetectsThatItIsCutOffFromTheLeader() {
		SimulatedCluster cluster = formed(60, 3, quorum(QuorumMode.SEEDS));
		SimulatedNode alone = cluster.node(30);
		cluster.network().cutBothWays(List.of(alone), cluster.without(alone));
		cluster.runUntil("not in the primary group", 8000, () -> !alone.state().group().primary());
	}

	@Test
	@Tag("slow")
	void seedNodesThatAreCutOffFromALargeClusterElectALeader() {
		SimulatedCluster cluster = formed(60, 3, quorum(QuorumMode.SEEDS));
		List<SimulatedNode> seeds = cluster.nodes(1, 3);
		cluster.network().cutBothWays(seeds, cluster.without(seeds.toArray(SimulatedNode[]::new)));
		cluster.runUntil("a leader", 15_000,
				() -> seeds.stream().anyMatch((node) -> node.protocolState() != null && node.protocolState().leads()));
	}

	@Test
	void aNodeWithAnIncarnationDaysAheadJoinsIfAllClocksMoved() {
		SimulatedCluster cluster = formed(3, 3, quorum(QuorumMode.SEEDS));
		cluster.nodes().forEach((node) -> node.jumpClock(Duration.ofDays(3).toMillis()));
		cluster.node(2).crash();
		cluster.runFor(5000);
		cluster.node(2).start();
		cluster.runUntil("one cluster", 10_000, cluster::agreedOnAll);
	}

	@Test
	void aBadLinkRemovesOneMemberIfConfigured() {
		SimulatedCluster cluster = formed(5, 1,
				(settings) -> settings.downing(DowningSettings.builder().downIndirectlyConnected(true).build()));
		cluster.network().cutBothWays(cluster.nodes(1, 2), cluster.nodes(2, 4));
		cluster.runUntil("removed", 40_000, () -> cluster.agreedOn(cluster.without(cluster.node(1))));
		assertThat(cluster.without(cluster.node(1)))
			.allSatisfy((node) -> assertThat(this.recorder.ends(node)).isEmpty());
	}

}
