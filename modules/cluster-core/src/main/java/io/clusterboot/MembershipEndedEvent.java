package io.clusterboot;

/**
 * Published when this node is no longer a member. A {@link MemberRemovedEvent} for each
 * member follows, and so does a {@link LeaderChangedEvent} without a leader, if there was
 * one. The other members are not affected.
 *
 * @param state the state after the change
 */
public record MembershipEndedEvent(ClusterState state) implements ClusterEvent {
}
