package io.clusterboot.internal.messaging;

import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

import io.clusterboot.Cluster;
import io.clusterboot.NodeId;
import io.clusterboot.internal.feature.NodeServices;
import io.clusterboot.internal.logging.Notices;
import io.clusterboot.internal.logging.Printable;
import io.clusterboot.internal.transport.Conversations;
import io.clusterboot.internal.transport.Envelope;
import io.clusterboot.messaging.Failover;
import io.clusterboot.messaging.HandlerRegistration;
import io.clusterboot.messaging.MessageNames;
import io.clusterboot.messaging.MessageObserver;
import io.clusterboot.messaging.MessageObserver.OutgoingMessage;
import io.clusterboot.messaging.MessageObserver.Sending;
import io.clusterboot.messaging.MessageObserver.Trace;
import io.clusterboot.messaging.MessageTraffic;
import io.clusterboot.messaging.MessageUndeliveredEvent;
import io.clusterboot.messaging.MessagingSettings;
import io.clusterboot.messaging.Messenger;
import io.clusterboot.messaging.UndeliveredException;
import io.clusterboot.messaging.UndeliveredException.Reason;
import org.jspecify.annotations.Nullable;

/**
 * The {@link Messenger} of a node. It encodes payloads, notifies the
 * {@link MessageObserver} and decodes answers. The other classes of this package queue,
 * send and deliver the messages.
 */
public final class DefaultMessenger implements Messenger {

	private final Cluster cluster;

	private final Codecs codecs;

	private final @Nullable MessageObserver observer;

	private final MessageLimits limits;

	private final Notices notices;

	/** Runs the code of users, which must not run on event-loop threads. */
	private final Executor callbacks;

	private final DeadLetters deadLetters;

	private final Handlers handlers;

	private final LoopbackDelivery loopback;

	private final PeerRegistry peers;

	private final OfferExchange offers;

	private final Set<Supplier<CompletableFuture<Void>>> held = ConcurrentHashMap.newKeySet();

	/**
	 * Creates the messaging of a node without an observer, before its transport is bound.
	 * @param cluster its membership
	 * @param conversations its connections
	 * @param settings limits
	 * @param codecs how payloads are encoded
	 * @param executor runs handlers and the callbacks of answers, many in parallel
	 */
	public DefaultMessenger(Cluster cluster, Conversations conversations, MessagingSettings settings, Codecs codecs,
			Executor executor) {
		this(cluster, conversations, settings, codecs, executor, null);
	}

	/**
	 * Creates the messaging of a node, before its transport is bound.
	 * @param cluster its membership
	 * @param conversations its connections
	 * @param settings limits
	 * @param codecs how payloads are encoded
	 * @param executor runs handlers and the callbacks of answers, many in parallel
	 * @param observer observes all messages; null for none
	 */
	public DefaultMessenger(Cluster cluster, Conversations conversations, MessagingSettings settings, Codecs codecs,
			Executor executor, @Nullable MessageObserver observer) {
		this.cluster = cluster;
		this.notices = NodeServices.of(cluster).notices();
		this.codecs = codecs;
		this.observer = observer;
		this.limits = new MessageLimits(settings);
		this.callbacks = BoundedExecutor.forCallbacks(executor);
		this.deadLetters = new DeadLetters(cluster::self, this.callbacks, this.notices);
		this.handlers = new Handlers(cluster, codecs, this.limits, this.deadLetters, executor, observer);
		this.loopback = new LoopbackDelivery(this.handlers, settings.queueBytes());
		this.peers = new PeerRegistry(cluster, conversations, settings, this.handlers, this.deadLetters);
		this.offers = new OfferExchange(cluster, this, this.peers, settings);
		this.offers.start(this.handlers);
	}

	@Override
	public Runnable handle(HandlerRegistration registration) {
		return this.handlers.add(registration);
	}

	/** Returns whether the application has a listener or a service. */
	public boolean servesApplication() {
		return this.handlers.hasAnyOfApplication();
	}

	@Override
	public void onUndelivered(Consumer<? super MessageUndeliveredEvent> listener) {
		this.deadLetters.addListener(listener);
	}

	/**
	 * Counts and publishes a message that a router gave up as no member has its handler.
	 */
	public void onNoHandler(String handler, Object payload, String detail) {
		NodeId self = this.cluster.self();
		this.deadLetters
			.add(new MessageUndeliveredEvent(self, self, handler, Codecs.nameOf(payload), Reason.NO_HANDLER, detail));
	}

	/**
	 * Returns the routers that have held messages back. Each supplies what a shutdown
	 * awaits before the node leaves.
	 */
	public Set<Supplier<CompletableFuture<Void>>> heldMessages() {
		return this.held;
	}

	@Override
	public long undeliveredCount(Reason reason) {
		return this.deadLetters.count(reason);
	}

	@Override
	public double queueDelayMicros() {
		return this.handlers.queueDelayMicros();
	}

	@Override
	public List<MessageTraffic> traffic() {
		return this.peers.counters.snapshot(this.cluster.self());
	}

	@Override
	public MessageTraffic totalTraffic() {
		return this.peers.counters.total(this.cluster.self());
	}

	@Override
	public void tell(NodeId to, String handler, Object payload, Map<String, String> headers, boolean replaceable,
			@Nullable Predicate<UndeliveredException> returned) {
		Sending sending = observe(to, handler, payload, false, headers);
		try {
			Envelope message = encode(Envelope.Kind.TELL, handler, 0, payload,
					(sending != null) ? sending.headers() : headers);
			if (to.equals(this.cluster.self())) {
				this.loopback.deliver(to, message, null);
			}
			else {
				this.peers.outbound(to, handler).tell(new QueuedMessage(message, replaceable, returned));
			}
		}
		catch (UndeliveredException ex) {
			end(sending, ex);
			throw ex;
		}
		end(sending, null);
	}

