package io.clusterboot.system;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests nodes that start at the same time.
 */
@Tag("slow")
@Tag("alone")
class StartIT {

	private static final Duration TIMEOUT = Duration.ofSeconds(120);

	private static final int ROUNDS = Integer.getInteger("start.rounds", 1);

	@Test
	@Tag("long")
	void tenNodesThatStartTogetherFormOneCluster() {
		try (Fleet fleet = new Fleet(samples("ten", 10))) {
			fleet.nodes().forEach((node) -> node.withSeeds(List.of(fleet.node(0))));
			assertThat(ROUNDS).as("start.rounds").isPositive();
			for (int round = 0; round < ROUNDS; round++) {
				fleet.nodes().forEach(ClusterProcess::start);
				agree(fleet);
				fleet.nodes().forEach(ClusterProcess::close);
			}
		}
	}

	@Test
	@Tag("long")
	void fiveNodesFormOneClusterAfterAllWereKilled() {
		try (Fleet fleet = new Fleet(samples("again", 5))) {
			fleet.nodes().forEach((node) -> node.withSeeds(fleet.nodes().subList(0, 3)));
			fleet.startAndAgree();
			assertThat(ROUNDS).as("start.rounds").isPositive();
			for (int round = 0; round < ROUNDS; round++) {
				fleet.nodes().forEach((node) -> node.signal("KILL"));
				fleet.nodes().forEach(ClusterProcess::close);
				fleet.nodes().forEach(ClusterProcess::start);
				agree(fleet);
			}
		}
	}

	private static List<ClusterProcess> samples(String name, int count) {
		return new ArrayList<>(ClusterProcess.samples(name, count));
	}

	/**
	 * Waits until all nodes are one cluster. First reads only the logs, because requests
	 * to the actuators would slow down the JVMs that have just started.
	 */
	private static void agree(Fleet fleet) {
		Fleet.until(() -> fleet.nodes().stream().allMatch((node) -> seesAllUp(node, fleet)), TIMEOUT,
				() -> "all nodes see all nodes UP");
		fleet.awaitCluster(fleet.nodes(), TIMEOUT);
	}

	private static boolean seesAllUp(ClusterProcess node, Fleet fleet) {
		List<String> log = node.log();
		return fleet.nodes()
			.stream()
			.allMatch((other) -> log.stream()
				.anyMatch((line) -> line.endsWith(node.address() + " sees " + other.address() + " UP")));
	}

}
