package io.clusterboot.internal.election;

import io.clusterboot.NodeId;
import io.clusterboot.internal.protocol.Frame;

/** How the election reaches other members. Times are monotonic ms. */
public interface Peers {

	/** Opens a link to a member unless there is one, and keeps it until a time. */
	void dial(NodeId peer, long keepUntil, long now);

	/** Sends a frame if the link to a member is open. Returns whether it is. */
	boolean trySend(NodeId peer, Frame frame);

}
