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
 * Sends messages to handlers on any member, including this one, and passes received
 * messages to this member's handlers. Messages arrive at most once, and in order for each
 * pair of sender and handler. A messenger is thread-safe.
 * <p>
 * This is the API for an application without Spring. A Spring application usually calls
 * other members through an interface with {@code @ClusterExchange}, or uses
 * {@code ClusterTemplate} and {@code @ClusterListener}.
 */
public interface Messenger extends MessageSender, AutoCloseable {

	/**
	 * Adds a handler.
	 * <p>
	 * If you register a handler or a pool after this member has joined, other members
	 * learn of it a moment later. A broadcast or a {@code gather} in that moment can miss
	 * this member.
	 * @param registration the handler, its name and what it accepts
	 * @return an action that removes the handler
	 * @throws IllegalArgumentException if a handler with the same name exists, or if
	 * there is no codec for a type that the handler accepts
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
	 * Returns how long messages recently waited for their handlers on this member.
	 * @return the mean, in microseconds
	 */
	double queueDelayMicros();

	/**
	 * Returns the traffic between this member and each other member with which it has
	 * exchanged messages. The counters only grow, but restart with each new incarnation
	 * of either member. A member's entry disappears when that member is removed. Waiting
	 * messages are not counted. This method never blocks, and does not read an entry's
	 * counters at the same instant.
	 * @return one entry for each of those members, sorted by member
	 */
	List<MessageTraffic> traffic();

	/**
	 * Returns the traffic between this member and all other members, including former
	 * members. These counters never decrease.
	 * @return the counters; the peer is this member itself
	 */
	MessageTraffic totalTraffic();

	/**
	 * Sends an ask and waits for the answer.
	 * @param to the receiving member
	 * @param handler the name of the handler on that member
	 * @param payload the payload; must not be changed afterwards
	 * @param headers the headers of the message
	 * @param reply the type of the answer
	 * @param timeout how long to wait for the answer
	 * @param <T> the type of the answer
	 * @return the answer, null if it is empty
	 * @throws UndeliveredException if no answer arrives
	 * @throws HandlerFailedException if the handler failed
	 * @throws InterruptedException if the thread was interrupted
	 */
	<T> @Nullable T call(NodeId to, String handler, Object payload, Map<String, String> headers, Type reply,
			Duration timeout) throws InterruptedException;

	/**
	 * Returns a future that completes when messaging has finished after this member has
	 * left the cluster. All messages that this member has sent are then handled. This
	 * member has then also handled and answered its own messages, and those from members
	 * that did not know yet that it had left. Call this method between leaving and
	 * {@link #close}. If this member has not left, the future waits only for the messages
	 * that this member has sent to itself.
	 * @param timeout the maximum time to wait
	 * @return a future that completes with true if messaging has finished in time, and
	 * otherwise with false
	 */
	CompletableFuture<Boolean> drain(Duration timeout);

	/** Stops messaging immediately. Waiting messages are lost, and asks fail. */
	@Override
	void close();

}
