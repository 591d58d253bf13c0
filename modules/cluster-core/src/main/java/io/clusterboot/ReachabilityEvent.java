package io.clusterboot;

/**
 * Published when a member has become unreachable, or reachable again.
 */
public sealed interface ReachabilityEvent extends ClusterEvent permits MemberUnreachableEvent, MemberReachableEvent {

	/**
	 * Returns the member.
	 * @return the member
	 */
	Member member();

}
