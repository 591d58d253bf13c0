package io.clusterboot.simulator.cluster;

import java.util.Set;

import io.clusterboot.ClusterState;
import io.clusterboot.NodeId;
import io.clusterboot.internal.agreement.LeaderActions;
import io.clusterboot.internal.node.ProtocolState;
import io.clusterboot.internal.protocol.Output;
import io.clusterboot.internal.state.Tables;
import org.jspecify.annotations.Nullable;

/**
 * Is notified of everything that happens in a simulated cluster, in the order of virtual
 * time.
 */
public interface SimulationListener {

	/**
	 * Returns whether this listener needs snapshots, which are expensive in a large
	 * cluster.
	 * @return false if {@link #onStatePublished} need not be called
	 */
	default boolean wantsSnapshots() {
		return true;
	}

	/**
	 * Returns whether this listener is notified of each message.
	 * @return true if {@link #onMessageSent} must be called
	 */
	default boolean wantsMessages() {
		return false;
	}

	/**
	 * A node sends a message or closes a link.
	 * @param from the sender
	 * @param to the receiver
	 * @param output an {@link Output.Send}, {@link Output.Close}, {@link Output.Call} or
	 * {@link Output.Reply}
	 */
	default void onMessageSent(SimulatedNode from, SimulatedNode to, Output.Network output) {
	}

	/**
	 * A process started.
	 * @param node the node
	 */
	default void onStarted(SimulatedNode node) {
	}

	/**
	 * A process or its membership ended.
	 * @param node the node
	 * @param end the reason, or null for a crash
	 */
	default void onEnded(SimulatedNode node, Output.@Nullable Terminated end) {
	}

	/**
	 * A paused process was resumed.
	 * @param node the node
	 */
	default void onResumed(SimulatedNode node) {
	}

	/**
	 * A node published a snapshot.
	 * @param node the node
	 * @param before the previous snapshot, or null for the first one of a process
	 * @param after the new snapshot
	 */
	default void onStatePublished(SimulatedNode node, @Nullable ClusterState before, ClusterState after) {
	}

	/**
	 * A node wrote a log message.
	 * @param node the node
	 * @param notice the message
	 */
	default void onNotice(SimulatedNode node, Output.Notice notice) {
	}

	/**
	 * The tables of a member changed.
	 * @param node the node
	 * @param before the previous tables
	 * @param after the new tables
	 * @param own whether the node made the change itself
	 */
	default void onTablesChanged(SimulatedNode node, Tables before, Tables after, boolean own) {
	}

	/**
	 * A member acts as the leader.
	 * @param node the node
	 * @param protocolState the state on which it acts
	 * @param actions the changes that it is about to make
	 */
	default void onLeaderActions(SimulatedNode node, ProtocolState protocolState, LeaderActions actions) {
	}

	/**
	 * A member is about to down other members.
	 * @param node the node
	 * @param down the members to down
	 */
	default void onDowning(SimulatedNode node, Set<NodeId> down) {
	}

	/**
	 * A node has processed its input.
	 * @param node the node
	 */
	default void onSettled(SimulatedNode node) {
	}

	/**
	 * The cluster was disturbed from outside.
	 * @param what a description of the disturbance
	 */
	default void onDisturbance(String what) {
	}

	/** An operator has declared an incarnation of a node DOWN. */
	default void onDownCommand(SimulatedNode node, long incarnation) {
	}

	/** An operator has told a node to take over. */
	default void onTakeOverCommand(SimulatedNode node) {
	}

}
