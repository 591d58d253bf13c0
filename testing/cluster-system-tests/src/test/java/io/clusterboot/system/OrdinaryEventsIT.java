package io.clusterboot.system;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests common events in production: crashes, replacements, network failures and
 * deployments. Healthy nodes must stay ready, there must be no second primary group, and
 * no operator has to intervene.
 */
@Tag("slow")
class OrdinaryEventsIT {

	private static final Duration TIMEOUT = Duration.ofMinutes(3);

	/**
	 * Longer than it takes until the vote of a seed node that refuses connections
	 * expires.
	 */
	private static final Duration OBSERVATION = Duration.ofSeconds(45);

	private static final int CONCURRENT_STARTS = 2;

	@Test
	@Tag("network")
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
				Duration whole = fleet.awaitCluster(List.of(second, replacement), TIMEOUT);
				Fleet.assertWithin("two replicas, the replacement is a member, after that", whole,
						Defaults.WEAKLY_UP_AFTER);
				assertThat(clusterIds(List.of(second, replacement))).containsOnly(clusterId);
			}
		}
	}

	@Test
	void newApplicationsJoinTheSeedNodesAfterAllApplicationsHaveCrashed() {
		List<ClusterProcess> lighthouses = List.of(ClusterProcess.lighthouse("seed-0"),
				ClusterProcess.lighthouse("seed-1"));
		List<ClusterProcess> crashing = ClusterProcess.samples("crashing", 3);
		List<ClusterProcess> replacements = ClusterProcess.samples("replacement", 3);
		try (Fleet fleet = new Fleet(Stream.of(crashing, lighthouses, replacements).flatMap(List::stream).toList())) {
			fleet.nodes().forEach((node) -> node.withSeeds(lighthouses));
			String clusterId = start(fleet, concat(crashing, lighthouses));
			try (AvailabilityMonitor monitor = new AvailabilityMonitor(lighthouses, replacements)) {
				ClusterProcess.signal("KILL", crashing);
				replacements.forEach(ClusterProcess::start);
				fleet.awaitCluster(concat(lighthouses, replacements), TIMEOUT);
				assertThat(clusterIds(fleet.without(crashing.toArray(ClusterProcess[]::new)))).containsOnly(clusterId);
			}
		}
	}

	@Test
	@Tag("network")
	@Tag("long")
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

	@Test
	@Tag("long")
	void anotherNumberOfObserversIsInForceOnceAllNodesHaveIt() {
		int observers = 7;
		try (Fleet fleet = fleet("observers", 3)) {
			fleet.nodes().forEach((node) -> node.withSeeds(fleet.nodes()));
			String clusterId = start(fleet, fleet.nodes());
			int before = fleet.node(0).report().orElseThrow().observers();
			assertThat(before).isNotEqualTo(observers);
			for (ClusterProcess node : fleet.nodes()) {
				List<ClusterProcess> others = fleet.without(node);
				try (AvailabilityMonitor monitor = new AvailabilityMonitor(others, List.of(node))) {
					node.signal("TERM");
					assertThat(node.awaitExit(TIMEOUT)).as("exit code of %s", node).isPresent();
					node.with("--clusterboot.failure-detector.observers=" + observers).start();
					fleet.awaitCluster(fleet.nodes(), TIMEOUT);
					if (node != fleet.node(2)) {
						fleet.await(fleet.nodes(), TIMEOUT, "the configuration of " + node,
								(report) -> report.observers() == before
										&& report.wantedObservers(node.address()).equals(OptionalInt.of(observers)));
					}
				}
			}
			fleet.await(fleet.nodes(), TIMEOUT, "the new settings are in force",
					(report) -> report.observers() == observers && fleet.nodes()
						.stream()
						.allMatch((node) -> report.wantedObservers(node.address()).isEmpty()));
			assertThat(clusterIds(fleet.nodes())).containsOnly(clusterId);
		}
	}

	@Test
	@Tag("long")
	void fourKeepTheirLeaderWhenEightNewcomersCrashAtOnce() {
		// The newcomers have lower ports, so they are preferred as leaders.
		List<ClusterProcess> newcomers = ClusterProcess.samples("newcomer", 8);
		List<ClusterProcess> four = ClusterProcess.samples("resident", 4);
		try (Fleet fleet = new Fleet(concat(newcomers, four))) {
			fleet.nodes().forEach((node) -> node.withSeeds(four.subList(0, 3)).withJvm("-Xmx64m"));
			String clusterId = start(fleet, four);
			try (AvailabilityMonitor monitor = new AvailabilityMonitor(four, newcomers)) {
				fleet.startAndAgree(CONCURRENT_STARTS);
				ClusterProcess.signal("KILL", newcomers);
				Duration whole = fleet.awaitCluster(four, TIMEOUT);
				// Without the evidence of a crash, it would take detection and
				// stable-after.
				Fleet.assertWithin("eight newcomers crash at once, the four others agree without them", whole,
						Defaults.STABLE_AFTER.plus(Fleet.ALLOWANCE));
				assertThat(clusterIds(four)).containsOnly(clusterId);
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

	private static List<ClusterProcess> concat(List<ClusterProcess> some, List<ClusterProcess> others) {
		List<ClusterProcess> all = new ArrayList<>(some);
		all.addAll(others);
		return all;
	}

}
