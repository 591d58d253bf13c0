package io.clusterboot.internal.transport;

import io.clusterboot.NodeId;

/**
 * Receives measurements of a node. The methods are called on event-loop threads, and must
 * not block.
 */
public interface NodeMonitor {

	/**
	 * This node has rejected another one.
	 * @param node its address, or only its host
	 * @param reason one of a few constant words
	 * @param message the reason as text
	 */
	default void onRejected(String node, String reason, String message) {
	}

	/** A member has answered the start of a conversation that this node dialled. */
	default void onDialAnswered(NodeId member) {
	}

	/**
	 * This node could not open a conversation.
	 * @param member the member that it dialled
	 * @param cause the cause as text
	 */
	default void onDialFailed(NodeId member, String cause) {
	}

	/** A frame of the membership protocol was sent. */
	default void onFrameSent(int bytes) {
	}

	/** A frame of the membership protocol has arrived. */
	default void onFrameReceived(int bytes) {
	}

	/** A member has answered a probe. */
	default void onProbeAck(long roundTripNanos) {
	}

	/** An event-loop thread has run a task this much later than it was due. */
	default void onEventLoopLag(long nanos) {
	}

	/** The members agree again after this time. */
	default void onAgreement(long nanos) {
	}

}
