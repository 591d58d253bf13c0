package io.clusterboot.system;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that healthy processes stay ready while they have no leader, and that there is no
 * second primary group. The scenarios of the simulator have further events.
 */
@Tag("network")
@Tag("long")
class OrdinaryEventsIT {

	private static final Duration TIMEOUT = Duration.ofMinutes(3);

	/**
	 * Longer than it takes until the vote of a seed node that refuses connections
	 * expires.
	 */
	private static final Duration OBSERVATION = Duration.ofSeconds(45);

	@Test
	void twoReplicasHaveALeaderAgainAfterTheFirstOneHasCrashedAndWasReplaced() {
		try (Network network = Network.create(3); Fleet fleet = fleet("replicas", 3)) {
			IntStream.range(0, 3).forEach((index) -> fleet.node(index).on(network.host(index)));
			List<ClusterProcess> replicas = fleet.nodes().subList(0, 2);
			ClusterProcess replacement = fleet.node(2);
			fleet.nodes().forEach((node) -> node.withSeeds(replicas));
			String clusterId = start(fleet, replicas);
			// The leader is usually the first seed node, whose vote decides a tie.
			String leader = replicas.get(0).report().orElseThrow().leader();
			ClusterProcess first = replicas.get(replicas.get(0).address().equals(leader) ? 0 : 1);
			ClusterProcess second = fleet.without(first, replacement).get(0);
			try (AvailabilityMonitor monitor = new AvailabilityMonitor(List.of(second), List.of(replacement))) {
				long killed = System.nanoTime();
				first.signal("KILL");
				replacement.start();
				fleet.await(List.of(second), TIMEOUT, "another leader",
						(report) -> !report.leader().isEmpty() && !report.leader().equals(leader));
				// The vote expires after 30 s, and the crashed member is removed 2 s
				// later.
				Fleet.assertWithin("two replicas, the first one crashes, there is a leader again",
						Duration.ofNanos(System.nanoTime() - killed),
						Duration.ofSeconds(32).plus(Defaults.VOTE).plus(Fleet.ALLOWANCE));
				fleet.awaitCluster(List.of(second, replacement), TIMEOUT);
				assertThat(clusterIds(List.of(second, replacement))).containsOnly(clusterId);
			}
		}
	}

	@Test
	void aNodeThatRestartsWhileItIsCutOffServesWithoutALeader() {
		try (Network network = Network.create(3); Fleet fleet = fleet("cut-off", 3)) {
			IntStream.range(0, 3).forEach((index) -> fleet.node(index).on(network.host(index)));
			fleet.nodes().forEach((node) -> node.withSeeds(fleet.nodes()));
			String clusterId = start(fleet, fleet.nodes());
			ClusterProcess restarted = fleet.node(0);
			List<ClusterProcess> majority = fleet.without(restarted);
			try (AvailabilityMonitor monitor = new AvailabilityMonitor(majority, List.of(restarted))) {
				network.loseBetween(1, List.of(restarted.host()), majority.stream().map(ClusterProcess::host).toList());
				Duration removed = fleet.awaitCluster(majority, TIMEOUT);
				Fleet.assertWithin("one of three is cut off, the other two are a cluster without it", removed,
						Defaults.DETECTION.plus(Defaults.VOTE).plus(Defaults.STABLE_AFTER).plus(Fleet.ALLOWANCE));
				restarted.signal("KILL");
				restarted.close();
				restarted.start();
				Fleet.until(() -> restarted.isReady(), TIMEOUT, () -> restarted + " is ready");
				fleet.watch(fleet.nodes(), OBSERVATION,
						(node, report) -> assertThat(report.isPrimary()).as("%s is in the primary group", node)
							.isEqualTo(majority.contains(node)));
				network.heal();
				Duration whole = fleet.awaitCluster(fleet.nodes(), TIMEOUT);
				Fleet.assertWithin("one of three was restarted while it was cut off, one cluster after the heal", whole,
						Defaults.REJOIN.plus(Fleet.ALLOWANCE));
				assertThat(clusterIds(fleet.nodes())).containsOnly(clusterId);
			}
		}
	}

	private static String start(Fleet fleet, List<ClusterProcess> nodes) {
		nodes.forEach(ClusterProcess::start);
		fleet.awaitCluster(nodes, TIMEOUT);
		Fleet.until(() -> nodes.stream().allMatch(ClusterProcess::isReady), TIMEOUT, () -> nodes + " are ready");
		return nodes.get(0).report().orElseThrow().clusterId();
	}

	private static List<String> clusterIds(List<ClusterProcess> nodes) {
		return nodes.stream().map((node) -> node.report().orElseThrow().clusterId()).toList();
	}

	private static Fleet fleet(String name, int size) {
		return new Fleet(ClusterProcess.samples(name, size));
	}

}
