package io.clusterboot;

/**
 * Published when this member, as the leader, has declared unreachable members DOWN. The
 * event follows the {@link MemberDownEvent} of each of these members. Only the leader
 * publishes it.
 *
 * @param decision the members and the reason
 * @param state the state after the change
 */
public record DowningDecidedEvent(DowningDecision decision, ClusterState state) implements ClusterEvent {
}
