package io.clusterboot;

/**
 * Published when this node has found another cluster of the same name.
 *
 * @param contact the address of one of its members
 * @param foreignId the id of the other cluster
 * @param state the state after the change
 */
public record ForeignClusterDetectedEvent(NodeAddress contact, ClusterId foreignId,
		ClusterState state) implements ClusterEvent {
}
