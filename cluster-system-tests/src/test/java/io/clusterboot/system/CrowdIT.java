package io.clusterboot.system;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests clusters in which a member observes only some of the others.
 */
@Tag("long")
class CrowdIT {

	private static final Duration TIMEOUT = Duration.ofMinutes(3);

	private static final int CONCURRENT_STARTS = 2;

	/** With 20 processes, two cores are too slow for the limits of the measurements. */
	private static final int SIZE = Integer.getInteger("crowd.size", 14);

	@Test
	@Tag("turn-3")
	void halfOfTheMembersCrashTogetherAndAreRemoved() {
		try (Fleet fleet = fleet("crowd", SIZE)) {
			fleet.startAndAgree(CONCURRENT_STARTS);
			// The survivors include all seed nodes.
			List<ClusterProcess> survivors = fleet.nodes().subList(0, SIZE / 2);
			List<ClusterProcess> killed = fleet.nodes().subList(SIZE / 2, SIZE);
			Map<ClusterProcess, Integer> logStart = survivors.stream()
				.collect(Collectors.toMap((node) -> node, (node) -> node.log().size()));
			ClusterProcess.signal("KILL", killed);
			Duration seen = fleet.await(survivors, TIMEOUT, "the killed nodes are unreachable or removed",
					(report) -> killed.stream()
						.allMatch((node) -> report.evidence(node.address()).isPresent()
								|| report.member(node.address()).isEmpty()));
			Fleet.printMeasurement("half of " + SIZE + " killed, unreachable for all others", seen,
					Duration.ofSeconds(1));
			Duration removed = fleet.awaitCluster(survivors, TIMEOUT).plus(seen);
			Fleet.printMeasurement("half of " + SIZE + " killed, removed by all others (crash-stable-after is 2 s)",
					removed, Duration.ofSeconds(10));
			for (ClusterProcess survivor : survivors) {
				survivors.forEach((other) -> assertThat(survivor.loggedEvents(other.address(), logStart.get(survivor)))
					.as("events of %2$s at %1$s", survivor, other)
					.isEmpty());
				// A member may receive the removal before it notices the crash itself.
				killed.forEach((other) -> assertThat(survivor.loggedEvents(other.address(), logStart.get(survivor)))
					.as("events of %2$s at %1$s", survivor, other)
					.endsWith("REMOVED"));
			}
		}
	}

	@Test
	@Tag("turn-4")
	void tenAreRestartedOneByOneAndAlwaysHaveALeader() {
		try (Fleet fleet = fleet("rolling", 10)) {
			fleet.startAndAgree(CONCURRENT_STARTS);
			String clusterId = fleet.node(0).report().orElseThrow().clusterId();
			List<ClusterProcess> restarted = new ArrayList<>();
			for (ClusterProcess node : fleet.nodes()) {
				List<ClusterProcess> others = fleet.without(node);
				node.signal("TERM");
				assertThat(node.awaitExit(TIMEOUT)).isPresent();
				Duration left = fleet.awaitCluster(others, TIMEOUT);
				Fleet.printMeasurement("rolling restart of ten, the nine others agree after the exit", left,
						Duration.ofSeconds(1));
				node.start();
				Fleet.until(node::isListening, TIMEOUT, () -> node + " listens");
				Duration whole = fleet.awaitCluster(fleet.nodes(), TIMEOUT);
				Fleet.printMeasurement("rolling restart of ten, ten agree after it listens", whole,
						Duration.ofSeconds(5));
				restarted.add(node);
				assertThat(restarted).allSatisfy((other) -> assertThat(other.log()).as("log of %s", other)
					.noneMatch((line) -> line.contains("sees the leader gone") || line.contains(" unreachable, ")));
			}
			assertThat(fleet.node(0).report().orElseThrow().clusterId()).isEqualTo(clusterId);
		}
	}

	private static Fleet fleet(String name, int size) {
		Fleet fleet = new Fleet(IntStream.range(0, size)
			.mapToObj((index) -> ClusterProcess.sample("%s-%02d".formatted(name, index)).withJvm("-Xmx64m"))
			.toList());
		fleet.nodes().forEach((node) -> node.withSeeds(fleet.nodes().subList(0, 3)));
		return fleet;
	}

}
