package io.clusterboot.internal.messaging;

import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

import io.clusterboot.Cluster;
import io.clusterboot.ClusterState;
import io.clusterboot.Member;
import io.clusterboot.NodeId;
import io.clusterboot.internal.feature.NodeServices;
import io.clusterboot.internal.feature.Timer;
import io.clusterboot.internal.publishing.OncePerState;
import io.clusterboot.internal.transport.ConversationHello;
import io.clusterboot.internal.transport.Conversations;
import io.clusterboot.messaging.MessagingSettings;
import io.clusterboot.messaging.UndeliveredException;
import io.clusterboot.messaging.UndeliveredException.Reason;

/**
 * Tracks the remote peers of this node: an {@link OutboundPeer} for each member that it
 * sends messages to, and in the {@link StreamAcceptor} an {@link InboundPeer} for each
 * member that sends messages to it. When a member fails, its peers end immediately. A
 * member that leaves still receives the messages that were accepted for it, because it
 * waits for them.
 */
final class PeerRegistry {

	/**
	 * The time after which a conversation with a member that left is closed. It ends
	 * earlier unless the member hangs.
	 */
	static final long FINISH_TIMEOUT_MS = 30_000;

	private static final long DRAIN_POLL_INTERVAL_MS = 10;

	private final Timer timer;

	private final Map<NodeId, OutboundPeer> outbound = new ConcurrentHashMap<>();

	/** Carry the urgent messages to {@link InternalHandlers}. */
	private final Map<NodeId, OutboundPeer> internal = new ConcurrentHashMap<>();

	/** Carry the requests of the {@link OfferExchange}, and end after them. */
	private final Map<NodeId, OutboundPeer> offers = new ConcurrentHashMap<>();

	/** Outbound peers that still receive messages after they or this node left. */
	private final Set<OutboundPeer> finishing = ConcurrentHashMap.newKeySet();

	final TrafficCounters counters = new TrafficCounters();

	private final Cluster cluster;

	private final Conversations conversations;

	private final MessagingSettings settings;

	private final DeadLetters deadLetters;

	private final ExitClassifier exits;

	private final StreamAcceptor acceptor;

	private final Cluster.Subscription subscription;

	private boolean left;

	private volatile boolean closed;

	PeerRegistry(Cluster cluster, Conversations conversations, MessagingSettings settings, Handlers handlers,
			DeadLetters deadLetters) {
		this.cluster = cluster;
		this.conversations = conversations;
		this.settings = settings;
		this.deadLetters = deadLetters;
		this.timer = NodeServices.of(cluster).newTimer();
		this.exits = new ExitClassifier(cluster.state());
		this.acceptor = new StreamAcceptor(cluster, settings, handlers, this.counters, this.timer,
				conversations::isEventLoopThread);
		conversations.serve(this.acceptor);
		this.subscription = NodeServices.observe(cluster, new OncePerState(this::onState));
	}

	/**
	 * Returns the peer that carries messages to a handler on a member.
	 * @throws UndeliveredException if there is no such member
	 */
	OutboundPeer outbound(NodeId id, String handler) {
		boolean internal = InternalHandlers.isUrgent(handler);
		Map<NodeId, OutboundPeer> peers = internal ? internalPeers(handler) : this.outbound;
		OutboundPeer known = peers.get(id);
		return (known != null) ? known : add(id, peers, internal);
	}

	private Map<NodeId, OutboundPeer> internalPeers(String handler) {
		return handler.equals(InternalHandlers.OFFERS) ? this.offers : this.internal;
	}

	/** Ends the conversations in which this node has asked for offers. */
	void endOffers() {
		this.offers.values()
			.forEach((peer) -> peer.end(new UndeliveredException(Reason.STOPPED, "no offers are needed")));
		this.offers.clear();
	}

	private OutboundPeer add(NodeId id, Map<NodeId, OutboundPeer> peers, boolean internal) {
		ClusterState state = this.cluster.state();
		if (this.closed || state.clusterId() == null) {
			throw new UndeliveredException(Reason.STOPPED, "this node is in no cluster", false);
		}
		if (state.member(id).isEmpty()) {
			throw new UndeliveredException(Reason.NO_SUCH_MEMBER, id + " is not a member");
		}
		OutboundPeer added = peers.computeIfAbsent(id, (peer) -> create(state, peer, internal));
		UndeliveredException over = this.closed ? new UndeliveredException(Reason.STOPPED, "this member stopped", false)
				: added.reasonToEnd(this.cluster.state());
		if (over != null) {
			// the membership ended in the meantime, and no event follows that would end
			// the peer
			peers.remove(id, added);
			added.end(over);
			throw new UndeliveredException(Reason.NO_SUCH_MEMBER, String.valueOf(over.getMessage()));
		}
		added.onReachability(isReachable(id));
		return added;
	}

