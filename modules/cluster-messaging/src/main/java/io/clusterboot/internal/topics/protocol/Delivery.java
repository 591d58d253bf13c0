package io.clusterboot.internal.topics.protocol;

import java.nio.ByteBuffer;

import io.clusterboot.NodeId;

/**
 * What a subscription passes to its listeners.
 */
public sealed interface Delivery {

	/**
	 * Messages of one publisher. Pass them to {@link TopicProtocol#onHandled} afterwards.
	 *
	 * @param publisher the member
	 * @param process its process
	 * @param messages whole messages
	 * @param end the position after them
	 */
	record Messages(NodeId publisher, long process, ByteBuffer messages, long end) implements Delivery {
	}

	/**
	 * Messages may have been lost.
	 *
	 * @param publisher the member that may have published them
	 * @param cause why
	 */
	record Gap(NodeId publisher, Cause cause) implements Delivery {
	}

	/** From now on, no message is lost without a {@link Gap}. */
	record Ready() implements Delivery {
	}

	/**
	 * The earlier deliveries cover all that members published before a time.
	 *
	 * @param asOf the time of this process
	 */
	record Current(long asOf) implements Delivery {
	}

	/** The cause of a gap. */
	enum Cause {

		/** The publisher no longer has messages that the subscriber lacks. */
		DISCARDED,

		/** The publisher is no longer a member, and its end mark has not arrived. */
		REMOVED,

		/**
		 * The publisher or this node is a member again. Meanwhile, the other side may
		 * have had members that no longer exist.
		 */
		RETURNED

	}

}
