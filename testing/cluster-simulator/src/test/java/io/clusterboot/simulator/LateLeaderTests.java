package io.clusterboot.simulator;

import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;

import io.clusterboot.QuorumMode;
import io.clusterboot.internal.election.KeyTerm;
import io.clusterboot.settings.QuorumSettings;
import io.clusterboot.simulator.cluster.Setup;
import io.clusterboot.simulator.cluster.SimulatedCluster;
import io.clusterboot.simulator.cluster.SimulatedNode;
import io.clusterboot.simulator.cluster.SimulatedStore;
import io.clusterboot.simulator.ownership.OwnershipSimulation;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that a leader keeps its term while it is merely late, and that a timeout factor
 * is safe while nodes have different ones. The invariants of ownership hold throughout.
 */
class LateLeaderTests {

	private static final String JOB = "singleton-1";

	private SimulatedCluster cluster;

	private OwnershipSimulation ownership;

	@ParameterizedTest
	@EnumSource
	void answersThatTakeLongerThanAVoteLastsEndNoTerm(Topology topology) {
		start(topology, 3, 1);
		SimulatedNode leader = leader();
		long since = leader.keyTerm().since();
		this.cluster.network().delay(others(leader), List.of(leader), 1900, 1900);
		this.cluster.runFor(15_000);
		this.cluster.network().heal();
		this.cluster.runFor(3000);
		assertUndisturbed(leader, since);
	}

	@Test
	void aPauseOfAllMembersEndsNoTerm() {
		start(Topology.DATABASE, 3, 1);
		SimulatedNode leader = leader();
		long since = leader.keyTerm().since();
		this.cluster.nodes().forEach(SimulatedNode::pause);
		this.cluster.runFor(4000);
		leader.resume();
		this.cluster.runFor(300);
		others(leader).forEach(SimulatedNode::resume);
		this.cluster.runFor(5000);
		assertUndisturbed(leader, since);
	}

	@ParameterizedTest
	@EnumSource(names = { "DATABASE", "KUBERNETES" })
	void aLeaderKeepsItsTermIfNoMemberTakesTheLeaseThatItOffers(Topology topology) {
		start(topology, 3, 1);
		SimulatedNode leader = leader();
		long since = leader.keyTerm().since();
		others(leader).forEach(SimulatedNode::pause);
		await("offered", 3000, () -> !grants(leader));
		this.cluster.runFor(15_000);
		assertThat(grants(leader)).isTrue();
		assertThat(leader.keyTerm().since()).isEqualTo(since);
		assertThat(this.ownership.interruptions(leader)).isZero();
	}

	@ParameterizedTest
	@EnumSource
	void withAFactorALongPauseOfTheLeaderDisturbsNothing(Topology topology) {
		start(topology, 3, 4);
		SimulatedNode leader = leader();
		long since = leader.keyTerm().since();
		leader.pause();
		this.cluster.runFor(8000);
		leader.resume();
		this.cluster.runFor(5000);
		assertUndisturbed(leader, since);
	}

	@ParameterizedTest
	@EnumSource
	void withAFactorATakeoverTakesThatMuchLonger(Topology topology) {
		start(topology, 3, 2);
		SimulatedNode leader = leader();
		moveJobTo(leader);
		this.cluster.network().cutBothWays(List.of(leader), others(leader));
		await("taken over", 2 * 12_000, () -> others(leader).contains(this.ownership.owner(JOB)));
		assertThat(others(leader)).extracting(this.ownership::interruptions).containsOnly(0);
	}

	@ParameterizedTest
	@EnumSource
	void withAFactorALeaderThatLeavesHandsOverWithoutAWait(Topology topology) {
		start(topology, 3, 4);
		SimulatedNode leader = leader();
		moveJobTo(leader);
		leader.leave();
		await("handed over", 5000, () -> others(leader).contains(this.ownership.owner(JOB)));
	}

