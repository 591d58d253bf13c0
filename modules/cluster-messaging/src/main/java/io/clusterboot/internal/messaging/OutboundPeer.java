package io.clusterboot.internal.messaging;

import java.util.List;

import io.clusterboot.ClusterState;
import io.clusterboot.NodeId;
import io.clusterboot.internal.ExponentialBackoff;
import io.clusterboot.internal.feature.Timer;
import io.clusterboot.internal.serving.ServingMembers;
import io.clusterboot.internal.transport.Conversation;
import io.clusterboot.internal.transport.ConversationHello;
import io.clusterboot.internal.transport.Conversations;
import io.clusterboot.internal.transport.Envelope;
import io.clusterboot.messaging.Failover;
import io.clusterboot.messaging.MessagingSettings;
import io.clusterboot.messaging.UndeliveredException;
import io.clusterboot.messaging.UndeliveredException.Reason;
import org.jspecify.annotations.Nullable;

/**
 * One incarnation of another member that this node writes to: the messages that wait to
 * be sent, the asks without a reply, and the conversation that carries both. The
 * conversation is dialled when there is something to send, and again after it broke.
 */
final class OutboundPeer implements Conversation.Listener {

	/** The pause after the first failure to connect; it doubles with each further one. */
	static final long FIRST_PAUSE_MS = 50;

	static final long LONGEST_PAUSE_MS = 1000;

	/** With more open asks, further messages follow soon and can share a frame. */
	static final int FEW_ASKS = 4;

	private final ConversationHello hello;

	private final MessagingSettings settings;

	private final Conversations conversations;

	private final Timer timer;

	private final DeadLetters deadLetters;

	private final TrafficCounter counter;

	private final SendQueue queue;

	private final PendingAsks asks;

	private @Nullable Conversation conversation;

	/** Whether the peer has accepted the conversation. */
	private boolean accepted;

	/**
	 * Whether a connection failed, and the next attempt must wait until the pause is
	 * over.
	 */
	private boolean pausing;

	/** Monotonic ns; meaningless unless {@code pausing}. */
	private long failingSince;

	private final ExponentialBackoff backoff = new ExponentialBackoff(FIRST_PAUSE_MS);

	/**
	 * Whether the last attempt to connect failed or takes long. Replaceable messages do
	 * not wait for the next one.
	 */
	private volatile boolean disconnected;

	/** Whether the members that observe the peer consider it unreachable. */
	private boolean unreachable;

	/** The reason why messages are no longer accepted; null while they are accepted. */
	private volatile @Nullable UndeliveredException ending;

	private boolean ended;

	OutboundPeer(ConversationHello hello, MessagingSettings settings, Conversations conversations, Timer timer,
			DeadLetters deadLetters, TrafficCounter counter) {
		this.hello = hello;
		this.settings = settings;
		this.conversations = conversations;
		this.timer = timer;
		this.deadLetters = deadLetters;
		this.counter = counter;
		this.queue = new SendQueue(settings.queueBytes(), counter,
				(message) -> lose(message, MessageLimits.tooLargeFor(id(), message.envelope)), Burst.OF_JVM);
		this.asks = new PendingAsks(id(), settings.maxOutstandingAsks(), timer);
	}

	NodeId id() {
		return this.hello.to();
	}

	long nextCorrelation() {
		return this.asks.nextCorrelation();
	}

	/**
	 * Queues a message.
	 * @throws UndeliveredException if that is not possible
	 */
	void tell(QueuedMessage message) {
		UndeliveredException before = this.ending;
		if (before != null) {
			throw before;
		}
		if (this.disconnected && message.replaceable) {
			dial();
			throw notConnected();
		}
		boolean accepted = (this.asks.size() > FEW_ASKS) ? this.queue.offer(message) : this.queue.send(message);
		if (!accepted) {
			offerWhenThereIsRoom(message);
		}
		UndeliveredException meanwhile = this.ending;
		if (meanwhile != null && this.queue.remove(message)) {
			throw meanwhile;
		}
		try {
			dial();
		}
		catch (UndeliveredException ex) {
			if (this.queue.remove(message)) {
				throw ex;
			}
		}
		if (this.disconnected && message.replaceable && this.queue.remove(message)) {
			throw notConnected();
		}
	}

