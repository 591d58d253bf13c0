package io.clusterboot.spring;

import java.lang.reflect.Type;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

import io.clusterboot.messaging.UndeliveredException;
import io.clusterboot.routing.GatheredAnswers;
import io.clusterboot.routing.Router;

import org.springframework.core.ParameterizedTypeReference;

/**
 * Sends messages to all members, or to all members with a role. Obtain a target from
 * {@link ClusterTemplate#allMembers(String)}. A target is immutable and safe for use by
 * many threads: each option returns a new target.
 * <p>
 * The usual way to reach all members is a {@link ClusterWide @ClusterWide} event. Use
 * this class if you need the members' answers, or want to reach only the members with one
 * role.
 * <p>
 * If no member with the role has the handler, all members with the role get the message.
 * Each of them then logs that the message was lost or, for {@code gather}, appears in
 * {@link GatheredAnswers#failures()}. The same holds for a router with the strategy
 * {@code broadcast}.
 */
public final class AllMembersTarget {

	private final Function<String, Router> routers;

	private final MessageOptions options;

	AllMembersTarget(Function<String, Router> routers, MessageOptions options) {
		this.routers = routers;
		this.options = options;
	}

	/**
	 * Set how long to wait for answers, in place of
	 * {@code clusterboot.messaging.ask-timeout}.
	 * @param timeout how long to wait for each member's answer
	 * @return the target with this timeout
	 */
	public AllMembersTarget withTimeout(Duration timeout) {
		return new AllMembersTarget(this.routers, this.options.withTimeout(timeout));
	}

	/**
	 * Add a header to each message.
	 * @param name the name of the header
	 * @param value the value of the header
	 * @return the target with this header
	 */
	public AllMembersTarget withHeader(String name, String value) {
		return new AllMembersTarget(this.routers, this.options.withHeader(name, value));
	}

	/**
	 * Send a message to each of the members.
	 * @param handler the name of the handler on the members
	 * @param payload the payload
	 * @return a future that completes when the messages are on their way, or fails with
	 * {@link UndeliveredException}
	 */
	public CompletableFuture<Void> send(String handler, Object payload) {
		return this.routers.apply(handler).tell(payload, this.options.headers(), null);
	}

	/**
	 * Send a message to each of the members and collect the answers.
	 * @param handler the name of the handler on the members
	 * @param payload the payload
	 * @param answer the type of an answer
	 * @param <T> the type of an answer
	 * @return a future of the answers and failures of all members. The future fails with
	 * {@link UndeliveredException} if there is no member to ask
	 */
	public <T> CompletableFuture<GatheredAnswers<T>> gather(String handler, Object payload, Class<T> answer) {
		return gather(handler, payload, (Type) answer);
	}

	/**
	 * Send a message to each of the members and collect the answers of a generic type.
	 * @param handler the name of the handler on the members
	 * @param payload the payload
	 * @param answer the type of an answer
	 * @param <T> the type of an answer
	 * @return a future of the answers and failures of all members. The future fails with
	 * {@link UndeliveredException} if there is no member to ask
	 */
	public <T> CompletableFuture<GatheredAnswers<T>> gather(String handler, Object payload,
			ParameterizedTypeReference<T> answer) {
		return gather(handler, payload, answer.getType());
	}

	private <T> CompletableFuture<GatheredAnswers<T>> gather(String handler, Object payload, Type answer) {
		return this.routers.apply(handler).gather(this.options.question(payload, null, answer));
	}

}
