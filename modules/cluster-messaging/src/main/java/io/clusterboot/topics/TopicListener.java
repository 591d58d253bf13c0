package io.clusterboot.topics;

/**
 * Receives the messages of a {@link Topic}.
 *
 * @param <T> the type of the messages
 */
@FunctionalInterface
public interface TopicListener<T> {

	/**
	 * Handles a message.
	 * @param message the message
	 */
	void onMessage(T message);

	/**
	 * Called if messages may have been lost, before later messages of the same publisher.
	 * If you derive state from the messages, reload that state from its source. By
	 * default, the gap is only logged.
	 * @param gap the topic and the publisher
	 */
	default void onGap(TopicGapEvent gap) {
	}

}
