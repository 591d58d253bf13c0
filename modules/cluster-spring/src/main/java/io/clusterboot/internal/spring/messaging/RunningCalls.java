package io.clusterboot.internal.spring.messaging;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

import io.clusterboot.NodeId;
import io.clusterboot.internal.messaging.CallCancelledException;
import io.clusterboot.messaging.IncomingMessage;
import reactor.core.publisher.Mono;

/**
 * The calls of a {@code suspend} function that run on this member. A call is cancelled
 * when the {@link CancellableCalls} of its client say so, or else soon after its timeout.
 */
final class RunningCalls {

	/** The header with the number that the client gave the call. */
	static final String NUMBER_HEADER = "call";

	/** The header with the time for which the client waits. */
	static final String TIMEOUT_MILLIS_HEADER = "timeout-millis";

	/** Lets the client notice the timeout first, so that it reports it as such. */
	private static final Duration GRACE = Duration.ofSeconds(5);

	private final Map<Key, CompletableFuture<Boolean>> cancellations = new ConcurrentHashMap<>();

	/**
	 * Runs a call.
	 * @return its answer, which fails after a cancellation
	 */
	CompletableFuture<?> run(Mono<?> call, IncomingMessage message) {
		String number = message.headers().get(NUMBER_HEADER);
		String timeout = message.headers().get(TIMEOUT_MILLIS_HEADER);
		if (number == null || timeout == null) {
			// the client declares the function without suspend
			return call.toFuture();
		}
		Mono<?> limited = call.timeout(GRACE.plusMillis(Long.parseLong(timeout)));
		Key key = new Key(message.sender(), number);
		CompletableFuture<Boolean> cancellation = new CompletableFuture<>();
		this.cancellations.put(key, cancellation);
		// The end of the call must not cancel the future, which would then count as done.
		return limited.takeUntilOther(Mono.fromFuture(cancellation, true))
			.switchIfEmpty(
					Mono.defer(() -> cancellation.isDone() ? Mono.error(new CallCancelledException()) : Mono.empty()))
			.doFinally((signal) -> this.cancellations.remove(key, cancellation))
			.toFuture();
	}

	/** Cancels the call whose number is the payload of a message, if it still runs. */
	void cancel(IncomingMessage message) {
		CompletableFuture<Boolean> cancellation = this.cancellations
			.get(new Key(message.sender(), (String) message.payload()));
		if (cancellation != null) {
			cancellation.complete(true);
		}
	}

	private record Key(NodeId client, String number) {
	}

}
