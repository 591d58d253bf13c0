package io.clusterboot.internal.topics;

import org.jspecify.annotations.Nullable;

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

	/**
	 * Decodes a message.
	 * @param type the name of its type, as another member sent it
	 * @param payload the received bytes, which may be invalid
	 * @return null if the type is unknown, so that the message is skipped
	 * @throws RuntimeException if the bytes are invalid, which causes a gap
	 */
	@Nullable T decode(String type, byte[] payload);

}
