package io.clusterboot.internal.messaging;

import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

import io.clusterboot.Cluster;
import io.clusterboot.ClusterState;
import io.clusterboot.NodeId;
import io.clusterboot.internal.feature.Timer;
import io.clusterboot.internal.transport.ConversationHello;
import io.clusterboot.internal.transport.Conversations;
import io.clusterboot.messaging.MessagingSettings;
import org.jspecify.annotations.Nullable;

/**
 * Accepts the conversations that members of this node's cluster begin, and ends them with
 * the membership of either side. The conversation of an unknown node waits, because the
 * node may have joined through another member. A member that left may still begin one for
 * a while, because its first connection can take longer than its leave.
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

	/** The members that left and may finish sending. */
	private final Set<NodeId> finishing = ConcurrentHashMap.newKeySet();

	private final Map<Sender, LatestConversation> latest = new ConcurrentHashMap<>();

	private final AtomicLong accepted = new AtomicLong();

	private final Cluster cluster;

	private final MessagingSettings settings;

	private final Handlers handlers;

	private final TrafficCounters counters;

	private final Timer timer;

	private final BooleanSupplier onEventLoop;

	private volatile @Nullable ClusterState lastMembership;

	/** Monotonic ns; meaningless without a {@code lastMembership}. */
	private volatile long leftAt;

	StreamAcceptor(Cluster cluster, MessagingSettings settings, Handlers handlers, TrafficCounters counters,
			Timer timer, BooleanSupplier onEventLoop) {
		this.onEventLoop = onEventLoop;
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
			conversation.reject("this member belongs to another cluster");
			return true;
		}
		if (!hello.to().equals(state.self())) {
			conversation.reject("this is " + state.self() + " and not " + hello.to());
			return true;
		}
		if (state.member(hello.from()).isEmpty() && !this.finishing.contains(hello.from())) {
			return false;
		}
		if (!stream.accepted.compareAndSet(false, true)) {
			return true;
		}
		InboundPeer peer = new InboundPeer(hello, this.accepted.incrementAndGet(), this, this.settings, this.handlers,
				this.counters.of(hello.from()), this.onEventLoop);
		this.peers.add(peer);
		peer.begin(conversation.accept(peer, this.settings.windowBytes()));
		if (!isPresent(hello, state())) {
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

	private boolean isPresent(ConversationHello hello, ClusterState state) {
		return hello.clusterId().equals(state.clusterId()) && hello.to().equals(state.self())
				&& (state.member(hello.from()).isPresent() || this.finishing.contains(hello.from()));
	}

	/** Handles a change of the members. */
	void onMembersChanged(ExitClassifier exits) {
		ClusterState state = state();
		for (NodeId member : exits.leftBefore(state)) {
			if (this.finishing.add(member)) {
				this.timer.after(PeerRegistry.FINISH_TIMEOUT_MS, () -> {
					this.finishing.remove(member);
					endIf((hello) -> hello.from().equals(member));
				});
			}
		}
		// a member may have joined or left since, and its event follows
		endIf((hello) -> !isPresent(hello, state) && !isPresent(hello, state()));
		this.waiting.removeIf((stream) -> stream.conversation.isEnded() || decide(stream));
	}

	private void endIf(Predicate<ConversationHello> condition) {
		this.latest.keySet().removeIf((sender) -> condition.test(sender.hello));
		this.peers.stream().filter((peer) -> condition.test(peer.hello)).forEach(this::end);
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
		peer.end("the membership of " + peer.id() + " or of this member is over");
	}

	void onEnded(InboundPeer peer) {
		this.peers.remove(peer);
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
