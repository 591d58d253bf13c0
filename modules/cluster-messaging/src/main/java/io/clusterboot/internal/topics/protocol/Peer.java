package io.clusterboot.internal.topics.protocol;

import java.util.function.BiConsumer;

import io.clusterboot.NodeId;
import io.clusterboot.internal.Validity;

/**
 * A process that uses topics, while it is a member. A process keeps its logs and its
 * subscriptions when it rejoins with another incarnation.
 */
final class Peer {

	final long process;

	private final BiConsumer<NodeId, TopicFrame> sender;

	NodeId id;

	boolean reachable = true;

	/** Whether its metadata says that it ends without ever having published. */
	boolean endsEmpty;

	/** Whether it waits for this process to confirm its end marks. */
	boolean finishing;

	/** When it was removed after it had asked to leave. */
	long leftAt = Validity.NEVER;

	/** Whether it has confirmed the end marks of this process. */
	boolean finished;

	Peer(long process, NodeId id, BiConsumer<NodeId, TopicFrame> sender) {
		this.process = process;
		this.id = id;
		this.sender = sender;
	}

	boolean hasLeft() {
		return this.leftAt != Validity.NEVER;
	}

	void send(TopicFrame frame) {
		if (!hasLeft()) {
			this.sender.accept(this.id, frame);
		}
	}

}
