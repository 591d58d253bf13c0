package io.clusterboot.spring;

import java.lang.reflect.Type;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import io.clusterboot.internal.messaging.Answers;
import io.clusterboot.internal.messaging.BlockedCaller;
import io.clusterboot.messaging.HandlerFailedException;
import io.clusterboot.messaging.UndeliveredException;
import io.clusterboot.routing.Router.AskRequest;
import org.jspecify.annotations.Nullable;

import org.springframework.core.ParameterizedTypeReference;

/**
 * Sends messages to one member. Obtain a target from
 * {@link ClusterTemplate#anyMember(String)} or {@link ClusterTemplate#member}. A target
 * is immutable and safe for use by many threads: each option returns a new target.
 */
public final class MemberTarget {

	private final Receiver receiver;

	private final MessageOptions options;

	MemberTarget(Receiver receiver, MessageOptions options) {
		this.receiver = receiver;
		this.options = options;
	}

	/**
	 * Set how long to wait for an answer, in place of
	 * {@code clusterboot.messaging.ask-timeout}.
	 * @param timeout the timeout, which includes all retries
	 * @return the target with this timeout
	 */
	public MemberTarget withTimeout(Duration timeout) {
		return new MemberTarget(this.receiver, this.options.withTimeout(timeout));
	}

	/**
	 * Add a header to each message.
	 * @param name the name of the header
	 * @param value the value of the header
	 * @return the target with this header
	 */
	public MemberTarget withHeader(String name, String value) {
		return new MemberTarget(this.receiver, this.options.withHeader(name, value));
	}

	/**
	 * Declare that an ask may safely be handled twice. If the member is lost before it
	 * answers, the ask is sent to up to two other members. This option has no effect on a
	 * target that is a specific member.
	 * @return the target with idempotent asks
	 */
	public MemberTarget idempotent() {
		return new MemberTarget(this.receiver, this.options.asIdempotent());
	}

	/**
	 * Send a message.
	 * @param handler the name of the handler on the member
	 * @param payload the payload
	 * @return a future that completes when the message is on its way, or fails with
	 * {@link UndeliveredException}
	 */
	public CompletableFuture<Void> send(String handler, Object payload) {
		return this.receiver.send(handler, payload, this.options.headers());
	}

	/**
	 * Send a message and receive the answer.
	 * @param handler the name of the handler on the member
	 * @param payload the payload
	 * @param answer the type of the answer
	 * @param <T> the type of the answer
	 * @return a future of the answer, which is null if the handler returned nothing. The
	 * future fails with {@link UndeliveredException} or {@link HandlerFailedException}
	 */
	public <T> CompletableFuture<@Nullable T> ask(String handler, Object payload, Class<T> answer) {
		return ask(handler, payload, (Type) answer);
	}

	/**
	 * Send a message and receive an answer of a generic type.
	 * @param handler the name of the handler on the member
	 * @param payload the payload
	 * @param answer the type of the answer
	 * @param <T> the type of the answer
	 * @return a future of the answer, which is null if the handler returned nothing. The
	 * future fails with {@link UndeliveredException} or {@link HandlerFailedException}
	 */
	public <T> CompletableFuture<@Nullable T> ask(String handler, Object payload,
			ParameterizedTypeReference<T> answer) {
		return ask(handler, payload, answer.getType());
	}

	private <T> CompletableFuture<@Nullable T> ask(String handler, Object payload, Type answer) {
		return this.receiver.ask(handler, this.options.question(payload, null, answer));
	}

	/**
	 * Send a message and block until the answer arrives. Blocking is cheap on a virtual
	 * thread.
	 * @param handler the name of the handler on the member
	 * @param payload the payload
	 * @param answer the type of the answer
	 * @param <T> the type of the answer
	 * @return the answer; null if the handler returned nothing
	 * @throws UndeliveredException if there is no answer
	 * @throws HandlerFailedException if the handler failed
	 */
	public <T> @Nullable T askAndWait(String handler, Object payload, Class<T> answer) {
		return Answers.await(BlockedCaller.ask(() -> ask(handler, payload, answer)));
	}

	/**
	 * Send a message and block until an answer of a generic type arrives. Blocking is
	 * cheap on a virtual thread.
	 * @param handler the name of the handler on the member
	 * @param payload the payload
	 * @param answer the type of the answer
	 * @param <T> the type of the answer
	 * @return the answer; null if the handler returned nothing
	 * @throws UndeliveredException if there is no answer
	 * @throws HandlerFailedException if the handler failed
	 */
	public <T> @Nullable T askAndWait(String handler, Object payload, ParameterizedTypeReference<T> answer) {
		return Answers.await(BlockedCaller.ask(() -> ask(handler, payload, answer)));
	}

	/** Chooses the member for each message and sends it. */
	interface Receiver {

		CompletableFuture<Void> send(String handler, Object payload, Map<String, String> headers);

		<T> CompletableFuture<@Nullable T> ask(String handler, AskRequest<T> question);

	}

}
