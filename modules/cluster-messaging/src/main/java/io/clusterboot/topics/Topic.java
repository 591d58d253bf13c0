package io.clusterboot.topics;

import io.clusterboot.messaging.UndeliveredException;

/**
 * Passes messages to the subscribers on all members, including this node. Once a
 * subscription is {@linkplain TopicSubscription#ready() ready}, it receives the messages
 * of each publishing member once and in order, or it is {@linkplain TopicListener#onGap
 * notified of a gap}. Safe for use by many threads.
 * <p>
 * In a Spring application, the usual way to reach all members is an event with
 * {@code @ClusterWide}.
 * <p>
 * As with {@code @ClusterWide} events, the publisher warns if a value would arrive
 * changed by its conversion to JSON. If the receiver does not know the class of a
 * message, or its version of the class needs data that the message lacks, its listeners
 * are notified of a gap. In a native image, add {@code @RegisterReflectionForBinding} for
 * the class.
 *
 * @param <T> the type of the messages
 */
public interface Topic<T> {

	/** Returns the name of the topic. */
	String name();

	/**
	 * Publishes a message, without waiting for its subscribers. Only if they are far
	 * behind, this method waits for up to a second. The message is sent at once, even
	 * inside a transaction.
	 * <p>
	 * A message, with its type name and trace, must be at least 700 bytes smaller than
	 * {@code clusterboot.messaging.max-payload-size}, and can never exceed 8 MiB. The
	 * same holds for a {@code @ClusterWide} event.
	 * @param message the message; must not be changed during the call
	 * @throws UndeliveredException if the message cannot be encoded or is too large, or
	 * if this node is leaving its cluster. No subscriber then receives it
	 */
	void publish(T message);

	/**
	 * Adds a listener. The listeners of a topic on this node are called one after the
	 * other on a worker thread, with the same object, so a slow one delays the others.
	 * <p>
	 * If a listener writes to a browser, as for Server-Sent Events, let it only add the
	 * message to a bounded queue for that browser, as the {@code ChatController} of the
	 * sample does.
	 * @param listener receives the messages; exceptions that it throws are logged
	 * @return the subscription; close it to receive no more messages
	 */
	TopicSubscription subscribe(TopicListener<? super T> listener);

}
