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
@Tag("alone")
class CrowdIT {

	private static final Duration TIMEOUT = Duration.ofMinutes(3);

	private static final int CONCURRENT_STARTS = 2;

	/** With 20 processes, two cores are too slow for the limits of the measurements. */
	private static final int SIZE = Integer.getInteger("crowd.size", 14);

	@Test
	void halfOfTheMembersCrashTogetherAndAreRemoved() {
		try (Fleet fleet = fleet("crowd", SIZE)) {
			fleet.startAndAgree(CONCURRENT_STARTS);
			// The survivors include all seed nodes.
			List<ClusterProcess> survivors = fleet.nodes().subList(0, SIZE / 2);
			List<ClusterProcess> killed = fleet.nodes().subList(SIZE / 2, SIZE);
			Map<ClusterProcess, Integer> logStart = survivors.stream()
				.collect(Collectors.toMap((node) -> node, fleet::awaitLoggedUp));
			ClusterProcess.signal("KILL", killed);
			Duration removed = fleet.awaitCluster(survivors, TIMEOUT);
			// A crash of which only some observers know would take detection and
			// stable-after.
			Fleet.assertWithin("half of " + SIZE + " killed, removed by all others", removed,
					Defaults.STABLE_AFTER.plus(Fleet.ALLOWANCE));
			for (ClusterProcess survivor : survivors) {
				killed.forEach((other) -> Fleet.until(
						() -> survivor.loggedEvents(other.address(), logStart.get(survivor)).contains("REMOVED"),
						TIMEOUT, () -> survivor + " logs the removal of " + other));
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
	void tenAreRestartedOneByOneAndAlwaysHaveALeader() {
		try (Fleet fleet = fleet("rolling", 10); Alarms ignored = new Alarms(fleet.nodes())) {
			fleet.startAndAgree(CONCURRENT_STARTS);
			String clusterId = fleet.node(0).report().orElseThrow().clusterId();
			List<ClusterProcess> restarted = new ArrayList<>();
			List<Duration> leaves = new ArrayList<>();
			List<Duration> joins = new ArrayList<>();
			for (ClusterProcess node : fleet.nodes()) {
				List<ClusterProcess> others = fleet.without(node);
				node.signal("TERM");
				assertThat(node.awaitExit(TIMEOUT)).isPresent();
				leaves.add(fleet.awaitCluster(others, TIMEOUT));
				node.start();
				Fleet.until(node::isListening, TIMEOUT, () -> node + " listens");
				joins.add(fleet.awaitCluster(fleet.nodes(), TIMEOUT));
				restarted.add(node);
				assertThat(restarted).allSatisfy((other) -> assertThat(other.log()).as("log of %s", other)
					.noneMatch((line) -> line.contains("sees the leader gone") || line.contains(" unreachable, ")));
			}
			assertThat(fleet.node(0).report().orElseThrow().clusterId()).isEqualTo(clusterId);
			Fleet.assertBestWithin("rolling restart of ten, the nine others agree after the exit", leaves,
					Duration.ofSeconds(1));
			// Less than the formation timeout and weakly-up-after.
			Fleet.assertBestWithin("rolling restart of ten, ten agree after it listens", joins, Duration.ofSeconds(4));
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
