package io.clusterboot;

/**
 * A change of the cluster, as seen by this node. Events arrive in order, on a single
 * thread of the cluster. A slow listener delays other listeners, but never the cluster.
 * If several things change at once, the order is: member events, reachability, primary
 * group, leader, role leaders, metadata, loads.
 */
public sealed interface ClusterEvent permits MemberEvent, ReachabilityEvent, LeaderChangedEvent, RoleLeaderChangedEvent,
		PrimaryGainedEvent, PrimaryLostEvent, MembershipEndedEvent, ForeignClusterDetectedEvent, DowningDecidedEvent,
		MetadataChangedEvent, LoadChangedEvent {

	/**
	 * Returns the state after the change. {@link Cluster#state()} already returns this
	 * state, or a later one, when the event arrives.
	 * @return an immutable snapshot
	 */
	ClusterState state();

}
