package io.clusterboot;

/**
 * Published when this member has found another cluster of the same name.
 *
 * @param contact the address of a member of the other cluster
 * @param foreignId the id of the other cluster
 * @param state the state after the change
 */
public record ForeignClusterDetectedEvent(NodeAddress contact, ClusterId foreignId,
		ClusterState state) implements ClusterEvent {
}
