package io.clusterboot.system;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests members whose network fails and recovers.
 */
@Tag("network")
@Tag("slow")
class PartitionIT {

	private static final Duration TIMEOUT = Duration.ofSeconds(90);

	private static final Duration LOSS = Duration.ofSeconds(10);

	/**
	 * Longer than it takes until the vote of a seed node that refuses connections
	 * expires.
	 */
	private static final Duration CUT = Duration.ofSeconds(45);

	/** Part of the log line of a node that was removed. */
	private static final String REJOINING = "Rejoining in ";

	static IntStream splits() {
		return IntStream.rangeClosed(1, Integer.getInteger("split.repetitions", 1));
	}

	@ParameterizedTest
	@MethodSource("splits")
	@Tag("long")
	void ofFiveMembersOnlyThreeHaveALeaderDuringASplit(int repetition) {
		try (Network network = Network.create(5); Fleet fleet = fleet("split-" + repetition, network, 0, 1, 3)) {
			fleet.startAndAgree();
			String clusterId = fleet.node(0).report().orElseThrow().clusterId();
			List<ClusterProcess> three = fleet.nodes().subList(0, 3);
			List<ClusterProcess> two = fleet.nodes().subList(3, 5);
			Set<String> clusters = ConcurrentHashMap.newKeySet();

			network.loseBetween(0.8, hosts(three), hosts(two));
			fleet.watch(fleet.nodes(), LOSS, (node, report) -> clusters.add(report.clusterId()));
			network.loseBetween(1, hosts(three), hosts(two));
			Duration survived = fleet.awaitCluster(three, TIMEOUT);
			Fleet.assertWithin("split 3/2, the three have removed the two, after the cut", survived,
					Defaults.DETECTION.plus(Defaults.VOTE).plus(Defaults.STABLE_AFTER).plus(Fleet.ALLOWANCE));
			Duration lost = fleet.await(two, TIMEOUT, "no leader without a majority",
					(report) -> !report.isPrimary() && report.leader().isEmpty());
			// Their votes have expired long before.
			Fleet.assertWithin("split 3/2, the two have no leader, after that", lost, Fleet.ALLOWANCE);
			fleet.watch(fleet.nodes(), CUT, (node, report) -> {
				clusters.add(report.clusterId());
				assertThat(report.isPrimary()).as("%s is in the primary group", node).isEqualTo(three.contains(node));
				assertThat(report.size()).as("members at %s", node).isEqualTo(three.contains(node) ? 3 : 5);
				assertThat(node.readiness()).as("readiness of %s", node).hasValue(200);
			});
			network.loseBetween(0.8, hosts(three), hosts(two));
			fleet.watch(fleet.nodes(), LOSS, (node, report) -> clusters.add(report.clusterId()));
			List<Integer> logStart = two.stream().map((node) -> node.log().size()).toList();
			network.heal();
			Duration whole = fleet.awaitCluster(fleet.nodes(), TIMEOUT);
			Fleet.assertWithin("split 3/2, five again, after the heal", whole, Defaults.REJOIN.plus(Fleet.ALLOWANCE));

			clusters.remove("");
			assertThat(clusters).as("clusters ever seen").containsExactly(clusterId);
			// During the packet loss, one of the three may briefly be unreachable.
			assertNoMemberWasRemoved(three, three);
			for (ClusterProcess survivor : three) {
				fleet.awaitLoggedUp(survivor);
				two.forEach((other) -> assertThat(survivor.loggedEvents(other.address(), 0))
					.as("events of %2$s at %1$s", survivor, other)
					.containsSubsequence("UP", "DOWN", "REMOVED", "UP"));
			}
			for (int i = 0; i < two.size(); i++) {
				assertThat(two.get(i).log().stream().skip(logStart.get(i))).as("log of %s after the heal", two.get(i))
					.filteredOn((line) -> line.contains(REJOINING))
					.hasSizeLessThanOrEqualTo(1);
			}
		}
	}

