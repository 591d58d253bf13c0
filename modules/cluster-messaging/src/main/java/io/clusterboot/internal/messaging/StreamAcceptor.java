package io.clusterboot.internal.messaging;

import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

import io.clusterboot.Cluster;
import io.clusterboot.ClusterState;
import io.clusterboot.internal.feature.Timer;
import io.clusterboot.internal.transport.ConversationHello;
import io.clusterboot.internal.transport.Conversations;
import io.clusterboot.messaging.MessagingSettings;
import org.jspecify.annotations.Nullable;

/**
 * Accepts the conversations that members of this node's cluster begin, and ends them with
 * the membership of either side. The conversation of an unknown node waits, because the
 * node may have joined through another member.
 * <p>
 * After this node left, the last state of its membership applies. Members that have not
 * been notified yet may still send messages, and then finish the conversation.
 */
final class StreamAcceptor implements Conversations.Acceptor {

	/**
	 * The time after this node left in which members that have not been notified yet may
	 * begin a conversation.
	 */
	private static final long LINGER_NS = TimeUnit.MILLISECONDS.toNanos(250);

	private final Queue<Waiting> waiting = new ConcurrentLinkedQueue<>();

	private final Set<InboundPeer> peers = ConcurrentHashMap.newKeySet();

	/** The peers that left and may finish sending. */
	private final Set<InboundPeer> finishing = ConcurrentHashMap.newKeySet();

	private final Map<Sender, LatestConversation> latest = new ConcurrentHashMap<>();

	private final AtomicLong accepted = new AtomicLong();

	private final Cluster cluster;

	private final MessagingSettings settings;

	private final Handlers handlers;

	private final TrafficCounters counters;

	private final Timer timer;

	private volatile @Nullable ClusterState lastMembership;

	/** Monotonic ns; meaningless without a {@code lastMembership}. */
	private volatile long leftAt;

	StreamAcceptor(Cluster cluster, MessagingSettings settings, Handlers handlers, TrafficCounters counters,
			Timer timer) {
		this.cluster = cluster;
		this.settings = settings;
		this.handlers = handlers;
		this.counters = counters;
		this.timer = timer;
	}

	@Override
	public void onConversation(ConversationHello hello, Conversations.PendingConversation conversation) {
		// nothing else removes the streams of nodes that gave up
		this.waiting.removeIf((other) -> other.conversation.isEnded());
		Waiting added = new Waiting(hello, conversation, new AtomicBoolean());
		if (!decide(added)) {
			this.waiting.add(added);
			// the node may have become a member in the meantime
			if (decide(added)) {
				this.waiting.remove(added);
			}
		}
	}

	/**
	 * Accepts or rejects a stream; returns false if it has to wait. Two threads may
	 * decide about the same stream when its node joins, but only one accepts it.
	 */
	private boolean decide(Waiting stream) {
		ConversationHello hello = stream.hello;
		Conversations.PendingConversation conversation = stream.conversation;
		ClusterState state = state();
		if (state.clusterId() == null) {
			// this node may be about to join
			return false;
		}
		if (!hello.clusterId().equals(state.clusterId())) {
			conversation.reject("this node belongs to another cluster");
			return true;
		}
		if (!hello.to().equals(state.self())) {
			conversation.reject("this is " + state.self() + " and not " + hello.to());
			return true;
		}
		if (state.member(hello.from()).isEmpty()) {
			return false;
		}
		if (!stream.accepted.compareAndSet(false, true)) {
			return true;
		}
		InboundPeer peer = new InboundPeer(hello, this.accepted.incrementAndGet(), this, this.settings, this.handlers,
				this.counters.of(hello.from()));
		this.peers.add(peer);
		peer.begin(conversation.accept(peer, this.settings.windowBytes()));
		if (!isPresent(hello)) {
			end(peer);
		}
		return true;
	}

	/** Returns what orders the conversations of the sender of a peer. */
	LatestConversation orderOf(InboundPeer peer) {
		return this.latest.computeIfAbsent(new Sender(peer.hello, peer.isInternal()),
				(sender) -> new LatestConversation());
	}

	private ClusterState state() {
		ClusterState last = this.lastMembership;
		return (last != null) ? last : this.cluster.state();
	}

	private boolean isPresent(ConversationHello hello) {
		ClusterState state = state();
		return hello.clusterId().equals(state.clusterId()) && hello.to().equals(state.self())
				&& state.member(hello.from()).isPresent();
	}

	/** Handles a change of the members. */
	void onMembersChanged(ExitClassifier exits) {
		this.waiting.removeIf((stream) -> stream.conversation.isEnded() || decide(stream));
		this.latest.keySet().removeIf((sender) -> !isPresent(sender.hello));
		for (InboundPeer peer : this.peers) {
			if (isPresent(peer.hello) || this.finishing.contains(peer)) {
				continue;
			}
			if (peer.hello.to().equals(state().self()) && exits.hasLeft(peer.id())) {
				this.finishing.add(peer);
				this.timer.after(PeerRegistry.FINISH_TIMEOUT_MS, () -> end(peer));
			}
			else {
				end(peer);
			}
		}
	}

	/** Called once when this node left, with the last state in which it was a member. */
	void onLeft(ClusterState last) {
		this.leftAt = System.nanoTime();
		this.lastMembership = last;
		this.timer.after(InternalHandlers.FINISH_TIMEOUT_MS,
				() -> this.peers.stream().filter(InboundPeer::isInternal).forEach(this::end));
		this.timer.after(PeerRegistry.FINISH_TIMEOUT_MS, () -> close("this node left the cluster"));
	}

	/**
	 * Whether no more messages can arrive after this node left. Also true if it did not
	 * leave.
	 */
	boolean isDrained() {
		return this.lastMembership == null || (System.nanoTime() - this.leftAt >= LINGER_NS && this.peers.isEmpty());
	}

	private void end(InboundPeer peer) {
		onEnded(peer);
		peer.end("the membership of " + peer.id() + " or of this node is over");
	}

	void onEnded(InboundPeer peer) {
		this.peers.remove(peer);
		this.finishing.remove(peer);
	}

	void close(String reason) {
		this.waiting.forEach((stream) -> stream.conversation.reject(reason));
		this.waiting.clear();
		this.peers.forEach((peer) -> peer.end(reason));
		this.peers.clear();
		this.finishing.clear();
	}

	/** An {@link OutboundPeer} of another member. */
	private record Sender(ConversationHello hello, boolean internal) {
	}

	private record Waiting(ConversationHello hello, Conversations.PendingConversation conversation,
			AtomicBoolean accepted) {
	}

}
