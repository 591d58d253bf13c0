package io.clusterboot.internal.entities;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;

import io.clusterboot.entities.EntityCycleException;
import io.clusterboot.internal.entities.protocol.ListedId;
import io.clusterboot.internal.entities.protocol.Reply;
import io.clusterboot.internal.entities.protocol.ScheduledRun;
import io.clusterboot.internal.entities.protocol.Turn;
import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.logging.Notices;
import io.clusterboot.internal.logging.Printable;
import io.clusterboot.internal.messaging.Arguments;
import io.clusterboot.internal.messaging.Handling;
import io.clusterboot.messaging.IncomingMessage;
import io.clusterboot.messaging.MessageNames;
import io.clusterboot.messaging.MessageObserver;
import io.clusterboot.messaging.MessageObserver.Trace;
import io.clusterboot.messaging.UndeliveredException;
import io.clusterboot.messaging.UndeliveredException.Reason;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;

/** Runs the code of the application for a {@link Turn}, and replies to its caller. */
final class TurnRunner {

	/** Leaves room for the longest chain of calls. */
	private static final int MAX_MESSAGE_LENGTH = 8192;

	private static final int LARGE_BYTES = 64 * 1024;

	private static final Ended SOUND = new Ended(null);

	final Notices notices;

	private final @Nullable MessageObserver observer;

	private final AtomicInteger sendingLarge = new AtomicInteger();

	TurnRunner(@Nullable MessageObserver observer, Notices notices) {
		this.notices = notices;
		this.observer = observer;
	}

	/** Runs a turn on the current thread. It throws nothing. */
	Outcome run(Turn turn) {
		EntityInstance instance = (EntityInstance) turn.instance();
		try {
			return switch (turn.kind()) {
				case ACTIVATE -> (turn.call() instanceof ReceivedCall cause) ? activate(turn, instance, cause)
						: runAlone(turn, instance::activate);
				case CALL ->
					(turn.call() instanceof ReceivedCall call) ? call(turn, instance, call) : runOwn(turn, instance);
				case PASSIVATE -> runAlone(turn, instance::passivate);
				case DISCARD -> runAlone(turn, instance::destroy);
			};
		}
		catch (Throwable ex) {
			return discard(turn, ex, Trace.NONE);
		}
		finally {
			CallChain.setFrame(null);
		}
	}

	private static Outcome runOwn(Turn turn, EntityInstance instance) throws Exception {
		if (turn.call() instanceof ListedId) {
			// a wake-up has only had to cause the activation
			return SOUND;
		}
		enterAlone(turn);
		if (turn.call() instanceof ScheduledRun run) {
			instance.run(run);
		}
		else {
			((OwnWork) turn.call()).run(instance);
		}
		return end(turn);
	}

	private static Ended end(Turn turn) {
		if (((EntityInstance) turn.instance()).entity() instanceof TrackedEntity entity && !entity.isSound()) {
			Loggers.ENTITIES.debug("Entity discarded: {}, because of a rollback in {}",
					Printable.of(turn.mailbox().toString()), turn);
			return new Ended(Reply.Failure.ROLLBACK);
		}
		return SOUND;
	}

	private static Outcome runAlone(Turn turn, Runnable work) {
		enterAlone(turn);
		work.run();
		return SOUND;
	}

	private static void enterAlone(Turn turn) {
		CallChain.setFrame(new CallChain.Frame(List.of(), new EntityKey(turn.mailbox().type(), turn.mailbox().id()),
				turn.depth(), false, turn));
	}

	private Outcome activate(Turn turn, EntityInstance instance, ReceivedCall cause) {
		enter(turn, cause, false);
		Handling handling = new Handling();
		try {
			observe(handling, cause, cause.type().name() + ".activate", () -> {
				instance.activate();
				return null;
			});
			return SOUND;
		}
		catch (Throwable ex) {
			return discard(turn, ex, handling.trace());
		}
	}

