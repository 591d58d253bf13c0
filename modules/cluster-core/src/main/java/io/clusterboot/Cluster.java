package io.clusterboot;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * Provides access to the cluster that this member belongs to. All methods are thread-safe
 * and never block.
 * <p>
 * The future that a command returns completes after the listeners have received the
 * command's events. The future does not wait for listeners that lag by half a second, or
 * if a listener has issued the command. Stages that you add to the future may block. They
 * may run at the same time as listeners and as the stages of other commands.
 * <p>
 * If a Spring application declares its own bean of this type, that bean must open its
 * port and join the cluster. Cluster Boot still publishes the bean's events, and makes
 * the bean leave the cluster at shutdown.
 */
public interface Cluster {

	/** Returns the last published state, an immutable snapshot. */
	ClusterState state();

	/**
	 * Returns the id of this member. A node that rejoins after its removal has a new id.
	 * @return address and incarnation
	 */
	default NodeId self() {
		return state().self();
	}

	/**
	 * Returns whether this member is the leader in the last published state. After a
	 * pause of the process or a suspension of the machine, this method returns false
	 * until the voters have confirmed this member as the leader again.
	 * <p>
	 * Do not guard work that must run only once with this method, because nothing stops
	 * that work when the leader changes. Use {@code @OnOneMember} or a lock.
	 */
	default boolean isLeader() {
		ClusterState state = state();
		return state.self().equals(state.leader());
	}

	/**
	 * Returns whether this member is the leader of a role in the last published state.
	 * The role leader is the reachable UP member with the role that has the lowest
	 * address, even if that member is on standby. If no such member is UP, a LEAVING
	 * member is chosen, or else a WEAKLY_UP, a JOINING or an EXITING member, in that
	 * order. While this member knows no leader of the cluster, it leads no role.
	 * <p>
	 * Addresses are compared by their hosts as text, and then by their ports, so
	 * {@code 10.0.0.10:7946} is lower than {@code 10.0.0.9:7946}.
	 * <p>
	 * Unlike {@link ClusterState#roleLeaders()}, this method is not misled by a pause of
	 * the process. It returns true only if another member has confirmed the state of this
	 * member within two heartbeat intervals plus 0.5 s (2.5 s by default), or if this
	 * member reaches no other member.
	 * <p>
	 * A role leader is not elected, so two members can each believe that they lead the
	 * same role. For work that must not be done twice, use {@code @OnOneMember} with a
	 * role.
	 */
	default boolean isLeader(String role) {
		ClusterState state = state();
		return state.self().equals(state.roleLeaders().get(role));
	}

	/**
	 * Returns whether this member belongs to the primary group: the one group of a
	 * cluster that has leaders and removes members. The members of any other group
	 * continue to run, but have no leader.
	 * @return true if the last published state is that of a primary group
	 */
	default boolean isPrimary() {
		return state().isPrimary();
	}

	/**
	 * Declares that the missing members for which this group waits have ended, so that
	 * the group gets a leader that grants singletons and locks. The command applies
	 * <ul>
	 * <li>in a group without a majority: all missing votes expire,</li>
	 * <li>in a primary group in which {@linkplain ClusterState#keysWait() jobs, locks and
	 * entities wait},</li>
	 * <li>without seed nodes, if the witness is unavailable, or if the leader and all its
	 * deputies have crashed.</li>
	 * </ul>
	 * Use this command only if the missing members have certainly ended. A refused
	 * connection does not prove that. If those members still run, jobs and locks have two
	 * owners.
	 * @return a future that completes when this member has recorded the command, or fails
	 * with a {@link NotMemberException} if this node is not a member
	 */
	CompletableFuture<Void> takeOver();

	/**
	 * Leaves the cluster. This member becomes LEAVING, then EXITING, and then REMOVED.
	 * @return a future that completes when this member has been removed, or has stopped
	 * for another reason
	 */
	CompletableFuture<Void> leave();

	/**
	 * Asks a member to leave.
	 * @param address the member's address
	 * @return a future that completes when this member has recorded the command, or fails
	 * with a {@link NoSuchMemberException} if there is no such member
	 */
	CompletableFuture<Void> leave(NodeAddress address);

	/**
	 * Declares a member DOWN. The member is then removed, and can only rejoin with a new
	 * incarnation. It loses its singletons, locks and entities, and their work is
	 * interrupted.
	 * @param address the member's address
	 * @return a future that completes when this member has recorded the command, or fails
	 * with a {@link NoSuchMemberException} if there is no such member, or with a
	 * {@link NotPrimaryException} if this member is not in the primary group
	 */
	CompletableFuture<Void> down(NodeAddress address);

	/**
	 * Puts entries into this member's metadata, which all members will see. The entries
	 * belong to the process: you can put them before this node has joined, and they
	 * remain if this member is removed and joins again.
	 * @param entries the entries to put; up to 3 KiB together with your other entries
	 * (metadata keys and values as UTF-8)
	 * @return a future that completes when this member has recorded the change, or fails
	 * with an {@link InvalidSettingException} if the metadata would be too large
	 */
	CompletableFuture<Void> putMetadata(Map<String, String> entries);

	/**
	 * Publishes this member's load to all members.
	 * @param load the load
	 * @return a future that completes when this member has recorded the load
	 */
	CompletableFuture<Void> reportLoad(MemberLoad load);

	/**
	 * Subscribes to events. The listener receives the current state as events, and then
	 * each change, in order and always on the same thread. The listener may block, take a
	 * lock, call a member or wait for a command. Doing so delays later events for all
	 * listeners, but never the cluster.
	 * <p>
	 * In a Spring application, use an {@code @EventListener} method for a
	 * {@link ClusterEvent} instead.
	 * @param listener receives the events; exceptions that it throws are logged
	 * @return the subscription; close it to receive no more events
	 */
	Subscription subscribe(Consumer<? super ClusterEvent> listener);

	/**
	 * Returns the last decisions and changes, including those before this member joined.
	 * @return up to 1000 entries, the oldest first
	 */
	default List<HistoryEntry> history() {
		return List.of();
	}

	/** An active subscription. */
	@FunctionalInterface
	interface Subscription extends AutoCloseable {

		/** Ends the subscription; an event that is being delivered may still arrive. */
		@Override
		void close();

	}

}