	private OutboundPeer create(ClusterState state, NodeId peer, boolean internal) {
		ConversationHello hello = new ConversationHello(
				Objects.requireNonNull(state.clusterId(), "this node is in no cluster"), state.self(), peer);
		return new OutboundPeer(hello, this.settings, this.conversations, this.timer, this.deadLetters,
				internal ? new TrafficCounter(null) : this.counters.of(peer));
	}

	private boolean isReachable(NodeId id) {
		return this.cluster.state().member(id).filter(Member::reachable).isPresent();
	}

	/**
	 * Events arrive after their state took effect. The current state decides which peers
	 * are gone, but only events show whether they left or failed. Therefore, after the
	 * end of this node's membership, no peer ends before the last event has arrived.
	 */
	private void onState(ClusterState seen) {
		this.exits.onState(seen);
		if (hasEndedSince(seen)) {
			return;
		}
		boolean thisNodeLeft = this.exits.hasThisNodeLeft();
		if (thisNodeLeft && !this.left) {
			this.left = true;
			this.acceptor.onLeft(this.exits.lastMembership());
		}
		this.finishing.removeIf(OutboundPeer::hasEnded);
		this.outbound.values().removeIf((peer) -> endIfGone(peer, seen, thisNodeLeft, FINISH_TIMEOUT_MS));
		this.internal.values()
			.removeIf((peer) -> endIfGone(peer, seen, thisNodeLeft, InternalHandlers.FINISH_TIMEOUT_MS));
		this.offers.values().removeIf((peer) -> endIfGone(peer, seen, thisNodeLeft, 0));
		this.counters.removeIf((peer) -> this.cluster.state().member(peer).isEmpty());
		this.acceptor.onMembersChanged(this.exits);
	}

	/** Whether the membership of this node in a state has ended. */
	private boolean hasEndedSince(ClusterState seen) {
		ClusterState now = this.cluster.state();
		return seen.clusterId() != null && (now.clusterId() == null || !now.self().equals(seen.self()));
	}

	/**
	 * Checks the peer against the current state, because peers of new members may be
	 * added in the meantime.
	 */
	private boolean endIfGone(OutboundPeer peer, ClusterState seen, boolean thisNodeLeft, long finishTimeoutMs) {
		UndeliveredException over = peer.reasonToEnd(this.cluster.state());
		if (over == null) {
			peer.onReachability(isReachable(peer.id()));
			return false;
		}
		if (over.reason() == Reason.STOPPED && hasEndedSince(seen)) {
			return false;
		}
		if ((over.reason() == Reason.STOPPED) ? thisNodeLeft : this.exits.hasLeft(peer.id())) {
			this.finishing.add(peer);
			peer.finish(over);
			this.timer.after(finishTimeoutMs, () -> {
				peer.end(over);
				this.finishing.remove(peer);
			});
		}
		else {
			peer.end(over);
		}
		return true;
	}

	/**
	 * Waits until all messages are handled that this node sent, or that other members
	 * sent before they were notified that it left.
	 * @param idle whether this node has handled what it sent itself
	 * @param timeout how long to wait
	 * @param callbacks completes the result in time, as the timer must run no callback
	 * @return false if it timed out
	 */
	CompletableFuture<Boolean> drain(BooleanSupplier idle, Duration timeout, Executor callbacks) {
		CompletableFuture<Boolean> drained = new CompletableFuture<>();
		this.timer.execute(() -> poll(idle, drained, callbacks));
		// This timeout also holds after the timer and the executor were closed.
		// The caller's stages must not run on the one thread for all timeouts of the JVM.
		CompletableFuture<?> unused = drained.copy()
			.orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS)
			.exceptionally((late) -> {
				Thread thread = new Thread(() -> drained.complete(false), "cluster-drain");
				thread.setDaemon(true);
				thread.start();
				return false;
			});
		return drained;
	}

	private void poll(BooleanSupplier idle, CompletableFuture<Boolean> drained, Executor callbacks) {
		if (idle.getAsBoolean() && this.finishing.stream().allMatch(OutboundPeer::hasEnded)
				&& this.acceptor.isDrained()) {
			callbacks.execute(() -> drained.complete(true));
		}
		else if (!drained.isDone()) {
			this.timer.after(DRAIN_POLL_INTERVAL_MS, () -> poll(idle, drained, callbacks));
		}
	}

	void close() {
		this.closed = true;
		this.subscription.close();
		UndeliveredException over = new UndeliveredException(Reason.STOPPED, "this member stopped");
		this.finishing.forEach((peer) -> peer.end(over));
		this.outbound.values().forEach((peer) -> peer.end(over));
		this.outbound.clear();
		this.internal.values().forEach((peer) -> peer.end(over));
		this.internal.clear();
		endOffers();
		this.acceptor.close("this member stopped");
		this.timer.close();
	}

}
