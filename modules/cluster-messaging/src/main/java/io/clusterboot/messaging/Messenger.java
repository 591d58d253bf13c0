package io.clusterboot.messaging;

import java.lang.reflect.Type;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

import io.clusterboot.NodeId;
import io.clusterboot.messaging.UndeliveredException.Reason;
import org.jspecify.annotations.Nullable;

/**
 * Sends messages from this node to handlers on members, including this node, and passes
 * received messages to the handlers of this node. Messages arrive at most once, and in
 * order for each pair of sender and handler. Safe for use by many threads.
 * <p>
 * This is the API for a node without Spring. A Spring application usually calls other
 * members through an interface with {@code @ClusterExchange}, or uses
 * {@code ClusterTemplate} and {@code @ClusterListener}.
 */
public interface Messenger extends MessageSender, AutoCloseable {

	/**
	 * Adds a handler.
	 * <p>
	 * If you register a handler or a pool after the node has joined, other members learn
	 * of it a moment later. A broadcast or a {@code gather} in that moment can miss this
	 * member.
	 * @param registration the handler, its name and what it accepts
	 * @return an action that removes the handler
	 * @throws IllegalArgumentException if there is one with the same name, or no codec
	 * for a type that it accepts
	 */
	Runnable handle(HandlerRegistration registration);

	/**
	 * Adds a listener for lost messages.
	 * @param listener notified, on a worker thread, of each message that was lost after
	 * it was accepted for sending
	 */
	void onUndelivered(Consumer<? super MessageUndeliveredEvent> listener);

	/**
	 * Returns how many messages have been lost for a reason.
	 * @param reason the reason
	 * @return the number
	 */
	long undeliveredCount(Reason reason);

	/**
	 * Returns how long messages recently waited for their handlers at this node.
	 * @return the mean, in microseconds
	 */
	double queueDelayMicros();

	/**
	 * Returns the traffic between this node and each other member with which it exchanged
	 * messages. The counters only grow, restart with each incarnation of the member or of
	 * this node, and disappear with the member. Waiting messages are not counted. Never
	 * blocks; the counters of a member are not read at the same instant.
	 * @return one entry for each of those members, sorted by member
	 */
	List<MessageTraffic> traffic();

	/**
	 * Returns the traffic between this node and all others, including former members. It
	 * never decreases.
	 * @return the counters; the peer is this node itself
	 */
	MessageTraffic totalTraffic();

	/**
	 * Asks and waits for the answer.
	 * @param to the member
	 * @param handler the name of the handler there
	 * @param payload the payload; must not be changed afterwards
	 * @param headers the headers of the message
	 * @param reply the type of the answer
	 * @param timeout how long to wait for it
	 * @param <T> the same type
	 * @return the answer, null if it is empty
	 * @throws UndeliveredException if there is none
	 * @throws HandlerFailedException if the handler failed
	 * @throws InterruptedException if the thread was interrupted
	 */
	<T> @Nullable T call(NodeId to, String handler, Object payload, Map<String, String> headers, Type reply,
			Duration timeout) throws InterruptedException;

	/**
	 * Waits until messaging is complete after this node left the cluster. All messages
	 * that it sent are then handled. It has also handled and answered all messages from
	 * itself, and from members that had not yet been notified that it left. Call this
	 * method between leaving and {@link #close}. On a node that has not left, it waits
	 * only for the messages that the node sent to itself.
	 * @param timeout the maximum time to wait
	 * @return whether messaging was complete in time
	 */
	CompletableFuture<Boolean> drain(Duration timeout);

	/** Stops messaging immediately. Waiting messages are lost, and asks fail. */
	@Override
	void close();

}
