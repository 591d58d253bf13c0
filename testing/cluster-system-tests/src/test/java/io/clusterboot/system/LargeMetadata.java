package io.clusterboot.system;

import java.time.Duration;
import java.util.List;

import tools.jackson.databind.JsonNode;

/** All the metadata that an application may have, for a node of a {@link Shop}. */
final class LargeMetadata {

	/** The limit for the application's keys and values together. */
	private static final int BYTES = 3072;

	private static final String NOTES = "n".repeat(BYTES - ("zone" + "north" + "notes").length());

	private static final Duration TIMEOUT = Duration.ofMinutes(3);

	private LargeMetadata() {
	}

	/** Sets it for the next starts of a node. */
	static void giveTo(ClusterProcess node) {
		node.withProperty("clusterboot.metadata.zone", "north").withProperty("clusterboot.metadata.notes", NOTES);
	}

	/** Waits until all nodes see the entries of a member, and its application's name. */
	static void awaitOf(ClusterProcess member, List<ClusterProcess> observers) {
		for (ClusterProcess observer : observers) {
			String path = "/actuator/cluster/" + member.address();
			Fleet.until(() -> observer.get(path).filter((json) -> isIn(json.path("metadata"))).isPresent(), TIMEOUT,
					() -> "%s sees all metadata of %s: %s".formatted(observer, member, observer.get(path)));
		}
	}

	private static boolean isIn(JsonNode metadata) {
		return metadata.path("zone").asString("").equals("north") && metadata.path("notes").asString("").equals(NOTES)
				&& metadata.path("clusterboot.application").asString("").equals("shop");
	}

}
