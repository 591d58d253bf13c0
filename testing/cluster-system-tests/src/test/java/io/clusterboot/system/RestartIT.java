package io.clusterboot.system;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests a killed node that starts again at the same address, and that another member
 * serves its quotes meanwhile.
 */
@Tag("long")
class RestartIT {

	private static final Duration TIMEOUT = Duration.ofSeconds(60);

	private static final Duration QUOTE_TIMEOUT = Duration.ofSeconds(30);

	private final List<ClusterProcess> nodes = ClusterProcess.samples("restart", 3);

	@AutoClose
	private final Fleet fleet = new Fleet(this.nodes);

	@Test
	void aKilledNodeRejoinsAtItsAddressBeforeItWasRemovedAndServesItsQuotesAgain() {
		ClusterProcess asked = this.fleet.node(0).with("--clusterboot.roles=web");
		// Longer than the restart takes.
		this.nodes.forEach((node) -> node.withSeeds(this.nodes).with("--clusterboot.downing.crash-stable-after=5m"));
		this.fleet.startAndAgree();
		JsonNode first = quote(asked);
		assertThat(this.nodes).allSatisfy((node) -> assertThat(quote(node)).isEqualTo(first));
		ClusterProcess restarted = this.fleet.without(asked)
			.stream()
			.filter((node) -> node.address().equals(first.path("servedBy").asString()))
			.findFirst()
			.orElseThrow();
		List<ClusterProcess> others = this.fleet.without(restarted);
		String oldIncarnation = asked.report().orElseThrow().incarnation(restarted.address());
		List<Integer> logStart = others.stream().map(this.fleet::awaitLoggedUp).toList();

		restarted.close();
		JsonNode next = quote(asked);
		assertThat(next.path("servedBy").asString()).isEqualTo(others.get(1).address());
		assertThat(next.path("price")).isEqualTo(first.path("price"));

		this.fleet.startAndAgree();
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
		Fleet.until(() -> quote(asked).equals(first), TIMEOUT, () -> restarted + " serves the symbol again");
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
