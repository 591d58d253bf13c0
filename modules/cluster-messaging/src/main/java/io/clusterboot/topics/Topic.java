package io.clusterboot.topics;

import io.clusterboot.messaging.UndeliveredException;

/**
 * Passes messages to the subscribers on all members, including this member. Once a
 * subscription is {@linkplain TopicSubscription#ready() ready}, it receives the messages
 * of each publishing member once and in order, or it is {@linkplain TopicListener#onGap
 * notified of a gap}. A topic is thread-safe.
 * <p>
 * In a Spring application, the usual way to reach all members is an event with
 * {@code @ClusterWide}.
 * <p>
 * As with {@code @ClusterWide} events, {@link #publish} throws an
 * {@link UndeliveredException} if the conversion to JSON would change a value. A
 * receiver's listeners are notified of a gap if the receiver does not know the class of a
 * message, or cannot read the message with its version of the class. In a native image,
 * add {@code @RegisterReflectionForBinding} for the class.
 *
 * @param <T> the type of the messages
 */
public interface Topic<T> {

	/** Returns the name of the topic. */
	String name();

	/**
	 * Publishes a message, without waiting for its subscribers. If the subscribers are
	 * far behind, however, this method waits for up to a second. The message is sent at
	 * once, even inside a transaction.
	 * <p>
	 * A message, with its type name and trace, must be at least 700 bytes smaller than
	 * {@code clusterboot.messaging.max-payload-size}, and can never exceed 8 MiB. The
	 * same holds for a {@code @ClusterWide} event.
	 * @param message the message; must not be changed during the call
	 * @throws UndeliveredException if the message cannot be encoded, would arrive changed
	 * or is too large, or if this member is leaving its cluster. No subscriber then
	 * receives the message
	 */
	void publish(T message);

	/**
	 * Adds a listener. The listeners of a topic on this member are called one after the
	 * other on a worker thread, with the same object, so a slow listener delays the
	 * others.
	 * <p>
	 * If a listener writes to a browser, as for Server-Sent Events, let the listener only
	 * add the message to a bounded queue for that browser, as the sample's
	 * {@code ChatController} does.
	 * @param listener receives the messages; exceptions that it throws are logged
	 * @return the subscription; close it to receive no more messages
	 */
	TopicSubscription subscribe(TopicListener<? super T> listener);

}
