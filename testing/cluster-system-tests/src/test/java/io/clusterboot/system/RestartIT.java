package io.clusterboot.system;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests a killed node that starts again at the same address, and that another member
 * serves its quotes meanwhile.
 */
@Tag("slow")
class RestartIT {

	private static final Duration TIMEOUT = Duration.ofSeconds(60);

	private static final Duration QUOTE_TIMEOUT = Duration.ofSeconds(30);

	private static List<ClusterProcess> nodes;

	@AutoClose
	private static Fleet fleet;

	@BeforeAll
	static void create() {
		nodes = ClusterProcess.samples("restart", 3);
		fleet = new Fleet(nodes);
		fleet.node(0).with("--clusterboot.roles=web");
		// Longer than the restart takes.
		nodes.forEach((node) -> node.withSeeds(nodes).with("--clusterboot.downing.crash-stable-after=5m"));
	}

	@Test
	void aKilledNodeRejoinsAtItsAddressBeforeItWasRemoved() {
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

	@Test
	void anotherMemberServesTheQuotesOfAKilledNode() {
		ClusterProcess asked = fleet.node(0);
		fleet.startAndAgree();
		JsonNode first = quote(asked);
		String servedBy = first.path("servedBy").asString();
		for (ClusterProcess node : nodes) {
			assertThat(quote(node)).as("the quote of %s", node).isEqualTo(first);
		}
		ClusterProcess killed = nodes.stream()
			.filter((node) -> node.address().equals(servedBy))
			.findFirst()
			.orElseThrow();
		assertThat(killed).isNotEqualTo(asked);
		ClusterProcess other = fleet.without(asked, killed).get(0);

		killed.signal("KILL");
		JsonNode next = quote(asked);
		assertThat(next.path("servedBy").asString()).isEqualTo(other.address());
		assertThat(next.path("price")).isEqualTo(first.path("price"));

		killed.close();
		fleet.startAndAgree();
		assertThat(quote(asked).path("servedBy").asString()).as("member that serves the symbol after the restart")
			.isEqualTo(servedBy);
	}

	/** Retries, because the first requests after a crash may time out. */
	private static JsonNode quote(ClusterProcess node) {
		AtomicReference<JsonNode> quote = new AtomicReference<>();
		Fleet.until(() -> {
			node.get("/quotes/ACME").ifPresent(quote::set);
			return quote.get() != null;
		}, QUOTE_TIMEOUT, () -> node + " answers with a quote");
		return quote.get();
	}

}
