package io.clusterboot.internal.topics;

import java.util.Map;

import org.jspecify.annotations.Nullable;

import io.clusterboot.NodeId;

/**
 * Encodes and decodes the messages of a topic. Safe for use by many threads.
 *
 * @param <T> the type of the messages
 */
public interface TopicFormat<T> {

	/** Returns the name of the type of a message on the wire. */
	String typeOf(T message);

	/** Returns the bytes of a message. */
	byte[] encode(T message);

	/** Returns the headers that travel with a message, in addition to its trace. */
	default Map<String, String> headersOf(T message) {
		return Map.of();
	}

	/**
	 * Decodes a message.
	 * @param type the name of its type, as another member sent it
	 * @param payload the received bytes, which may be invalid
	 * @return null if the type is unknown, so that the message is skipped
	 * @throws RuntimeException if the bytes are invalid, which causes a gap
	 */
	@Nullable T decode(String type, byte[] payload);

	/** Returns whether a skipped message may be meant for the listeners, so is a gap. */
	default boolean isLoss(String type, NodeId publisher, Map<String, String> headers) {
		return false;
	}

}