	private Outcome call(Turn turn, EntityInstance instance, ReceivedCall call) {
		if (call.onlyActivates()) {
			call.onReply().accept(new Reply.Value(null));
			return SOUND;
		}
		@Nullable Object[] arguments;
		try {
			arguments = call.method().decode(call.content().arguments());
		}
		catch (Throwable ex) {
			call.onReply()
				.accept(new Reply.Undelivered(Reason.MALFORMED, shorten(
						turn.mailbox() + " was not called: the arguments of " + call + " are not readable: " + ex),
						false));
			return SOUND;
		}
		enter(turn, call, call.method().isAsynchronous());
		Object result;
		Handling handling = new Handling();
		try {
			result = observe(handling, call, call.content().method(),
					() -> call.method().invoke(instance.entity(), arguments));
		}
		catch (Throwable ex) {
			return reply(turn, call, null, ex, handling.trace());
		}
		if (result instanceof CompletableFuture<?> done && done.isDone() && !done.isCompletedExceptionally()) {
			return reply(turn, call, done.join(), null, handling.trace());
		}
		return (result instanceof CompletionStage<?> stage) ? await(turn, call, stage, handling)
				: reply(turn, call, result, null, handling.trace());
	}

	private Outcome await(Turn turn, ReceivedCall call, CompletionStage<?> stage, Handling handling) {
		// the observer may return another stage, whose cancellation would stop nothing
		CompletionStage<?> work = (handling.returned() instanceof CompletionStage<?> own) ? own : stage;
		CompletableFuture<@Nullable Object> result = new CompletableFuture<>();
		stage.handle(
				(value, failure) -> (failure != null) ? result.completeExceptionally(failure) : result.complete(value));
		return new Pending(result.handle((value, failure) -> reply(turn, call, value,
				(failure instanceof CompletionException && failure.getCause() != null) ? failure.getCause() : failure,
				handling.trace())), () -> {
					result.cancel(false);
					work.toCompletableFuture().cancel(true);
				});
	}

	private static void enter(Turn turn, ReceivedCall call, boolean asynchronous) {
		CallChain.setFrame(new CallChain.Frame(call.content().chain().entities(), call.content().entity(), turn.depth(),
				asynchronous, turn));
	}

	private @Nullable Object observe(Handling handling, ReceivedCall call, String name, Callable<@Nullable Object> work)
			throws Exception {
		Callable<@Nullable Object> observed = () -> (this.observer == null) ? work.call()
				: handling.run(this.observer, new IncomingMessage(call.content().arguments(),
						MessageNames.of(Arguments.class), call.sender(), name, call.headers()),
						(message) -> work.call());
		return (call.target() != null) ? call.method().inContext(call.content(), observed) : observed.call();
	}

	private Ended reply(Turn turn, ReceivedCall call, @Nullable Object result, @Nullable Throwable failure,
			Trace trace) {
		if (failure == null) {
			Reply reply = encode(turn, call, result, trace);
			// what the caller does with its result is no part of the turn
			Ended ended = end(turn);
			send(reply, call);
			return ended;
		}
		boolean refused = ((EntityInstance) turn.instance()).entity() instanceof TrackedEntity entity
				&& entity.wasRefused();
		Ended ended = (refused || call.method().declares(failure)) ? end(turn) : discard(turn, failure, trace);
		call.onReply()
			.accept(turn.isAborted()
					? new Reply.Undelivered(Reason.STOPPED,
							turn.mailbox() + " was interrupted, because its host has lost the shard or stops", true)
					: toReply(failure, call.method()));
		return ended;
	}

	/** A large result may wait for the network. */
	private void send(Reply reply, ReceivedCall call) {
		if (!(reply instanceof Reply.Value value && value.bytes() != null && value.bytes().length > LARGE_BYTES)) {
			call.onReply().accept(reply);
			return;
		}
		this.sendingLarge.incrementAndGet();
		try {
			call.onReply().accept(reply);
		}
		finally {
			this.sendingLarge.decrementAndGet();
		}
	}

	boolean isSendingNothingLarge() {
		return this.sendingLarge.get() == 0;
	}