	/** The owner is interrupted only after 24 s, and the successor waits 7.5 s itself. */
	@ParameterizedTest
	@EnumSource
	void aSuccessorWithoutTheFactorWaitsForAnOwnerWithAStretchedLease(Topology topology) {
		start(topology, 5, 4);
		SimulatedNode leader = leader();
		SimulatedNode successor = others(leader).get(0);
		SimulatedNode owner = this.cluster.node(4);
		successor.leave();
		await("left", 15_000, () -> !successor.isRunning());
		this.cluster.runFor(3000);
		moveJobTo(owner);
		this.cluster.network().cutBothWays(List.of(owner), others(owner));
		successor.configure(successor.settings().toBuilder().timeoutFactor(1).build());
		successor.start();
		this.cluster.runFor(4000);
		leader.down(owner);
		this.cluster.runFor(3000);
		leader.crash();
		await("taken over", 90_000, () -> others(owner).contains(this.ownership.owner(JOB)));
		assertThat(this.ownership.interruptions(owner)).isPositive();
	}

	@ParameterizedTest
	@EnumSource(names = { "DATABASE", "KUBERNETES" })
	void aNodeOutsideWithoutTheFactorGetsNoReleasedLeaseWhileAnOwnerMayWork(Topology topology) {
		start(topology, 3, 4);
		SimulatedNode leader = leader();
		SimulatedNode owner = others(leader).get(0);
		SimulatedNode outsider = others(leader).get(1);
		outsider.leave();
		await("left", 15_000, () -> !outsider.isRunning());
		moveJobTo(owner);
		this.cluster.network().cutBothWays(List.of(outsider), others(outsider));
		outsider.configure(outsider.settings().toBuilder().timeoutFactor(1).build());
		outsider.start();
		this.cluster.runFor(40_000);
		owner.loseWitness(Long.MAX_VALUE);
		leader.leave();
		await("taken over", 90_000, () -> this.ownership.owner(JOB) == outsider);
		assertThat(this.ownership.interruptions(owner)).isPositive();
	}

	private void start(Topology topology, int size, int factor) {
		boolean seeds = topology == Topology.SEED_NODES;
		this.cluster = new SimulatedCluster(Setup.of(1, size, seeds ? 3 : 0,
				(settings) -> settings.timeoutFactor(factor)
					.quorum(QuorumSettings.builder().mode(seeds ? QuorumMode.SEEDS : QuorumMode.WITNESS).build())
					.contactPoints(seeds ? List.of() : List.of(List::of))
					.metadata(seeds ? Map.of() : Map.of(SimulatedStore.METADATA_KEY, topology.name()))));
		this.ownership = OwnershipSimulation.watchSteadily(this.cluster);
		this.cluster.startAll();
		await("owned", 30_000L * factor,
				() -> OwnershipSimulation.SINGLETONS.stream().allMatch((key) -> this.ownership.owner(key) != null));
		this.cluster.runFor(5000);
	}

	private void moveJobTo(SimulatedNode node) {
		this.ownership.move(JOB, node);
		await("moved", 5000, () -> this.ownership.owner(JOB) == node);
	}

	private void assertUndisturbed(SimulatedNode leader, long since) {
		assertThat(grants(leader)).isTrue();
		assertThat(leader.keyTerm().since()).isEqualTo(since);
		assertThat(this.cluster.nodes()).extracting(this.ownership::interruptions).containsOnly(0);
	}

	private void await(String what, long limit, BooleanSupplier condition) {
		long start = this.cluster.now();
		while (!condition.getAsBoolean()) {
			assertThat(this.cluster.now() - start).as(what).isLessThan(limit);
			this.cluster.runFor(20);
		}
	}

	private SimulatedNode leader() {
		return this.cluster.nodes().stream().filter(LateLeaderTests::grants).findFirst().orElseThrow();
	}

	private static boolean grants(SimulatedNode node) {
		KeyTerm term = node.keyTerm();
		return term != null && node.monotonicTime() < term.until();
	}

	private List<SimulatedNode> others(SimulatedNode node) {
		return this.cluster.nodes().stream().filter((other) -> other != node).toList();
	}

	enum Topology {

		SEED_NODES, DATABASE, KUBERNETES

	}

}
