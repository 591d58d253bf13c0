package io.clusterboot;

/**
 * A change of the cluster, as this member sees it. Events arrive in order, on a single
 * thread of the cluster. A slow listener delays other listeners, but never the cluster.
 * If several things change at once, the order is: member events, reachability, primary
 * group, leader, role leaders, metadata, loads.
 * <p>
 * A listener may block, take a lock, call a member, wait for a command such as
 * {@link Cluster#putMetadata}, or close the application. These rules apply:
 * <ul>
 * <li>If a listener is busy for {@code clusterboot.watchdog.warn-after}, a warning in the
 * log names the listener's class and method, and the health details list the problem. The
 * listener is not interrupted, and liveness does not fail.</li>
 * <li>If more than 1,000 changes wait for a listener, further changes of loads and
 * metadata are merged, so listeners skip values in between. All other events are kept in
 * memory.</li>
 * <li>At a shutdown, jobs and entities move without waiting for a busy listener. The
 * member then waits up to {@code clusterboot.leave-timeout} for the listener, and leaves.
 * Meanwhile the listener can send messages and events, but cannot take a new lock or call
 * an entity. Before beans are destroyed, listeners have the rest of that timeout and
 * another 2 s to handle later events.</li>
 * <li>If a listener closes the application, the member leaves as usual, but Spring
 * listeners get no further events. If you need these events, close the application from
 * another thread.</li>
 * </ul>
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