	private Reply encode(Turn turn, ReceivedCall call, @Nullable Object result, Trace trace) {
		try {
			return new Reply.Value((result != null) ? call.method().encode(result) : null);
		}
		catch (Throwable ex) {
			String detail = shorten(
					turn.mailbox() + " was called, but the result of " + call + " cannot be encoded: " + ex);
			trace.run(() -> this.notices.log(Level.WARN, "entities.result-unsent", call.type().name(), detail
					+ ". The changes of the call stand, so do not repeat it unless it may run twice. Return a type "
					+ "that can be sent, such as a record", ex));
			return new Reply.Undelivered(Reason.ANSWER_LOST, detail, true);
		}
	}

	private Ended discard(Turn turn, Throwable failure, Trace trace) {
		EntityType type = ((EntityInstance) turn.instance()).type;
		boolean alwaysOn = type.listing() != null;
		trace.run(() -> logDiscard(turn, failure, alwaysOn));
		Throwable cause = failure.getCause();
		// no caller sees the failure of a worker, so its text is all that an operator has
		String message = (alwaysOn && cause != null && !messageOf(failure).contains(messageOf(cause)))
				? messageOf(failure) + ", caused by " + cause.getClass().getSimpleName() + ": " + messageOf(cause)
				: messageOf(failure);
		return new Ended(new Reply.Failure(nameOf(failure.getClass()), message,
				(turn.kind() == Turn.Kind.ACTIVATE) ? describeForAll(type, failure) : Map.of()));
	}

	/** Callers of any method may wait for an activation. */
	private static Map<String, String> describeForAll(EntityType type, Throwable failure) {
		return type.methods()
			.values()
			.stream()
			.filter((method) -> method.declares(failure) && method.knownClass(failure) == failure.getClass())
			.map((method) -> method.describe(failure))
			.max(Comparator.comparingInt(Map::size))
			.orElse(Map.of());
	}

	private void logDiscard(Turn turn, Throwable failure, boolean alwaysOn) {
		try {
			// the loss of a shard has a line of its own
			this.notices.log(turn.isAborted() ? Level.DEBUG : Level.WARN, "entities.discarded", turn.mailbox()
				.type() + turn.kind() + (alwaysOn ? failure.getClass().getName() : ""), "Entity discarded: "
						+ turn.mailbox() + ", because " + turn + " has failed with " + failure
						+ (alwaysOn ? ". A listed id starts again after a pause"
								: ". The next call activates a new instance")
						+ ". Unsaved fields are lost. If a method throws an expected exception and leaves the fields "
						+ "intact, declare the exception with throws in the interface",
					(failure instanceof UndeliveredException) ? null : failure);
		}
		catch (RuntimeException ex) {
			// an exception of the application may fail to describe itself
			this.notices.warn("entities.discarded", "Entity discarded: " + turn.mailbox() + ", because of a "
					+ failure.getClass().getName() + " that cannot be printed", ex);
		}
	}

	private static Reply toReply(Throwable failure, EntityMethod method) {
		Class<?> type = (failure instanceof EntityCycleException) ? failure.getClass() : method.knownClass(failure);
		return new Reply.Failure(nameOf(type), messageOf(failure), method.describe(failure));
	}

	/** A cycle has its full name, which no exception of the application can have. */
	private static String nameOf(Class<?> failure) {
		return (failure == EntityCycleException.class) ? failure.getName() : failure.getSimpleName();
	}

	private static String messageOf(Throwable failure) {
		try {
			return shorten(String.valueOf(failure.getMessage()));
		}
		catch (RuntimeException ex) {
			return "its message has failed with " + ex.getClass().getName();
		}
	}

	private static String shorten(String text) {
		return text.substring(0, Math.min(text.length(), MAX_MESSAGE_LENGTH));
	}

	/** The state of a turn when its thread is free again. */
	sealed interface Outcome {

	}

	/**
	 * The turn has ended.
	 *
	 * @param failure why the instance must be discarded; null if it is sound
	 */
	record Ended(@Nullable Reply failure) implements Outcome {
	}

	/** The method has returned a stage, which occupies the entity. */
	record Pending(CompletableFuture<Ended> end, Runnable cancel) implements Outcome {
	}

}
