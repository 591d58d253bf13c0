package io.clusterboot.internal.topics.protocol;

import java.util.Map;

import io.clusterboot.NodeId;

/**
 * Performs what a {@link TopicProtocol} decides. No method may block or call the
 * protocol.
 */
public interface TopicOutput {

	/** Sends a frame, which may be lost. */
	void send(NodeId to, TopicFrame frame);

	/** Queues a delivery behind the earlier ones of the same topic. */
	void deliver(String topic, long subscription, Delivery delivery);

	/** Calls {@link TopicProtocol#onFlush} after {@link TopicProtocol#FLUSH_DELAY_MS}. */
	void requestFlush();

	/** Adds entries to the metadata of this node. */
	void announce(Map<String, String> metadata);

	/** Called once, when this node can leave. */
	void onFinished();

}
