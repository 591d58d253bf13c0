package io.clusterboot.system;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests a timeout factor, which the clusters of {@link HistoryIT} do not have. */
@Tag("long")
class TimeoutFactorIT {

	private static final Duration TIMEOUT = Duration.ofMinutes(2);

	@Test
	void aJobALockAndAnAskOutlastAFreezeOfTenSecondsWithTheFactorFour() throws IOException {
		ReplicaJar jar = ReplicaJar.prepare();
		try (Fleet fleet = new Fleet(Stream.of("factor-a", "factor-b", "factor-c")
			.map((name) -> jar.create(name, LastingWork.class))
			.toList())) {
			fleet.nodes()
				.forEach((node) -> node.withSeeds(fleet.nodes())
					.with("--spring.config.name=replica", "--clusterboot.timeout-factor=4"));
			fleet.startAndAgree();
			Fleet.until(() -> !owners(fleet).isEmpty(), TIMEOUT, () -> "the job runs");
			ClusterProcess owner = owners(fleet).get(0);
			ClusterProcess caller = fleet.without(owner).get(0);
			assertThat(caller.answer("/ask?member=" + owner.address())).isPresent();
			awaitLog(owner, "The ask has arrived");

			owner.signal("STOP");
			assertAllReachable(fleet, fleet.without(owner), Duration.ofSeconds(10));
			owner.signal("CONT");
			assertAllReachable(fleet, fleet.nodes(), Duration.ofSeconds(3));
			assertThat(owner.answer("/end")).isPresent();

			awaitLog(caller, "The ask has ended");
			assertThat(caller.log()).anyMatch((line) -> line.endsWith("The ask has ended: complete"));
			awaitLog(owner, "The run is complete under the lock 'work'");
			assertThat(owners(fleet)).containsExactly(owner);
			assertThat(owner.log())
				.noneMatch((line) -> line.contains("ownership.lock-lost") || line.contains("must stop on this member"));
		}
	}

	private static List<ClusterProcess> owners(Fleet fleet) {
		return fleet.nodes().stream().filter((node) -> node.hasLogged("The run has begun")).toList();
	}

	private static void awaitLog(ClusterProcess node, String text) {
		Fleet.until(() -> node.hasLogged(text), TIMEOUT, () -> node + " logs: " + text);
	}

	private static void assertAllReachable(Fleet fleet, List<ClusterProcess> observers, Duration time) {
		fleet.watch(observers, time,
				(node, report) -> assertThat(report.unreachable()).as("unreachable at %s", node).isZero());
	}

}
