package io.clusterboot.system;

import java.time.Duration;
import java.util.List;

import tools.jackson.databind.JsonNode;

/**
 * Metadata of an exact size for a node of a {@link Shop}.
 *
 * @param bytes the size of the application's keys and values together
 */
record LargeMetadata(int bytes) {

	/** All that an application may have. */
	static final LargeMetadata LIMIT = new LargeMetadata(3072);

	private static final Duration TIMEOUT = Duration.ofMinutes(3);

	/** Sets it for the next starts of a node. */
	void giveTo(ClusterProcess node) {
		node.withProperty("clusterboot.metadata.zone", "north").withProperty("clusterboot.metadata.notes", notes());
	}

	private String notes() {
		return "n".repeat(this.bytes - ("zone" + "north" + "notes").length());
	}

	/**
	 * Waits until all nodes see the entries of a member. A member of this build also
	 * shows the name of its application, which the release omits beyond 2 KiB.
	 */
	void awaitOf(ClusterProcess member, Build build, List<ClusterProcess> observers) {
		for (ClusterProcess observer : observers) {
			String path = "/actuator/cluster/" + member.address();
			Fleet.until(() -> observer.get(path).filter((json) -> isIn(json.path("metadata"), build)).isPresent(),
					TIMEOUT, () -> "%s sees all metadata of %s: %s".formatted(observer, member, observer.get(path)));
		}
	}

	private boolean isIn(JsonNode metadata, Build build) {
		return metadata.path("zone").asString("").equals("north") && metadata.path("notes").asString("").equals(notes())
				&& (build == Build.RELEASED || metadata.path("clusterboot.application").asString("").equals("shop"));
	}

}
