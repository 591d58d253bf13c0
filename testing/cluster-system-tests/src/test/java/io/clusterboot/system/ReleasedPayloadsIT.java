package io.clusterboot.system;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A member of the release and one of this build exchange times and other values as
 * messages, calls of services and entities, and events. Each value must arrive exactly,
 * and so must a declared exception.
 */
@Tag("long")
class ReleasedPayloadsIT {

	private static final Duration TIMEOUT = Duration.ofMinutes(1);

	@Test
	void eachValueArrivesExactlyWhateverTheSettingsOfJackson(@TempDir Path directory) throws IOException {
		exchangeValues(directory, "default-property-inclusion=non_empty", "time-zone=America/Lima",
				"date-format=yyyy-MM-dd", "datatype.datetime.write-dates-as-timestamps=true",
				"write.write-bigdecimal-as-plain=true");
	}

	@Test
	void eachValueArrivesExactlyByDefault(@TempDir Path directory) throws IOException {
		exchangeValues(directory);
	}

	private static void exchangeValues(Path directory, String... settings) throws IOException {
		Shop shop = new Shop(directory);
		ClusterProcess released = shop.node("payloads-released", Build.RELEASED);
		ClusterProcess present = shop.node("payloads-present", Build.PRESENT);
		List<ClusterProcess> nodes = List.of(released, present);
		for (ClusterProcess node : nodes) {
			node.withSeeds(List.of(released)).with("--spring.main.sources=com.example.bookings.Bookings");
			List.of(settings).forEach((setting) -> node.with("--spring.jackson." + setting));
		}
		try (Fleet fleet = new Fleet(nodes)) {
			fleet.startAndAgree(2);
			Fleet.until(() -> nodes.stream().allMatch(ClusterProcess::isReady), TIMEOUT, () -> "readiness");
			for (String way : List.of("message", "service", "entity")) {
				assertCallIsExact(way, released, present);
				assertCallIsExact(way, present, released);
			}
			for (String way : List.of("service", "entity")) {
				assertExceptionIsExact(way, released, present);
				assertExceptionIsExact(way, present, released);
			}
			nodes.forEach((node) -> Shop.call(node, "POST", "/bookings/events"));
			for (ClusterProcess node : nodes) {
				Fleet.until(() -> events(node).size() == nodes.size(), TIMEOUT, () -> "both events at " + node);
				assertExact(events(node), "events at " + node);
				assertThat(node.log()).as("log of %s", node).noneMatch((line) -> line.contains("[messaging.json-"));
			}
		}
	}

	/** Waits until the receiver gets such calls, and checks one of them. */
	private static void assertCallIsExact(String way, ClusterProcess sender, ClusterProcess receiver) {
		Fleet.until(() -> {
			JsonNode result = Shop.call(sender, "POST", "/bookings/" + way + "/" + receiver.pid());
			assertExact(result.path("differences"), way + " to " + receiver);
			return result.has("answered");
		}, TIMEOUT, () -> "an answer of " + receiver + " to a call of the kind " + way);
	}

	private static void assertExceptionIsExact(String way, ClusterProcess sender, ClusterProcess receiver) {
		Fleet.until(() -> {
			String exception = Shop.send(sender, "POST", "/cancellations/" + way, "").body();
			assertThat(exception).as("exception of the %s at %s", way, sender).startsWith("Too late for 3 nights at ");
			return exception.endsWith(" " + receiver.pid());
		}, TIMEOUT, () -> "an exception of " + receiver + " in a call of the kind " + way);
	}

	private static JsonNode events(ClusterProcess node) {
		return Shop.call(node, "GET", "/bookings/events");
	}

	private static void assertExact(JsonNode differences, String what) {
		assertThat(differences.valueStream().flatMap(JsonNode::valueStream)).as(what).isEmpty();
	}

}