	@Override
	public <T> CompletableFuture<@Nullable T> ask(NodeId to, String share, Object payload, Map<String, String> headers,
			Type type, Duration timeout, Failover failover) {
		CompletableFuture<@Nullable T> answer = new CompletableFuture<>();
		// rate limits run no code of users with an answer, and save the switch of threads
		Executor callbacks = share.equals(InternalHandlers.BUCKETS) ? Runnable::run
				: BlockedCaller.claim(this.callbacks);
		String handler = share.startsWith(InternalHandlers.ENTITIES_OF) ? InternalHandlers.ENTITIES : share;
		Sending sending = observe(to, handler, payload, true, headers);
		try {
			long deadline = System.nanoTime() + timeout.toNanos();
			OutboundPeer peer = this.peers.outbound(to, handler);
			Envelope message = encode(Envelope.Kind.ASK, handler, peer.nextCorrelation(), payload,
					(sending != null) ? sending.headers() : headers);
			Ask ask = new Ask(to, message, share, failover, deadline, (reply, failure) -> callbacks.execute(() -> {
				end(sending, failure);
				complete(answer, reply, failure, type);
			}));
			peer.ask(ask, to.equals(this.cluster.self()) ? this.loopback : null);
		}
		catch (UndeliveredException ex) {
			end(sending, ex);
			answer.completeExceptionally(ex);
		}
		return answer;
	}

	private <T> void complete(CompletableFuture<@Nullable T> answer, @Nullable Envelope reply,
			@Nullable RuntimeException failure, Type type) {
		if (reply == null) {
			answer.completeExceptionally(failure);
			return;
		}
		try {
			answer.complete(decode(reply, type));
		}
		catch (RuntimeException ex) {
			answer.completeExceptionally(ex);
		}
	}

	@Override
	public <T> @Nullable T call(NodeId to, String handler, Object payload, Map<String, String> headers, Type reply,
			Duration timeout) throws InterruptedException {
		try {
			return BlockedCaller.ask(() -> this.<T>ask(to, handler, payload, headers, reply, timeout)).get();
		}
		catch (ExecutionException ex) {
			throw (RuntimeException) ex.getCause();
		}
	}

	@Override
	public Trace currentTrace() {
		return (this.observer != null) ? this.observer.currentTrace() : Trace.NONE;
	}

	private @Nullable Sending observe(NodeId to, String handler, Object payload, boolean ask,
			Map<String, String> headers) {
		if (this.observer == null || InternalHandlers.contains(handler) || (ask && OptionalMessage.isMarked(headers))) {
			return null;
		}
		return this.observer.sending(new OutgoingMessage(to, handler, Codecs.nameOf(payload), ask, headers));
	}

	private void end(@Nullable Sending sending, @Nullable RuntimeException failure) {
		if (sending != null) {
			try {
				sending.ended(failure);
			}
			catch (RuntimeException ex) {
				this.notices.warn("messaging.observation-failed",
						"The observation of a message failed: " + Printable.clause(ex)
								+ ". The message is not affected, but its trace or its metrics may be missing",
						ex);
			}
		}
	}

	private Envelope encode(Envelope.Kind kind, String handler, long correlation, Object payload,
			Map<String, String> headers) {
		byte[] bytes;
		try {
			bytes = this.codecs.encode(payload);
		}
		catch (RuntimeException ex) {
			UndeliveredException failure = new UndeliveredException(Reason.NOT_ENCODABLE,
					"The payload cannot be encoded: " + ex);
			failure.initCause(ex);
			throw failure;
		}
		Envelope message = new Envelope(kind, handler, Codecs.nameOf(payload), correlation, headers, bytes);
		this.limits.check(message);
		return message;
	}

	@SuppressWarnings("unchecked")
	private <T> @Nullable T decode(Envelope reply, Type type) {
		if (reply.type().isEmpty()) {
			return null;
		}
		if (!reply.type().equals(MessageNames.of(type)) && !hasSeveralNames(type)) {
			throw new UndeliveredException(Reason.UNKNOWN_TYPE,
					"the answer is a '" + reply.type() + "' and not a '" + MessageNames.of(type) + "'", true);
		}
		try {
			return (T) this.codecs.decodeAnswer(reply, type);
		}
		catch (RuntimeException ex) {
			UndeliveredException failure = new UndeliveredException(Reason.MALFORMED, "not a readable answer: " + ex,
					true);
			failure.initCause(ex);
			throw failure;
		}
	}

	/** Answers of an abstract type have different names; the codec checks them. */
	private static boolean hasSeveralNames(Type type) {
		Class<?> raw = GenericTypes.erase(type);
		boolean hasOneName = raw.isArray()
				|| (!type.equals(raw) && List.of(List.class, Set.class, Map.class).contains(raw));
		return !hasOneName && Modifier.isAbstract(raw.getModifiers());
	}

	@Override
	public int weight(Object payload, Map<String, String> headers) {
		return encode(Envelope.Kind.TELL, "", 0, payload, headers).weight();
	}

	@Override
	public CompletableFuture<Boolean> drain(Duration most) {
		return this.peers.drain(this.loopback::isIdle, most, this.callbacks);
	}

	@Override
	public void close() {
		this.offers.close();
		this.peers.close();
	}

}
