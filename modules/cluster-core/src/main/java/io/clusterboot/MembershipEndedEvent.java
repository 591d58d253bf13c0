package io.clusterboot;

/**
 * Published when this node is no longer a member. Events for the removal of all members
 * and for the missing leader follow. The other members are not affected.
 *
 * @param state the state after the change
 */
public record MembershipEndedEvent(ClusterState state) implements ClusterEvent {
}
