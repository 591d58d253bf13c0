package io.clusterboot;

/**
 * Published when an unreachable member is reachable again.
 *
 * @param member the member
 * @param state the state after the change
 */
public record MemberReachableEvent(Member member, ClusterState state) implements ReachabilityEvent {
}
