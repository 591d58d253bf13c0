package io.clusterboot;

/**
 * Published when this node, as the leader, has declared unreachable members DOWN. The
 * event follows the events of these members, and is not published by other nodes.
 *
 * @param decision the members and the reason
 * @param state the state after the change
 */
public record DowningDecidedEvent(DowningDecision decision, ClusterState state) implements ClusterEvent {
}
