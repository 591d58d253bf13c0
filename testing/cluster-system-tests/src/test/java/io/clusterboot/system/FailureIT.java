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
 * Tests what the other members notice when a node is killed, frozen or terminated. Every
 * test starts with four members that agree. The simulator checks how long each step
 * takes. Here, each timeout that could replace a quick path is longer than a test waits.
 */
@Tag("slow")
class FailureIT {

	private static final Duration TIMEOUT = Duration.ofMinutes(1);

	private static Fleet fleet;

	private Map<ClusterProcess, Integer> logStart;

	@BeforeAll
	static void create() {
		fleet = new Fleet(ClusterProcess.samples("failure", 4));
		// Nodes stop without a delay, because they receive no requests.
		fleet.nodes()
			.forEach((node) -> node.withSeeds(fleet.nodes().subList(0, 3))
				.patient()
				.with("--clusterboot.downing.stable-after=10m", "--clusterboot.leave-timeout=10m",
						"--clusterboot.shutdown-delay=0s"));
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
	void startFourMembers() {
		fleet.startAndAgree();
		this.logStart = fleet.nodes().stream().collect(Collectors.toMap((node) -> node, fleet::awaitLoggedUp));
	}

	@Test
	void aKilledNodeIsUnreachableAndThenRemoved() {
		ClusterProcess killed = fleet.node(2);
		List<ClusterProcess> others = fleet.without(killed);
		killed.signal("KILL");
		fleet.awaitCluster(others, TIMEOUT);
		assertLoggedEvents(others, killed, List.of("unreachable, CRASHED", "DOWN", "REMOVED"));
		assertNoOtherMemberWasReported(others, killed);
	}

	@Test
	void aFrozenNodeIsUnreachableUntilItContinuesAndAnotherOneLeavesMeanwhile() {
		ClusterProcess frozen = fleet.node(1);
		ClusterProcess leaving = fleet.node(3);
		List<ClusterProcess> others = fleet.without(frozen, leaving);
		String incarnation = incarnation(frozen);
		freeze(frozen);
		leaving.signal("TERM");
		assertThat(leaving.awaitExit(TIMEOUT)).as("exit code").get().isIn(0, 143);
		assertLoggedEvents(others, leaving, List.of("LEAVING", "EXITING", "REMOVED"));
		frozen.signal("CONT");
		fleet.awaitCluster(fleet.without(leaving), TIMEOUT);
		assertThat(incarnation(frozen)).isEqualTo(incarnation);
		assertLoggedEvents(others, frozen, List.of("unreachable, UNREACHABLE", "reachable again"));
		others.forEach((other) -> assertLoggedEvents(fleet.without(leaving), other, List.of()));
	}

	@Test
	void aNodeThatWasRemovedWhileItWasFrozenRejoins() {
		ClusterProcess frozen = fleet.node(3);
		List<ClusterProcess> others = fleet.without(frozen);
		String incarnation = incarnation(frozen);
		freeze(frozen);
		fleet.node(0).down(frozen);
		fleet.awaitCluster(others, TIMEOUT);
		frozen.signal("CONT");
		fleet.awaitCluster(fleet.nodes(), TIMEOUT);
		assertThat(incarnation(frozen)).isNotEqualTo(incarnation);
		assertThat(frozen.hasLogged("Removed from the cluster: ")).isTrue();
		for (ClusterProcess other : others) {
			assertThat(frozen.loggedEvents(other.address(), this.logStart.get(frozen)))
				.as("events of %2$s at %1$s", frozen, other)
				.noneMatch((event) -> event.startsWith("unreachable"));
		}
		assertNoOtherMemberWasReported(others, frozen);
	}

	private static void freeze(ClusterProcess node) {
		node.signal("STOP");
		fleet.await(fleet.without(node), TIMEOUT, node + " is unreachable",
				(report) -> report.evidence(node.address()).isPresent());
	}

	private static String incarnation(ClusterProcess node) {
		return fleet.node(0).report().orElseThrow().incarnation(node.address());
	}

	private void assertLoggedEvents(List<ClusterProcess> observers, ClusterProcess node, List<String> expected) {
		for (ClusterProcess observer : observers) {
			int start = this.logStart.get(observer);
			Fleet.until(() -> observer.loggedEvents(node.address(), start).size() >= expected.size(), TIMEOUT,
					() -> "events of " + node + " at " + observer + ": "
							+ observer.loggedEvents(node.address(), start));
			assertThat(observer.loggedEvents(node.address(), start)).as("events of %2$s at %1$s", observer, node)
				.isEqualTo(expected);
		}
	}

	private void assertNoOtherMemberWasReported(List<ClusterProcess> observers, ClusterProcess reported) {
		for (ClusterProcess observer : observers) {
			for (ClusterProcess other : fleet.without(reported)) {
				assertThat(observer.loggedEvents(other.address(), this.logStart.get(observer)))
					.as("events of %2$s at %1$s", observer, other)
					.isEmpty();
			}
		}
	}

}
