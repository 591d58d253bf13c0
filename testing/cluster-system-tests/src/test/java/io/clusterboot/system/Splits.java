package io.clusterboot.system;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;

/** Checks what the sides of a split report. */
final class Splits {

	/** From the start of a split until each side reports it, on a busy machine. */
	static final Duration NOTICE = Duration.ofSeconds(30);

	private Splits() {
	}

	/**
	 * Waits until the endpoint, the health and the log of a node name the missing nodes.
	 * @param warning the words with which the line of the log begins
	 */
	static void awaitReported(String warning, ClusterProcess node, ClusterProcess... missing) {
		List<String> addresses = Stream.of(missing).map(ClusterProcess::address).toList();
		Fleet.untilAnswered(
				() -> reportedBy(node).stream().anyMatch((message) -> addresses.stream().allMatch(message::contains)),
				NOTICE, () -> "%s reports a split from %s: %s".formatted(node, addresses, node.report()));
		assertThat(node.health().orElseThrow().at("/details/problems").toString())
			.as("problems in the health of %s", node)
			.contains(addresses);
		Fleet.until(() -> addresses.stream().allMatch((address) -> node.hasLogged("WARN", warning, address)),
				Fleet.ALLOWANCE, () -> node + " warns of a split from " + addresses);
	}

	/** The same for a node that has served before the split, and must continue. */
	static void awaitDegraded(String warning, ClusterProcess node, ClusterProcess... missing) {
		awaitReported(warning, node, missing);
		assertThat(node.health().orElseThrow().path("status").asString()).as("health of %s", node)
			.isEqualTo(Alarms.DEGRADED);
		assertThat(node.readiness()).as("readiness of %s", node).hasValue(200);
		assertThat(node.failsLiveness()).as("%s fails liveness", node).isFalse();
	}

	/** Waits until some nodes are healthy again. */
	static void awaitEnd(List<ClusterProcess> nodes) {
		nodes.forEach((node) -> Fleet.untilAnswered(
				() -> node.health().filter((health) -> health.path("status").asString().equals("UP")).isPresent(),
				NOTICE, () -> node + " is healthy: " + node.health()));
	}

	private static List<String> reportedBy(ClusterProcess node) {
		return node.report().map((report) -> report.problems("split", node.address())).orElse(List.of());
	}

}
