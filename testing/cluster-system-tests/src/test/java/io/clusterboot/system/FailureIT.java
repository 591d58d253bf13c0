package io.clusterboot.system;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
 * test starts with five members that agree.
 */
@Tag("slow")
class FailureIT {

	private static final Duration TIMEOUT = Duration.ofSeconds(30);

	/** A leave waits for no timeout. The shortest one that could end it is 5 s. */
	private static final Duration LEAVE = Duration.ofSeconds(2);

	private static Fleet fleet;

	private Map<ClusterProcess, Integer> logStart;

	@BeforeAll
	static void create() {
		fleet = new Fleet(ClusterProcess.samples("failure", 5));
		// A frozen node must stay a member, even on a slow machine. Nodes stop without a
		// delay, because they receive no requests.
		fleet.nodes()
			.forEach((node) -> node.withSeeds(fleet.nodes().subList(0, 3))
				.with("--clusterboot.downing.stable-after=60s", "--clusterboot.shutdown-delay=0s"));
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
	void aKilledNodeIsUnreachableAndThenRemoved() {
		ClusterProcess killed = fleet.node(2);
		List<ClusterProcess> others = fleet.without(killed);
		killed.signal("KILL");
		Duration seen = fleet.await(others, TIMEOUT, killed + " is unreachable, CRASHED",
				(report) -> report.evidence(killed.address()).equals(Optional.of("CRASHED")));
		// A refused connection is evidence, so no member waits for silence.
		Fleet.assertWithin("killed, CRASHED for all others", seen, Defaults.ACCEPTABLE_PAUSE);
		Duration removed = fleet.awaitCluster(others, TIMEOUT).plus(seen);
		// After a crash, the leader waits for only 2 s.
		Fleet.assertWithin("killed, removed by all others", removed, Defaults.STABLE_AFTER);
		assertLoggedEvents(others, killed, List.of("unreachable, CRASHED", "DOWN", "REMOVED"));
		assertNoOtherMemberWasReported(others, killed);
	}

	@Test
	void aFrozenNodeIsUnreachableUntilItContinues() {
		ClusterProcess frozen = fleet.node(3);
		List<ClusterProcess> others = fleet.without(frozen);
		frozen.signal("STOP");
		Duration seen = fleet.await(others, TIMEOUT, frozen + " is unreachable",
				(report) -> report.evidence(frozen.address()).isPresent());
		Fleet.assertWithin("frozen, unreachable for all others", seen, Defaults.DETECTION.plus(Fleet.ALLOWANCE));
		frozen.signal("CONT");
		Duration back = fleet.awaitCluster(fleet.nodes(), TIMEOUT);
		Fleet.assertWithin("continued, reachable for all and agreed", back,
				Defaults.RECONNECTION.plus(Fleet.ALLOWANCE));
		assertLoggedEvents(others, frozen, List.of("unreachable, UNREACHABLE", "reachable again"));
		assertNoOtherMemberWasReported(fleet.nodes(), frozen);
	}

	@Test
	void aTerminatedNodeLeavesTheCluster() {
		ClusterProcess leaving = fleet.node(0);
		List<ClusterProcess> others = fleet.without(leaving);
		leaving.signal("TERM");
		Duration removed = fleet.await(others, TIMEOUT, leaving + " is removed",
				(report) -> report.member(leaving.address()).isEmpty());
		assertExits(leaving);
		Fleet.assertWithin("terminated, removed by all others", removed, LEAVE.plus(Fleet.ALLOWANCE));
		fleet.awaitCluster(others, TIMEOUT);
		assertLoggedEvents(others, leaving, List.of("LEAVING", "EXITING", "REMOVED"));
		assertNoOtherMemberWasReported(others, leaving);
	}

	@Test
	void aNodeLeavesWhileAnotherOneIsFrozen() {
		ClusterProcess frozen = fleet.node(1);
		ClusterProcess leaving = fleet.node(4);
		List<ClusterProcess> others = fleet.without(frozen, leaving);
		frozen.signal("STOP");
		fleet.await(fleet.without(frozen), TIMEOUT, frozen + " is unreachable",
				(report) -> report.evidence(frozen.address()).isPresent());
		leaving.signal("TERM");
		Duration removed = fleet.await(others, TIMEOUT, leaving + " is removed",
				(report) -> report.member(leaving.address()).isEmpty());
		assertExits(leaving);
		Fleet.assertWithin("terminated while another one is frozen, removed by the three others", removed,
				LEAVE.plus(Fleet.ALLOWANCE));
		assertLoggedEvents(others, leaving, List.of("LEAVING", "EXITING", "REMOVED"));
		frozen.signal("CONT");
		fleet.awaitCluster(fleet.without(leaving), TIMEOUT);
	}

	private static void assertExits(ClusterProcess node) {
		assertThat(node.awaitExit(Duration.ofSeconds(5))).as("exit code").isPresent().get().isIn(0, 143);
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
