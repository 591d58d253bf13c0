package io.clusterboot;

import java.util.Map;

/**
 * Published when a known member has changed its metadata.
 *
 * @param member the member with its new metadata
 * @param previous the metadata before the change
 * @param state the state after the change
 */
public record MetadataChangedEvent(Member member, Map<String, String> previous,
		ClusterState state) implements ClusterEvent {
}