	private void offerWhenThereIsRoom(QueuedMessage message) {
		long deadline = System.nanoTime() + this.settings.askTimeout().toNanos();
		boolean mayWait = this.settings.whenFull() == MessagingSettings.WhenFull.BLOCK
				&& !InternalHandlers.contains(message.envelope.handler()) && !this.conversations.isEventLoopThread();
		try {
			if (mayWait && this.queue.offer(message, deadline, () -> this.ending != null)) {
				return;
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
		UndeliveredException meanwhile = this.ending;
		throw (meanwhile != null) ? meanwhile
				: new UndeliveredException(Reason.QUEUE_FULL,
						"too many bytes already wait for handler '" + message.envelope.handler() + "' at " + id()
								+ ", which is slower than this member sends (clusterboot.messaging.queue-size is "
								+ this.settings.queueBytes() + " bytes)");
	}

	private UndeliveredException notConnected() {
		return new UndeliveredException(Reason.NOT_CONNECTED, id() + " accepts no connection at the moment");
	}

	/**
	 * Queues a message that expects a reply.
	 * @param loopback takes the place of the queue if the peer is this node
	 * @throws UndeliveredException if that is not possible; the ask is not completed then
	 */
	void ask(Ask ask, @Nullable LoopbackDelivery loopback) {
		if (!this.asks.add(ask)) {
			throw new UndeliveredException(Reason.QUEUE_FULL,
					"too many asks for handler '" + ask.envelope.handler() + "' at " + id()
							+ " already wait for an answer (clusterboot.messaging.max-outstanding-asks is "
							+ this.settings.maxOutstandingAsks() + ")");
		}
		try {
			if (loopback != null) {
				loopback.deliver(id(), ask.envelope, this);
			}
			else {
				tell(ask);
			}
		}
		catch (UndeliveredException ex) {
			if (this.asks.remove(ask)) {
				throw ex;
			}
		}
	}

	void onLocalReply(Envelope reply) {
		this.asks.onReply(reply);
		endIfFinished();
	}

	/** Dials, unless there is a conversation or a pause after a failure. */
	private void dial() {
		if (this.conversation == null) {
			// under the lock, because dialAgain() may be about to end the pause
			synchronized (this) {
				if (!this.pausing) {
					dialNow();
				}
			}
		}
	}

	private synchronized void dialAgain() {
		if (this.queue.isEmpty()) {
			// the next message dials
			this.pausing = false;
		}
		else {
			dialNow();
		}
	}

	private synchronized void dialNow() {
		if (this.conversation == null && !this.ended) {
			Conversation dialled;
			try {
				dialled = this.conversations.dial(id().address(), this.hello, this);
			}
			catch (IllegalStateException ex) {
				throw new UndeliveredException(Reason.STOPPED, "this member has stopped", false);
			}
			this.conversation = dialled;
			dialled.setReachable(!this.unreachable);
			this.timer.after(ServingMembers.REPLACEABLE_WAIT_MS, () -> onSlow(dialled));
		}
	}

	private void onSlow(Conversation dialled) {
		synchronized (this) {
			// after a leave, no router could choose another member
			if (this.accepted || this.conversation != dialled || this.ending != null) {
				return;
			}
			this.disconnected = true;
		}
		returnReplaceable();
	}

	@Override
	public void onOpened() {
		Conversation open;
		synchronized (this) {
			open = this.conversation;
			this.accepted = true;
			this.disconnected = false;
			this.pausing = false;
			this.backoff.reset();
		}
		this.asks.setDialFailure(null);
		if (open != null) {
			this.queue.open(open, open.windowBytes());
			open.next();
		}
	}

	@Override
	public void onReady() {
		this.queue.drain();
	}

	@Override
	public void onMessages(List<Envelope> replies) {
		// credit has frames of its own
		if (!replies.isEmpty() && replies.get(0).kind() == Envelope.Kind.CREDIT) {
			this.queue.onCredit(replies);
		}
		else {
			Burst.OF_JVM.onReceived(replies.size());
			this.counter.onReceived(replies);
			AfterFrame.deliver(() -> replies.forEach(this.asks::onReply));
		}
		Conversation open = conversation();
		if (open != null) {
			open.next();
		}
		else {
			endIfFinished();
		}
	}

	@Override
	public void onSendingStopped() {
		throw new IllegalStateException("Only the side that was dialled is notified");
	}

	@Override
	public void onClosed(String detail) {
		this.queue.closed();
		boolean refused;
		boolean givesUp;
		long pauseMs;
		synchronized (this) {
			this.conversation = null;
			refused = !this.accepted;
			this.accepted = false;
			this.disconnected = refused;
			long now = System.nanoTime();
			if (!this.pausing) {
				this.pausing = true;
				this.failingSince = now;
			}
			pauseMs = this.backoff.next(LONGEST_PAUSE_MS);
			givesUp = this.unreachable || now - this.failingSince >= this.settings.connectTimeout().toNanos();
			if (givesUp) {
				// later messages dial immediately
				this.pausing = false;
			}
		}
		this.asks.setDialFailure(refused ? detail : null);
		this.asks.failIf(Ask::wasSent, Reason.CONNECTION_LOST, "the connection to " + id() + " broke: " + detail);
		if (givesUp) {
			loseAll(new UndeliveredException(Reason.NOT_CONNECTED, "no connection to " + id() + ": " + detail));
		}
		else if (refused) {
			returnReplaceable();
		}
		this.timer.after(pauseMs, this::dialAgain);
		endIfFinished();
	}

	/**
	 * Handles a change of the peer's reachability. If the peer is unreachable, messages
	 * that wait for a connection fail, and so do asks that another member may answer. A
	 * router then sends them to other members.
	 */
	void onReachability(boolean reachable) {
		boolean givesUp;
		synchronized (this) {
			this.unreachable = !reachable;
			givesUp = this.unreachable && this.pausing;
			if (this.conversation != null) {
				this.conversation.setReachable(reachable);
			}
		}
		if (givesUp) {
			loseAll(new UndeliveredException(Reason.NOT_CONNECTED, id() + " is unreachable and accepts no connection"));
		}
		if (!reachable) {
			this.asks.failIf((ask) -> ask.failover == Failover.ALWAYS, Reason.CONNECTION_LOST,
					id() + " is unreachable");
		}
	}

	private void returnReplaceable() {
		this.queue.clearReplaceable().forEach((message) -> lose(message, notConnected()));
	}

	private void loseAll(UndeliveredException failure) {
		this.queue.clear().forEach((message) -> lose(message, failure));
	}

	private void lose(QueuedMessage message, UndeliveredException failure) {
		if (message instanceof Ask ask) {
			this.asks.fail(ask, failure);
		}
		else {
			this.deadLetters.onNotSent(id(), message, failure);
		}
	}

	/**
	 * Returns why messages can no longer reach the peer, or null if they can. The peer
	 * cannot have handled a message that waits here or arrives later.
	 */
	@Nullable UndeliveredException reasonToEnd(ClusterState state) {
		if (!state.self().equals(this.hello.from()) || !this.hello.clusterId().equals(state.clusterId())) {
			return new UndeliveredException(Reason.STOPPED, "this node's membership ended");
		}
		return state.member(id()).isPresent() ? null
				: new UndeliveredException(Reason.MEMBER_GONE, id() + " was removed from the cluster", false);
	}

	/** Accepts no further message, and ends after the last one was sent and answered. */
	void finish(UndeliveredException reason) {
		synchronized (this) {
			if (this.ending != null) {
				return;
			}
			this.ending = reason;
		}
		this.queue.finish(Conversation::stopSending);
		endIfFinished();
	}

	private void endIfFinished() {
		UndeliveredException reason = this.ending;
		if (reason != null && conversation() == null && this.queue.isEmpty() && this.asks.isEmpty()) {
			end(reason);
		}
	}

	/** Ends at once. Messages that wait are lost, and asks fail. */
	void end(UndeliveredException reason) {
		String detail = String.valueOf(reason.getMessage());
		Conversation open;
		synchronized (this) {
			if (this.ended) {
				return;
			}
			this.ended = true;
			this.ending = reason;
			open = this.conversation;
			this.conversation = null;
		}
		this.queue.closed();
		if (open != null) {
			open.close(detail);
		}
		loseAll(new UndeliveredException(reason.reason(), detail, false));
		this.asks.failIf((ask) -> true, reason.reason(), detail);
	}

	synchronized boolean hasEnded() {
		return this.ended;
	}

	private synchronized @Nullable Conversation conversation() {
		return this.conversation;
	}

}