	@Test
	@Tag("long")
	void halvesThatReconnectInTimeRemoveNoMember() {
		try (Network network = Network.create(4); Fleet fleet = fleet("halves", network, 0, 2)) {
			// On a busy machine, the halves notice the failure at different times.
			fleet.nodes().forEach((node) -> node.with("--clusterboot.downing.stable-after=60s"));
			fleet.startAndAgree();
			// Probes and gossip take 1 s.
			Fleet.assertWithin("brief half/half cut of four, agreed again after the heal",
					cutInHalves(network, fleet, Duration.ZERO),
					Defaults.SILENT_CONNECTION.plusSeconds(1).plus(Fleet.ALLOWANCE));
			Fleet.assertWithin("longer half/half cut of four, agreed again after the heal",
					cutInHalves(network, fleet, Defaults.SILENT_CONNECTION.plus(Fleet.ALLOWANCE)),
					Defaults.RECONNECTION.plus(Fleet.ALLOWANCE));
			assertNoMemberWasRemoved(fleet.nodes(), fleet.nodes());
		}
	}

	/** Returns the time from the heal until all agree. */
	private static Duration cutInHalves(Network network, Fleet fleet, Duration beyondDetection) {
		network.loseBetween(1, hosts(fleet.nodes().subList(0, 2)), hosts(fleet.nodes().subList(2, 4)));
		fleet.await(fleet.nodes(), TIMEOUT, "the other half is unreachable", (report) -> report.unreachable() == 2);
		fleet.watch(fleet.nodes(), beyondDetection,
				(node, report) -> assertThat(report.size()).as("members at %s", node).isEqualTo(4));
		network.heal();
		return fleet.awaitCluster(fleet.nodes(), TIMEOUT);
	}

	@Test
	void aBadLinkBetweenTwoMembersIsOnlyReported() {
		try (Network network = Network.create(3); Fleet fleet = fleet("link", network, 0, 1, 2)) {
			// A wrong removal would follow at once.
			fleet.nodes().forEach((node) -> node.patient().with("--clusterboot.downing.stable-after=1s"));
			fleet.startAndAgree();
			Map<ClusterProcess, Integer> logStart = fleet.nodes()
				.stream()
				.collect(Collectors.toMap((node) -> node, fleet::awaitLoggedUp));
			ClusterProcess one = fleet.node(0);
			ClusterProcess other = fleet.node(1);
			network.loseBetween(1, hosts(List.of(one)), hosts(List.of(other)));
			fleet.await(fleet.nodes(), TIMEOUT, "a bad link",
					(report) -> report.suspicion(one.address()).equals(Optional.of("LINK"))
							&& report.suspicion(other.address()).equals(Optional.of("LINK")));
			fleet.watch(fleet.nodes(), Duration.ofSeconds(10), (node, report) -> {
				assertThat(report.unreachable()).as("unreachable at %s", node).isZero();
				assertThat(report.size()).as("members at %s", node).isEqualTo(3);
			});
			network.heal();
			fleet.await(fleet.nodes(), TIMEOUT, "no suspicion", (report) -> report.suspicion(one.address()).isEmpty()
					&& report.suspicion(other.address()).isEmpty());
			fleet.nodes()
				.forEach((node) -> fleet.nodes()
					.forEach((of) -> assertThat(node.loggedEvents(of.address(), logStart.get(node)))
						.as("events of %2$s at %1$s", node, of)
						.isEmpty()));
		}
	}

	private static void assertNoMemberWasRemoved(List<ClusterProcess> observers, List<ClusterProcess> nodes) {
		for (ClusterProcess observer : observers) {
			assertThat(observer.log()).noneMatch((line) -> line.contains(REJOINING));
			nodes.forEach((node) -> assertThat(observer.loggedEvents(node.address(), 0))
				.as("events of %2$s at %1$s", observer, node)
				.doesNotContain("DOWN", "REMOVED"));
		}
	}

	private static Fleet fleet(String name, Network network, int... seeds) {
		Fleet fleet = new Fleet(IntStream.range(0, network.size())
			.mapToObj((index) -> ClusterProcess.sample(name + "-" + index).on(network.host(index)))
			.toList());
		List<ClusterProcess> known = IntStream.of(seeds).mapToObj(fleet::node).toList();
		fleet.nodes().forEach((node) -> node.withSeeds(known));
		return fleet;
	}

	private static List<Host> hosts(List<ClusterProcess> nodes) {
		return nodes.stream().map(ClusterProcess::host).toList();
	}

}
