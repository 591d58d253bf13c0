package io.clusterboot;

/**
 * Published when this member's group has become the primary group, which has a leader and
 * removes members.
 *
 * @param state the state after the change
 */
public record PrimaryGainedEvent(ClusterState state) implements ClusterEvent {
}
