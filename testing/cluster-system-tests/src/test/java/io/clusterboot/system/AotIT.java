package io.clusterboot.system;

import java.time.Duration;
import java.util.List;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests nodes that start with the beans that the build has generated ahead of time.
 */
@Tag("slow")
class AotIT {

	private static final Duration TIMEOUT = Duration.ofSeconds(30);

	@Test
	void callsServicesAndListenersOfAnotherMember() {
		List<ClusterProcess> nodes = ClusterProcess.samples("aot", 2);
		try (Fleet fleet = new Fleet(nodes)) {
			ClusterProcess web = fleet.node(0).with("--clusterboot.roles=web");
			ClusterProcess pricing = fleet.node(1).with("--clusterboot.roles=pricing");
			nodes.forEach((node) -> node.withJvm("-Dspring.aot.enabled=true").withSeeds(nodes));
			fleet.startAndAgree();
			assertThat(web.log()).anyMatch((line) -> line.contains("Starting AOT-processed SampleApplication"));
			Fleet.until(() -> web.get("/quotes/ACME").filter((quote) -> isFrom(pricing, quote, "servedBy")).isPresent(),
					TIMEOUT, () -> "a quote of " + pricing);
			Fleet.until(() -> web.get("/traffic").filter((traffic) -> hasElementFrom(pricing, traffic)).isPresent(),
					TIMEOUT, () -> "the traffic of " + pricing);
		}
	}

	private static boolean hasElementFrom(ClusterProcess node, JsonNode traffic) {
		return traffic.valueStream().anyMatch((element) -> isFrom(node, element, "from"));
	}

	private static boolean isFrom(ClusterProcess node, JsonNode json, String field) {
		return json.path(field).asString().equals(node.address());
	}

}
