package io.clusterboot.system;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that quotes are available when a member that serves them crashes.
 */
@Tag("long")
class QuoteIT {

	private static final Duration TIMEOUT = Duration.ofSeconds(30);

	@Test
	void anotherMemberServesTheQuotesOfAKilledNode() {
		List<ClusterProcess> nodes = ClusterProcess.samples("quote", 3);
		try (Fleet fleet = new Fleet(nodes)) {
			nodes.forEach((node) -> node.withSeeds(nodes));
			ClusterProcess asked = fleet.node(0).with("--clusterboot.roles=web");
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
	}

	/** Retries, because the first requests after a crash may time out. */
	private static JsonNode quote(ClusterProcess node) {
		AtomicReference<JsonNode> quote = new AtomicReference<>();
		Fleet.until(() -> {
			node.get("/quotes/ACME").ifPresent(quote::set);
			return quote.get() != null;
		}, TIMEOUT, () -> node + " answers with a quote");
		return quote.get();
	}

}
