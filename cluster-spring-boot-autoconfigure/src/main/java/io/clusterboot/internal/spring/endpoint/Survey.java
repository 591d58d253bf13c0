package io.clusterboot.internal.spring.endpoint;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

import io.clusterboot.ClusterState;
import io.clusterboot.Member;
import io.clusterboot.internal.sharing.Question;
import io.clusterboot.internal.spring.endpoint.Lookup.Row;
import io.clusterboot.messaging.Messenger;
import io.clusterboot.messaging.UndeliveredException;
import org.jspecify.annotations.Nullable;

import org.springframework.core.NestedExceptionUtils;

/**
 * Asks members at the same time, and blocks until each has answered or the timeout has
 * ended. A member without an answer appears in the result with the reason.
 *
 * @param mask applies the sanitizing functions to an exception of the application
 */
public record Survey(ClusterState state, @Nullable Messenger messenger, UnaryOperator<String> mask) {

	/** How long the members have to answer. */
	public static final Duration TIMEOUT = Duration.ofSeconds(2);

	/** Returns the findings of the members about a subject. */
	public List<Row> ask(Question question, String subject, Predicate<Member> members) {
		return take(members,
				(member, messenger) -> question.ask(member.id(), subject, messenger, TIMEOUT)
					.thenApply((all) -> all.stream()
						.map((one) -> new Row(member.address().toString(), one.state(),
								one.state().equals(Lookup.FAILING) ? this.mask.apply(one.detail()) : one.detail()))
						.toList()),
				(member, reason) -> List
					.of(new Row(member.address().toString(), Lookup.UNKNOWN, "No answer: " + reason)));
	}

	/**
	 * Returns the answers of the members, in their order.
	 * @param ask sends the request, with {@link #TIMEOUT}
	 * @param unanswered describes a member that has not answered, and gets the reason
	 */
	public <T> List<T> take(Predicate<Member> members, BiFunction<Member, Messenger, CompletableFuture<List<T>>> ask,
			BiFunction<Member, String, List<T>> unanswered) {
		List<CompletableFuture<List<T>>> answers = this.state.members().stream().filter(members).map((member) -> {
			if (this.messenger == null || !member.reachable()) {
				return CompletableFuture.completedFuture(unanswered.apply(member, (this.messenger == null)
						? "this member has no messaging. Ask another one" : "it is unreachable"));
			}
			return ask.apply(member, this.messenger)
				.exceptionally((failure) -> unanswered.apply(member, reason(failure)))
				// a messenger whose executor has stopped no longer reports its timeout
				.completeOnTimeout(unanswered.apply(member, "timed out after " + TIMEOUT.toSeconds() + " s"),
						TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
		}).toList();
		return answers.stream().flatMap((answer) -> answer.join().stream()).toList();
	}

	private static String reason(Throwable failure) {
		Throwable cause = NestedExceptionUtils.getMostSpecificCause(failure);
		return (cause instanceof UndeliveredException lost && lost.reason() == UndeliveredException.Reason.NO_HANDLER)
				? "it is starting or stopping, or does not use this feature" : String.valueOf(cause.getMessage());
	}

}
