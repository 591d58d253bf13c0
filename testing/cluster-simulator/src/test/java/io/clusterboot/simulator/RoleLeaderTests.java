package io.clusterboot.simulator;

import java.util.List;

import io.clusterboot.simulator.cluster.Setup;
import io.clusterboot.simulator.cluster.SimulatedCluster;
import io.clusterboot.simulator.cluster.SimulatedNode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that other members keep confirming the state of each member with a role, without
 * which {@code Cluster.isLeader(role)} is false.
 */
class RoleLeaderTests {

	/** Two heartbeat intervals and 0.5 s. */
	private static final long CONFIRMED_FOR_MS = 2500;

	@ParameterizedTest
	@ValueSource(ints = { 2, 3, 25 })
	void eachMemberStaysConfirmed(int size) {
		SimulatedCluster cluster = formed(size, "worker");
		assertStayConfirmed(cluster, cluster.nodes());
	}

	@Test
	void aMemberStaysConfirmedWhenItsOnlyHigherNeighbourFallsSilent() {
		SimulatedCluster cluster = formed(3, "worker");
		cluster.node(2).pause();
		assertStayConfirmed(cluster, cluster.nodes(0, 2));
	}

	@Test
	void aPausedMemberIsNotConfirmedByTheProbesThatWaitedForIt() {
		SimulatedCluster cluster = formed(3, "worker");
		SimulatedNode paused = cluster.node(2);
		paused.pause();
		cluster.runFor(3000);
		cluster.nodes(0, 2).forEach(SimulatedNode::pause);
		paused.resume();
		cluster.runFor(1000);
		assertThat(paused.monotonicTime() - paused.confirmedAt()).isGreaterThan(CONFIRMED_FOR_MS);
	}

	@Test
	void rolesCostOneFurtherProbeAndItsAnswerInEachSecond() {
		assertThat(framesPerSecond(formed(5, "worker")) - framesPerSecond(formed(5))).isBetween(1.0, 3.0);
	}

	private static SimulatedCluster formed(int size, String... roles) {
		SimulatedCluster cluster = new SimulatedCluster(
				Setup.of(size, size, 1, (settings) -> settings.roles(List.of(roles))));
		cluster.startAll();
		cluster.runUntil("formed", 20_000, cluster::agreedOnAll);
		cluster.runFor(5000);
		return cluster;
	}

	private static void assertStayConfirmed(SimulatedCluster cluster, List<SimulatedNode> nodes) {
		for (int step = 0; step < 200; step++) {
			cluster.runFor(100);
			assertThat(nodes).allSatisfy((node) -> assertThat(node.confirmedAt()).as("%s at %d", node, cluster.now())
				.isGreaterThan(node.monotonicTime() - CONFIRMED_FOR_MS));
		}
	}

	private static double framesPerSecond(SimulatedCluster cluster) {
		long before = cluster.network().traffic().frames();
		cluster.runFor(60_000);
		return (cluster.network().traffic().frames() - before) / 60.0;
	}

}
