package io.clusterboot;

/**
 * Published when the load of a member has changed.
 *
 * @param member the member with its new load
 * @param state the state after the change
 */
public record LoadChangedEvent(Member member, ClusterState state) implements ClusterEvent {
}
