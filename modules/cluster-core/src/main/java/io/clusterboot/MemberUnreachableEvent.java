package io.clusterboot;

/**
 * Published when a member has become unreachable.
 *
 * @param member the member
 * @param unreachability which members report it, and on which evidence
 * @param state the state after the change
 */
public record MemberUnreachableEvent(Member member, Unreachability unreachability,
		ClusterState state) implements ReachabilityEvent {
}
