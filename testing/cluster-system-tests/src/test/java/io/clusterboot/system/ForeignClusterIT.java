package io.clusterboot.system;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Two nodes with different seed nodes form two clusters of the same name. A third node,
 * which has both as seed nodes, joins one cluster and finds the other one.
 */
@Tag("long")
class ForeignClusterIT {

	private static final Duration TIMEOUT = Duration.ofSeconds(60);

	@Test
	void theSmallerClusterJoinsTheLargerOne() {
		try (Fleet fleet = twoClusters("merged")) {
			ClusterProcess third = fleet.node(2).start();
			fleet.await(List.of(third), TIMEOUT, "member of one cluster", (report) -> report.size() >= 2);
			String larger = third.report().orElseThrow().clusterId();
			Duration merged = fleet.awaitCluster(fleet.nodes(), TIMEOUT);
			Fleet.assertWithin("two clusters of one name, merged after the third node joined one", merged,
					Defaults.REJOIN.plus(Fleet.ALLOWANCE));
			assertThat(third.report().orElseThrow().clusterId()).isEqualTo(larger);
			assertThat(fleet.nodes().subList(0, 2))
				.filteredOn((node) -> hasLogged(node, "This cluster merged into cluster "))
				.hasSize(1);
			assertThat(hasLogged(third, "Rejoining in ")).isFalse();
			assertThat(fleet.nodes()).anyMatch((node) -> hasLogged(node, "met the foreign cluster"));
			fleet.await(fleet.nodes(), TIMEOUT.multipliedBy(2), "no other cluster",
					(report) -> report.foreignClusters().isEmpty());
		}
	}

	@Test
	void bothClustersRemainAndAreReportedIfConfigured() {
		try (Fleet fleet = twoClusters("reported", "--clusterboot.on-foreign-cluster=report")) {
			ClusterProcess third = fleet.node(2).start();
			fleet.await(List.of(third), TIMEOUT, "member of one cluster", (report) -> report.isComplete(2));
			ClusterReport own = third.report().orElseThrow();
			ClusterProcess other = (own.member(fleet.node(0).address()).isPresent()) ? fleet.node(1) : fleet.node(0);
			ClusterReport foreign = other.report().orElseThrow();
			fleet.await(List.of(third), TIMEOUT, "the other cluster is reported",
					(report) -> report.foreignClusters().equals(List.of(entry(foreign, other))));
			fleet.await(List.of(other), TIMEOUT, "the third one's cluster is reported",
					(report) -> report.foreignClusters().equals(List.of(entry(own, third))));
			assertReported(third, foreign, other);
			assertReported(other, own, third);
			assertThat(fleet.nodes()).noneMatch((node) -> hasLogged(node, "Rejoining in "));
			assertThat(third.report().orElseThrow().isComplete(2)).isTrue();
			assertThat(other.report().orElseThrow().isComplete(1)).isTrue();
		}
	}

	private static void assertReported(ClusterProcess node, ClusterReport foreign, ClusterProcess contact) {
		JsonNode health = node.get("/actuator/health/cluster").orElseThrow();
		assertThat(health.path("status").asString()).isEqualTo("UP");
		assertThat(health.path("details").path("foreignClusters").valueStream().map(JsonNode::asString))
			.containsExactly(foreign.clusterId() + " at " + contact.address());
		Fleet.until(() -> hasLogged(node, "met the foreign cluster") && hasLogged(node, "Found another cluster"),
				TIMEOUT, () -> "the other cluster is logged");
		assertThat(node.log())
			.anyMatch((line) -> line.endsWith(
					node.address() + " met the foreign cluster " + foreign.clusterId() + " at " + contact.address()))
			.anyMatch((line) -> line.contains(
					"Found another cluster named 'processes' at " + contact.address() + ": id " + foreign.clusterId())
					&& line.endsWith("Check clusterboot.seed-nodes [membership.foreign-cluster]"));
	}

	private static String entry(ClusterReport cluster, ClusterProcess contact) {
		return cluster.clusterId() + " " + contact.address() + " " + cluster.size();
	}

	private static boolean hasLogged(ClusterProcess node, String text) {
		return node.log().stream().anyMatch((line) -> line.contains(text));
	}

	private static Fleet twoClusters(String name, String... arguments) {
		Fleet fleet = new Fleet(Stream.of("a", "b", "both")
			.map((seeds) -> ClusterProcess.sample(name + "-" + seeds).with(arguments))
			.toList());
		List<ClusterProcess> first = fleet.nodes().subList(0, 2);
		first.forEach((node) -> node.withSeeds(List.of(node)).start());
		fleet.node(2).withSeeds(first);
		fleet.await(first, TIMEOUT, "a cluster of its own", (report) -> report.isComplete(1));
		assertThat(first).extracting((node) -> node.report().orElseThrow().clusterId()).doesNotHaveDuplicates();
		return fleet;
	}

}
