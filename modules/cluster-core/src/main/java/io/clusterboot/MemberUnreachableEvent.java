package io.clusterboot;

/**
 * Published when a member has become unreachable.
 *
 * @param member the member
 * @param unreachability the observers that cannot reach the member, and their evidence
 * @param state the state after the change
 */
public record MemberUnreachableEvent(Member member, Unreachability unreachability,
		ClusterState state) implements ReachabilityEvent {
}
