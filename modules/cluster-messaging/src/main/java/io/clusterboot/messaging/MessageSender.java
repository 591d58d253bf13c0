package io.clusterboot.messaging;

import java.lang.reflect.Type;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

import io.clusterboot.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * Sends messages to handlers on members. This is the part of a {@link Messenger} that
 * routers need. An implementation must be thread-safe.
 * <p>
 * A Spring application usually uses {@code @ClusterExchange} or {@code ClusterTemplate}
 * instead.
 */
public interface MessageSender {

	/**
	 * Sends a message. When this method returns, the message is accepted for sending.
	 * When this method throws an exception, the message was certainly not sent.
	 * @param to the receiving member
	 * @param handler the name of the handler on that member
	 * @param payload the payload; must not be changed afterwards
	 * @param headers the headers of the message
	 * @throws UndeliveredException if the message cannot be sent
	 */
	default void tell(NodeId to, String handler, Object payload, Map<String, String> headers) {
		tell(to, handler, payload, headers, false, null);
	}

	/**
	 * Sends a message, and calls {@code returned} if it later turns out that the message
	 * was certainly not sent. That happens if the member was removed while the message
	 * waited, or if no connection could be established.
	 * @param to the receiving member
	 * @param handler the name of the handler on that member
	 * @param payload the payload; must not be changed afterwards
	 * @param headers the headers of the message
	 * @param replaceable whether another member could handle the message. If true, the
	 * message is returned as soon as a connection is refused or takes too long to open
	 * @param returned called with the reason if the message is returned, on a thread that
	 * may block. The predicate returns true if it has sent the message in another way. If
	 * it returns false, or if this argument is null, the message is lost
	 * @throws UndeliveredException if the message cannot be sent
	 */
	void tell(NodeId to, String handler, Object payload, Map<String, String> headers, boolean replaceable,
			@Nullable Predicate<UndeliveredException> returned);

	/**
	 * Sends an ask and returns the future of its answer.
	 * @param to the receiving member
	 * @param handler the name of the handler on that member
	 * @param payload the payload; must not be changed afterwards
	 * @param headers the headers of the message
	 * @param reply the type of the answer
	 * @param timeout how long to wait for the answer
	 * @param <T> the type of the answer
	 * @return a future that completes with the answer, or with null if the answer is
	 * empty. The future may fail with {@link UndeliveredException} or
	 * {@link HandlerFailedException}
	 */
	default <T> CompletableFuture<@Nullable T> ask(NodeId to, String handler, Object payload,
			Map<String, String> headers, Type reply, Duration timeout) {
		return ask(to, handler, payload, headers, reply, timeout, Failover.NONE);
	}

	/**
	 * Sends an ask and returns the future of its answer.
	 * @param to the receiving member
	 * @param handler the name of the handler on that member
	 * @param payload the payload; must not be changed afterwards
	 * @param headers the headers of the message
	 * @param reply the type of the answer
	 * @param timeout how long to wait for the answer
	 * @param failover when the ask fails early, so that the caller can ask another
	 * member. The reason is then {@link UndeliveredException.Reason#NOT_CONNECTED} or
	 * {@link UndeliveredException.Reason#CONNECTION_LOST}
	 * @param <T> the type of the answer
	 * @return a future that completes with the answer, or with null if the answer is
	 * empty. The future may fail with {@link UndeliveredException} or
	 * {@link HandlerFailedException}
	 */
	<T> CompletableFuture<@Nullable T> ask(NodeId to, String handler, Object payload, Map<String, String> headers,
			Type reply, Duration timeout, Failover failover);

	/**
	 * Returns the size that a message takes up in a queue.
	 * @param payload the payload
	 * @param headers the headers of the message
	 * @return the approximate number of encoded bytes
	 * @throws UndeliveredException if the message cannot be encoded or is too large
	 */
	int weight(Object payload, Map<String, String> headers);

	/**
	 * Returns the trace of the current thread, for a message that another thread sends.
	 * @return what {@link MessageObserver#currentTrace()} returns, if there is an
	 * observer
	 */
	default MessageObserver.Trace currentTrace() {
		return MessageObserver.Trace.NONE;
	}

}
