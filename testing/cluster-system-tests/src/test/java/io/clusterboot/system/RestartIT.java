package io.clusterboot.system;

import java.time.Duration;
import java.util.List;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests a killed node that starts again at the same address.
 */
@Tag("long")
class RestartIT {

	private static final Duration TIMEOUT = Duration.ofSeconds(60);

	@Test
	void aKilledNodeRejoinsAtItsAddressBeforeItWasRemoved() {
		List<ClusterProcess> nodes = ClusterProcess.samples("restart", 3);
		try (Fleet fleet = new Fleet(nodes)) {
			// Longer than the restart takes.
			nodes.forEach((node) -> node.withSeeds(nodes).with("--clusterboot.downing.crash-stable-after=5m"));
			fleet.startAndAgree();
			ClusterProcess restarted = fleet.node(1);
			List<ClusterProcess> others = fleet.without(restarted);
			String oldIncarnation = others.get(0).report().orElseThrow().incarnation(restarted.address());
			List<Integer> logStart = others.stream().map(fleet::awaitLoggedUp).toList();
			restarted.signal("KILL");
			restarted.close();
			restarted.start();
			fleet.awaitCluster(nodes, TIMEOUT);
			for (int i = 0; i < others.size(); i++) {
				ClusterProcess other = others.get(i);
				assertThat(other.report().orElseThrow().incarnation(restarted.address())).isNotEqualTo(oldIncarnation);
				int start = logStart.get(i);
				Fleet.until(() -> other.loggedEvents(restarted.address(), start).contains("UP"), TIMEOUT,
						() -> other + " logs the restart of " + restarted);
				List<String> seen = other.loggedEvents(restarted.address(), start);
				assertThat(seen).as("events of %s at %s", restarted, other)
					.containsSubsequence("REMOVED", "UP")
					.endsWith("UP");
				assertThat(seen).doesNotContain("DOWN").containsOnlyOnce("REMOVED", "UP");
				// A status that has changed again before the update arrives is skipped.
				assertThat(seen).filteredOn("JOINING"::equals).hasSizeLessThanOrEqualTo(1);
			}
		}
	}

}
