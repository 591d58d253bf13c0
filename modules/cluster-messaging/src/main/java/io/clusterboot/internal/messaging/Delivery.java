package io.clusterboot.internal.messaging;

import java.lang.reflect.Type;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

import io.clusterboot.NodeId;
import io.clusterboot.internal.messaging.Handlers.Origin;
import io.clusterboot.internal.transport.Envelope;
import io.clusterboot.messaging.HandlerRegistration;
import io.clusterboot.messaging.IncomingMessage;
import io.clusterboot.messaging.MessageObserver;
import io.clusterboot.messaging.MessageObserver.Trace;
import io.clusterboot.messaging.UndeliveredException.Reason;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;

/**
 * One message for one handler. Decodes it, calls the handler, and passes the answer or
 * the failure to its origin.
 */
record Delivery(Handlers handlers, NodeId sender, Envelope message, HandlerRegistration registration, Executor worker,
		Origin origin, long arrivedAt) implements Runnable {

	@Override
	public void run() {
		this.origin.onTurn(this);
	}

	void handle() {
		Type type = this.registration.types().get(this.message.type());
		if (type == null) {
			this.handlers.reject(this.sender, this.message, this.origin, Reason.UNKNOWN_TYPE,
					"handler '" + this.registration.name() + "' accepts " + this.registration.types().keySet()
							+ " and not '" + this.message.type() + "'");
			return;
		}
		Object payload;
		try {
			payload = this.handlers.codecs.decode(this.message, type);
		}
		catch (Throwable ex) {
			this.handlers.reject(this.sender, this.message, this.origin, Reason.MALFORMED,
					"not a readable '" + this.message.type() + "': " + ex.getMessage());
			return;
		}
		IncomingMessage incoming = new IncomingMessage(payload, this.message.type(), this.sender,
				this.registration.name(), OptionalMessage.headersOf(this.message));
		MessageObserver observer = this.handlers.observer;
		if (observer != null && !InternalHandlers.contains(this.registration.name())) {
			handleObserved(observer, incoming);
			return;
		}
		try {
			Object result = this.registration.handler().handle(incoming);
			onResult(result, result, Trace.NONE);
		}
		catch (Throwable ex) {
			onFailure(ex, Trace.NONE);
		}
	}

	private void handleObserved(MessageObserver observer, IncomingMessage incoming) {
		Handling handling = new Handling();
		try {
			Object result = handling.run(observer, incoming, this.registration.handler());
			onResult(result, handling.returned(), handling.trace());
		}
		catch (Throwable ex) {
			onFailure(ex, handling.trace());
		}
	}

	private void onResult(@Nullable Object result, @Nullable Object returned, Trace trace) {
		if (result instanceof CompletionStage<?> stage) {
			if (returned instanceof AdmittedAnswer admitted) {
				this.origin.onAdmitted(admitted);
			}
			stage.whenComplete((value, failure) -> {
				if (failure != null) {
					onFailure(failure, (returned instanceof AdmittedAnswer admitted) ? admitted.traceOr(trace) : trace);
				}
				else {
					reply(value, trace);
				}
			});
		}
		else {
			reply(result, trace);
		}
	}

	private void reply(@Nullable Object value, Trace trace) {
		if (this.message.kind() == Envelope.Kind.ASK) {
			try {
				this.origin.reply(encode(value));
			}
			catch (Throwable ex) {
				fail(Reason.ANSWER_LOST.name(), ex, trace);
				return;
			}
		}
		this.origin.onDone(this.message);
	}

	private Envelope encode(@Nullable Object value) {
		String type = "";
		byte[] bytes = new byte[0];
		if (value != null) {
			type = Codecs.nameOf(value);
			bytes = this.handlers.codecs.encode(value);
			this.handlers.limits.checkPayload(bytes);
		}
		return new Envelope(Envelope.Kind.REPLY, "", type, this.message.correlation(), Map.of(), bytes);
	}

	private void onFailure(Throwable failure, Trace trace) {
		Throwable cause = (failure instanceof CompletionException && failure.getCause() != null) ? failure.getCause()
				: failure;
		if (cause instanceof NotHandledException refusal) {
			trace.run(() -> this.handlers.reject(this.sender, this.message, this.origin, refusal.reason(),
					String.valueOf(cause.getMessage())));
			return;
		}
		fail(cause.getClass().getSimpleName(), cause, trace);
	}

	/**
	 * Logs a failure with its stack trace, and reports it to the sender of an ask.
	 */
	private void fail(String type, Throwable failure, Trace trace) {
		if (!(failure instanceof CallCancelledException)) {
			trace.run(() -> this.handlers.notices.log(Level.WARN, "messaging.handler-failed", this.message.handler(),
					"Handler '" + this.message.handler() + "' failed on a message of " + this.sender.address() + ": "
							+ failure
							+ ((this.message.kind() == Envelope.Kind.ASK) ? ". Its sender receives the failure"
									: ". The message is not delivered again, and its sender is not notified"),
					failure));
		}
		if (this.message.kind() == Envelope.Kind.ASK) {
			this.origin.reply(Handlers.failure(this.message, type, String.valueOf(failure.getMessage()),
					FailureHeaders.of(failure, this.registration.handler())));
		}
		this.origin.onDone(this.message);
	}

}
