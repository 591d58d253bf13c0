package io.clusterboot;

/**
 * Published when the group of this node has become the primary one, which has a leader
 * and removes members.
 *
 * @param state the state after the change
 */
public record PrimaryGainedEvent(ClusterState state) implements ClusterEvent {
}
