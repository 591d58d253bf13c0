package io.clusterboot.spring;

import java.lang.reflect.Type;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

import io.clusterboot.internal.messaging.Answers;
import io.clusterboot.internal.messaging.BlockedCaller;
import io.clusterboot.messaging.HandlerFailedException;
import io.clusterboot.messaging.UndeliveredException;
import io.clusterboot.routing.Router;
import io.clusterboot.routing.RoutingStrategy;
import org.jspecify.annotations.Nullable;

import org.springframework.core.ParameterizedTypeReference;

/**
 * Sends messages to the members that a {@link ClusterRouter} chooses. A target is
 * immutable and safe for use by many threads: each option returns a new target.
 * <p>
 * While a router has no member to send to, it holds up to 10,000 messages or 8 MiB.
 * Further messages fail with {@code QUEUE_FULL}. Those messages were not handled, so you
 * can send them again later. While a message waits for a member, a later message that
 * does not go through this router can overtake it. To prevent that, wait for the first
 * message's future.
 */
public class RouterTarget {

	final Router router;

	private final MessageOptions options;

	private final @Nullable Object key;

	RouterTarget(Router router, MessageOptions options, @Nullable Object key) {
		this.router = router;
		this.options = options;
		this.key = key;
	}

	/**
	 * Set the routing key. {@link RoutingStrategy#CONSISTENT_HASH} requires a routing
	 * key, and sends all messages with the same routing key to the same member.
	 * @param key a string, a number, a UUID, an enum, bytes, or an object whose
	 * {@code toString()} is the same on all members
	 * @return the target with this routing key
	 */
	public RouterTarget withKey(Object key) {
		return new RouterTarget(this.router, this.options, key);
	}

	/**
	 * Set how long to wait for an answer, in place of
	 * {@code clusterboot.messaging.ask-timeout}.
	 * @param timeout the timeout, which includes all retries
	 * @return the target with this timeout
	 */
	public RouterTarget withTimeout(Duration timeout) {
		return new RouterTarget(this.router, this.options.withTimeout(timeout), this.key);
	}

	/**
	 * Add a header to each message.
	 * @param name the name of the header
	 * @param value the value of the header
	 * @return the target with this header
	 */
	public RouterTarget withHeader(String name, String value) {
		return new RouterTarget(this.router, this.options.withHeader(name, value), this.key);
	}

	/**
	 * Send a message.
	 * @param payload the payload
	 * @return a future that completes when the message is on its way, or fails with
	 * {@link UndeliveredException}
	 * @throws IllegalArgumentException if the strategy requires a routing key and none is
	 * set
	 */
	public CompletableFuture<Void> send(Object payload) {
		return this.router.tell(payload, this.options.headers(), this.key);
	}

	/**
	 * Send a message and receive the answer.
	 * @param payload the payload
	 * @param answer the type of the answer
	 * @param <T> the type of the answer
	 * @return a future of the answer, which is null if the handler returned nothing. The
	 * future fails with {@link UndeliveredException} or {@link HandlerFailedException}
	 * @throws IllegalArgumentException if the strategy requires a routing key and none is
	 * set
	 */
	public <T> CompletableFuture<@Nullable T> ask(Object payload, Class<T> answer) {
		return ask(payload, (Type) answer);
	}

	/**
	 * Send a message and receive an answer of a generic type.
	 * @param payload the payload
	 * @param answer the type of the answer
	 * @param <T> the type of the answer
	 * @return a future of the answer, which is null if the handler returned nothing. The
	 * future fails with {@link UndeliveredException} or {@link HandlerFailedException}
	 * @throws IllegalArgumentException if the strategy requires a routing key and none is
	 * set
	 */
	public <T> CompletableFuture<@Nullable T> ask(Object payload, ParameterizedTypeReference<T> answer) {
		return ask(payload, answer.getType());
	}

	private <T> CompletableFuture<@Nullable T> ask(Object payload, Type answer) {
		return this.router.ask(this.options.question(payload, this.key, answer));
	}

	/**
	 * Send a message and block until the answer arrives. Blocking is cheap on a virtual
	 * thread.
	 * @param payload the payload
	 * @param answer the type of the answer
	 * @param <T> the type of the answer
	 * @return the answer; null if the handler returned nothing
	 * @throws UndeliveredException if there is no answer
	 * @throws HandlerFailedException if the handler failed
	 * @throws IllegalArgumentException if the strategy requires a routing key and none is
	 * set
	 */
	public <T> @Nullable T askAndWait(Object payload, Class<T> answer) {
		return Answers.await(BlockedCaller.ask(() -> ask(payload, answer)));
	}

	/**
	 * Send a message and block until an answer of a generic type arrives. Blocking is
	 * cheap on a virtual thread.
	 * @param payload the payload
	 * @param answer the type of the answer
	 * @param <T> the type of the answer
	 * @return the answer; null if the handler returned nothing
	 * @throws UndeliveredException if there is no answer
	 * @throws HandlerFailedException if the handler failed
	 * @throws IllegalArgumentException if the strategy requires a routing key and none is
	 * set
	 */
	public <T> @Nullable T askAndWait(Object payload, ParameterizedTypeReference<T> answer) {
		return Answers.await(BlockedCaller.ask(() -> ask(payload, answer)));
	}

}
