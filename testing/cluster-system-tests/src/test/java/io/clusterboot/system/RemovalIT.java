package io.clusterboot.system;

import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests each value of {@code clusterboot.on-removed}, with healthy nodes that an operator
 * declares DOWN.
 */
@Tag("slow")
class RemovalIT {

	private static final Duration TIMEOUT = Duration.ofSeconds(60);

	/** The leader may have removed the node before the node learns that it is DOWN. */
	private static final String CAUSE = "this node was (declared DOWN|removed from the cluster)";

	private static Fleet fleet;

	/** Each test removes another node, and starts none. */
	private static List<ClusterProcess> members;

	private static ClusterProcess operated;

	private static ClusterProcess rejoining;

	private static ClusterProcess closing;

	private static ClusterProcess withoutCluster;

	@BeforeAll
	static void create() {
		fleet = new Fleet(ClusterProcess.samples("removal", 4));
		fleet.nodes().forEach((node) -> node.withSeeds(fleet.nodes().subList(0, 1)).patient());
		members = new ArrayList<>(fleet.nodes());
		operated = fleet.node(0);
		rejoining = fleet.node(1);
		closing = fleet.node(2).with("--clusterboot.on-removed=shutdown-application");
		withoutCluster = fleet.node(3).with("--clusterboot.on-removed=stop-cluster");
		fleet.startAndAgree();
	}

	@AfterAll
	static void close() {
		if (fleet != null) {
			fleet.close();
		}
	}

	@Test
	void rejoinsWithANewIncarnationAfterAnIncreasingDelay() {
		String clusterId = operated.report().orElseThrow().clusterId();
		for (int wait : List.of(1, 2)) {
			String before = operated.report().orElseThrow().incarnation(rejoining.address());
			operated.down(rejoining);
			fleet.await(members, TIMEOUT, "a new incarnation of " + rejoining,
					(report) -> !report.incarnation(rejoining.address()).isEmpty() && Long
						.parseUnsignedLong(report.incarnation(rejoining.address())) > Long.parseUnsignedLong(before));
			fleet.awaitCluster(members, TIMEOUT);
			assertThat(operated.report().orElseThrow().clusterId()).isEqualTo(clusterId);
			assertThat(rejoining.log())
				.anySatisfy((line) -> assertThat(line).containsPattern(CAUSE).endsWith("Rejoining in " + wait + " s"));
		}
		assertThat(rejoining.log()).as("log of the rejoining node")
			.noneMatch((line) -> line.contains(rejoining.address() + " formed"));
	}

	@Test
	void shutsDownTheApplicationIfConfigured() {
		members.remove(closing);
		operated.down(closing);
		Optional<Integer> code = closing.awaitExit(TIMEOUT);
		assertThat(code).hasValue(1);
		assertThat(closing.log()).anySatisfy((line) -> assertThat(line).contains("ERROR")
			.contains("Closing the application")
			.contains("clusterboot.on-removed"));
		fleet.awaitCluster(members, TIMEOUT);
	}

	@Test
	void continuesWithoutTheClusterIfConfigured() {
		members.remove(withoutCluster);
		operated.down(withoutCluster);
		fleet.await(List.of(withoutCluster), TIMEOUT, "no cluster", (report) -> report.clusterId().isEmpty());
		fleet.awaitCluster(members, TIMEOUT);
		JsonNode endpoint = withoutCluster.get("/actuator/cluster").orElseThrow();
		assertThat(endpoint.path("members")).isEmpty();
		assertThat(endpoint.path("blockedBy").toString()).containsPattern(CAUSE);
		assertThat(withoutCluster.answer("/")).map(HttpResponse::statusCode).contains(200);
		assertThat(withoutCluster.answer("/actuator/health/liveness")).map(HttpResponse::statusCode).contains(200);
		assertThat(withoutCluster.answer("/actuator/health/readiness")).map(HttpResponse::statusCode).contains(503);
		assertThat(withoutCluster.answer("/actuator/health/cluster").orElseThrow().body()).contains("OUT_OF_SERVICE")
			.containsPattern(CAUSE);
		Fleet.until(() -> withoutCluster.hasLogged("The application continues without a cluster"), TIMEOUT,
				() -> withoutCluster + " logs that it continues");
		Fleet.until(() -> !withoutCluster.isListening(), TIMEOUT, () -> withoutCluster + " closes its cluster port");
	}

}
