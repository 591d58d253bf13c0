package io.clusterboot.internal.messaging;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;

import io.clusterboot.Cluster;
import io.clusterboot.NodeId;
import io.clusterboot.internal.feature.NodeServices;
import io.clusterboot.internal.logging.Notices;
import io.clusterboot.internal.logging.Printable;
import io.clusterboot.internal.offers.Offer;
import io.clusterboot.internal.offers.Offers;
import io.clusterboot.internal.transport.Envelope;
import io.clusterboot.messaging.HandlerRegistration;
import io.clusterboot.messaging.MessageObserver;
import io.clusterboot.messaging.Messenger;
import io.clusterboot.messaging.UndeliveredException.Reason;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;

/**
 * The message handlers of this node, by name. A message is decoded, handled and answered
 * on a worker thread, in the order and with the concurrency of its handler. A failure has
 * no effect on other messages.
 */
final class Handlers {

	/** The maximum length of a failure message in a reply. */
	private static final int MAX_DETAIL_LENGTH = 1024;

	/** Weight of a new sample in the mean queue delay. */
	private static final double DELAY_SAMPLE_WEIGHT = 0.1;

	/** If there is no sample for this time, no messages are waiting. */
	private static final long DELAY_MEMORY_NS = 5_000_000_000L;

	final Notices notices;

	private final Offers offers;

	private final Map<String, Registered> byName = new ConcurrentHashMap<>();

	final Codecs codecs;

	final MessageLimits limits;

	private final DeadLetters deadLetters;

	private final Executor executor;

	final @Nullable MessageObserver observer;

	/** Moving mean. Losing one of two simultaneous samples does no harm. */
	private volatile double queueDelayNs;

	private volatile long queueDelaySampledAt = System.nanoTime();

	Handlers(Cluster cluster, Codecs codecs, MessageLimits limits, DeadLetters deadLetters, Executor executor,
			@Nullable MessageObserver observer) {
		this.notices = NodeServices.of(cluster).notices();
		this.offers = NodeServices.of(cluster).offers();
		this.codecs = codecs;
		this.limits = limits;
		this.deadLetters = deadLetters;
		this.executor = executor;
		this.observer = observer;
	}

	/** See {@link Messenger#handle}. */
	Runnable add(HandlerRegistration registration) {
		registration.types().values().forEach(this.codecs::of);
		Executor worker = registration.onEventLoop() ? Runnable::run
				: new BoundedExecutor(this.executor, registration.concurrency());
		Registered added = new Registered(registration, worker);
		if (this.byName.putIfAbsent(registration.name(), added) != null) {
			throw new IllegalArgumentException("There is a handler named '" + registration.name() + "' already");
		}
		Runnable removal = () -> this.byName.remove(registration.name(), added);
		if (InternalHandlers.contains(registration.name())) {
			return removal;
		}
		Runnable withdrawal = this.offers.add(new Offer(Offer.Kind.HANDLER, registration.name(), ""));
		return () -> {
			withdrawal.run();
			removal.run();
		};
	}

	boolean hasAnyOfApplication() {
		return !this.byName.keySet().stream().allMatch(InternalHandlers::contains);
	}

	/** How long messages recently waited for a worker thread. */
	double queueDelayMicros() {
		return (System.nanoTime() - this.queueDelaySampledAt < DELAY_MEMORY_NS) ? this.queueDelayNs / 1000 : 0;
	}

	void sampleQueueDelay(long arrivedAt) {
		long now = System.nanoTime();
		double mean = this.queueDelayNs;
		this.queueDelayNs = mean + DELAY_SAMPLE_WEIGHT * (now - arrivedAt - mean);
		this.queueDelaySampledAt = now;
	}

	/**
	 * Passes a message to its handler.
	 * @param arrivedAt monotonic ns
	 */
	void deliver(NodeId sender, Envelope message, Origin origin, long arrivedAt) {
		if (message.kind() != Envelope.Kind.TELL && message.kind() != Envelope.Kind.ASK) {
			reject(sender, message, origin, Reason.MALFORMED, "an unexpected answer");
			return;
		}
		Registered found = this.byName.get(message.handler());
		if (found == null) {
			reject(sender, message, origin, Reason.NO_HANDLER, "there is no handler named '" + message.handler() + "'");
			return;
		}
		found.worker.execute(new Delivery(this, sender, message, found.registration, found.worker, origin, arrivedAt));
	}

	void reject(NodeId sender, Envelope message, Origin origin, Reason reason, String detail) {
		if (message.kind() == Envelope.Kind.ASK) {
			if ((reason == Reason.UNKNOWN_TYPE || reason == Reason.MALFORMED)
					&& !InternalHandlers.contains(message.handler())) {
				// its sender does not notice if another member answers
				this.notices
					.log(Level.WARN, "messaging.ask-unread", message.handler(), "An ask cannot be read: handler '"
							+ message.handler() + "', it came from " + sender.address() + ". " + reason + ": "
							+ Printable.clause(shorten(detail)) + ". A router asks another member if there is one. "
							+ "If the class of the payload differs between the two members, complete the update or roll it back",
							null);
			}
			origin.reply(failure(message, reason.name(), detail));
		}
		else if (reason != Reason.NO_HANDLER || !OptionalMessage.isMarked(message.headers())) {
			this.deadLetters.onNotHandled(sender, message, reason, shorten(detail));
		}
		origin.onDone(message);
	}

	/** Returns the failure that answers an ask, or replaces its reply. */
	static Envelope failure(Envelope ask, String type, String detail) {
		return failure(ask, type, detail, Map.of());
	}

	static Envelope failure(Envelope ask, String type, String detail, Map<String, String> headers) {
		return new Envelope(Envelope.Kind.FAILURE, "", type, ask.correlation(), headers,
				shorten(detail).getBytes(StandardCharsets.UTF_8));
	}

	private static String shorten(String detail) {
		return (detail.length() <= MAX_DETAIL_LENGTH) ? detail : detail.substring(0, MAX_DETAIL_LENGTH);
	}

	/** Records the one-way messages of a conversation that ended before their turn. */
	void onAbandoned(NodeId sender, List<Envelope> messages) {
		messages.stream()
			.filter((message) -> message.kind() == Envelope.Kind.TELL)
			.forEach((message) -> this.deadLetters.onNotHandled(sender, message, Reason.CONNECTION_LOST,
					"it arrived on a connection that its sender had given up"));
	}

	/** The source of a message, which receives the reply. */
	interface Origin {

		/** Called on a thread of the handler, when the handler can take the message. */
		default void onTurn(Delivery delivery) {
			delivery.handle();
		}

		/** Sends the reply to an ask. */
		void reply(Envelope reply);

		/** Called before the reply if the handler returns an {@link AdmittedAnswer}. */
		default void onAdmitted(AdmittedAnswer answer) {
		}

		/** Called when a message was handled or rejected, and no longer needs memory. */
		void onDone(Envelope message);

	}

	private record Registered(HandlerRegistration registration, Executor worker) {
	}

}
