package io.clusterboot.system;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests a process that pauses, as in a long garbage collection or on a suspended machine.
 * Every test starts with five members that agree.
 */
@Tag("slow")
class PauseIT {

	private static final Duration TIMEOUT = Duration.ofSeconds(60);

	/**
	 * Longer than failure detection plus the shorter pauses, and shorter than the longest
	 * pause.
	 */
	private static final String STABLE_AFTER = "--clusterboot.downing.stable-after=25s";

	private static Fleet fleet;

	private Map<ClusterProcess, Integer> logStart;

	@BeforeAll
	static void create() {
		fleet = new Fleet(ClusterProcess.samples("pause", 5));
		fleet.nodes().forEach((node) -> node.withSeeds(fleet.nodes().subList(0, 3)).with(STABLE_AFTER));
	}

	@AfterAll
	static void close() {
		if (fleet != null) {
			fleet.close();
		}
	}

	/** A test that fails must not leave a frozen node to the next one. */
	@AfterEach
	void thaw() {
		fleet.nodes().stream().filter(ClusterProcess::isAlive).forEach((node) -> node.signal("CONT"));
	}

	@BeforeEach
	void startFiveMembers() {
		fleet.startAndAgree();
		this.logStart = fleet.nodes().stream().collect(Collectors.toMap((node) -> node, fleet::awaitLoggedUp));
	}

	@Test
	void aPauseOf2SecondsHasNoEffect() {
		pause(fleet.node(1), Duration.ofSeconds(2));
		fleet.watch(fleet.nodes(), Duration.ofSeconds(10), (node, report) -> {
			assertThat(report.unreachable()).as("unreachable at %s", node).isZero();
			assertThat(report.size()).as("members at %s", node).isEqualTo(5);
		});
		for (ClusterProcess node : fleet.nodes()) {
			fleet.nodes().forEach((other) -> assertLogged(node, other, List.of()));
		}
	}

	@Test
	void aPauseOf15SecondsMakesOnlyThePausedNodeUnreachable() {
		ClusterProcess paused = fleet.node(1);
		List<ClusterProcess> others = fleet.without(paused);
		String incarnation = incarnation(paused);
		pause(paused, Duration.ofSeconds(15));
		Duration whole = fleet.awaitCluster(fleet.nodes(), TIMEOUT);
		Fleet.assertWithin("stopped for 15 s, agreed after it went on", whole,
				Defaults.RECONNECTION.plus(Fleet.ALLOWANCE));
		for (ClusterProcess other : others) {
			assertLogged(other, paused, List.of("unreachable, UNREACHABLE", "reachable again"));
			fleet.nodes().forEach((node) -> assertLogged(paused, node, List.of()));
		}
		assertThat(incarnation(paused)).isEqualTo(incarnation);
	}

	@Test
	void aNodeThatPausedFor60SecondsWasRemovedAndRejoins() {
		// The limit is for a node whose heartbeats have been regular. One that has paused
		// in another test gets longer.
		ClusterProcess paused = fleet.node(2);
		List<ClusterProcess> others = fleet.without(paused);
		String incarnation = incarnation(paused);
		paused.signal("STOP");
		long start = System.nanoTime();
		Duration removed = fleet.awaitCluster(others, TIMEOUT);
		Fleet.assertWithin("stopped, removed by all others (stable-after is 25 s)", removed,
				Defaults.DETECTION.plusSeconds(25).plus(Fleet.ALLOWANCE));
		fleet.watch(others, Duration.ofSeconds(60).minusNanos(System.nanoTime() - start),
				(node, report) -> assertThat(report.isComplete(4)).isTrue());
		paused.signal("CONT");
		Duration whole = fleet.awaitCluster(fleet.nodes(), TIMEOUT);
		Fleet.assertWithin("stopped for 60 s, a member again after it went on", whole,
				Defaults.REJOIN.plus(Fleet.ALLOWANCE));
		assertThat(paused.log().stream().skip(this.logStart.get(paused)))
			.anyMatch((line) -> line.contains("Removed from the cluster: "));
		assertThat(incarnation(paused)).isNotEqualTo(incarnation);
		for (ClusterProcess other : others) {
			assertThat(paused.loggedEvents(other.address(), this.logStart.get(paused)))
				.as("events of %2$s at %1$s", paused, other)
				.noneMatch((event) -> event.startsWith("unreachable"));
			others.forEach((node) -> assertLogged(other, node, List.of()));
		}
	}

	private static String incarnation(ClusterProcess node) {
		return fleet.node(0).report().orElseThrow().incarnation(node.address());
	}

	private static void pause(ClusterProcess paused, Duration time) {
		paused.signal("STOP");
		fleet.watch(fleet.without(paused), time, (node, report) -> assertThat(report.size()).isEqualTo(5));
		paused.signal("CONT");
	}

	private void assertLogged(ClusterProcess observer, ClusterProcess node, List<String> expected) {
		assertThat(observer.loggedEvents(node.address(), this.logStart.get(observer)))
			.as("events of %2$s at %1$s", observer, node)
			.isEqualTo(expected);
	}

}
