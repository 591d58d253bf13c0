package io.clusterboot.system;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests applications whose seed nodes are lighthouses.
 */
@Tag("long")
class LighthouseIT {

	private static final Duration TIMEOUT = Duration.ofSeconds(60);

	@Test
	void restartsOfLighthousesDoNotAffectApplications() {
		List<ClusterProcess> nodes = new ArrayList<>(ClusterProcess.samples("guest", 3));
		List<ClusterProcess> samples = List.copyOf(nodes);
		List<ClusterProcess> lighthouses = List.of(ClusterProcess.lighthouse("lighthouse-0"),
				ClusterProcess.lighthouse("lighthouse-1"));
		nodes.addAll(lighthouses);
		try (Fleet fleet = new Fleet(nodes)) {
			nodes.forEach((node) -> node.withSeeds(lighthouses));
			fleet.startAndAgree(samples.size());
			String clusterId = fleet.node(0).report().orElseThrow().clusterId();
			// If the applications join late, a lighthouse is the first leader. Its
			// successor is an application, as these have the lower ports.
			String leader = fleet.node(0).report().orElseThrow().leader();
			lighthouses.stream()
				.filter((node) -> node.address().equals(leader))
				.forEach((node) -> restart(node, fleet));
			for (ClusterProcess lighthouse : lighthouses) {
				List<Integer> logStart = samples.stream().map(fleet::awaitLoggedUp).toList();
				restart(lighthouse, fleet);
				for (int i = 0; i < samples.size(); i++) {
					assertLoggedOnlyTheRestart(samples.get(i), lighthouse, nodes, logStart.get(i));
				}
			}
			assertThat(nodes).allSatisfy((node) -> {
				assertThat(node.report().orElseThrow().clusterId()).isEqualTo(clusterId);
				assertThat(node.log()).noneMatch((line) -> line.contains("OutOfMemoryError"));
			});
		}
	}

	private static void restart(ClusterProcess node, Fleet fleet) {
		node.signal("TERM");
		assertThat(node.awaitExit(TIMEOUT)).isPresent().get().isIn(0, 143);
		fleet.awaitCluster(fleet.without(node), TIMEOUT);
		node.start();
		fleet.awaitCluster(fleet.nodes(), TIMEOUT);
	}

	private static void assertLoggedOnlyTheRestart(ClusterProcess observer, ClusterProcess restarted,
			List<ClusterProcess> nodes, int logStart) {
		Fleet.until(() -> observer.loggedEvents(restarted.address(), logStart).contains("UP"), TIMEOUT,
				() -> observer + " logs the restart of " + restarted);
		// A member may learn of a new one only when that is already UP.
		assertThat(observer.loggedEvents(restarted.address(), logStart))
			.as("events of %2$s at %1$s", observer, restarted)
			.isIn(List.of("LEAVING", "EXITING", "REMOVED", "JOINING", "UP"),
					List.of("LEAVING", "EXITING", "REMOVED", "UP"));
		for (ClusterProcess node : nodes) {
			if (!node.equals(restarted)) {
				assertThat(observer.loggedEvents(node.address(), logStart)).as("events of %2$s at %1$s", observer, node)
					.isEmpty();
			}
		}
		assertThat(observer.log().stream().skip(logStart)).noneMatch((line) -> line.contains(" sees the leader "));
	}

}
