package io.clusterboot.internal.topics.protocol;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongUnaryOperator;
import java.util.stream.Stream;

import io.clusterboot.ClusterEvent;
import io.clusterboot.ClusterState;
import io.clusterboot.Evidence;
import io.clusterboot.Member;
import io.clusterboot.MemberRemovedEvent;
import io.clusterboot.MemberStatus;
import io.clusterboot.NodeId;
import io.clusterboot.internal.ExponentialBackoff;
import io.clusterboot.internal.Validity;
import io.clusterboot.internal.serving.MemberKind;
import io.clusterboot.internal.time.PeerWait;
import io.clusterboot.internal.topics.protocol.TopicFrame.Cancel;
import io.clusterboot.internal.topics.protocol.TopicFrame.Finished;
import io.clusterboot.internal.topics.protocol.TopicFrame.Finishing;
import io.clusterboot.internal.topics.protocol.TopicFrame.Invitation;
import io.clusterboot.internal.topics.protocol.TopicFrame.Report;
import io.clusterboot.internal.topics.protocol.TopicFrame.RollCall;
import io.clusterboot.internal.topics.protocol.TopicFrame.RoundRequest;
import io.clusterboot.internal.topics.protocol.TopicFrame.Status;
import io.clusterboot.internal.topics.protocol.TopicFrame.Summary;
import io.clusterboot.internal.topics.protocol.TopicFrame.ToPublisher;
import io.clusterboot.internal.topics.protocol.TopicFrame.ToSubscriber;
import org.jspecify.annotations.Nullable;

/**
 * The topics of one process. It follows the members that use topics, and passes their
 * frames to the {@link Publisher}, a {@link Subscription} or the {@link Hub}. Times are
 * milliseconds of a monotonic clock. Not thread-safe.
 */
public final class TopicProtocol {

	/** How long the messages of a burst wait for further ones. */
	public static final long FLUSH_DELAY_MS = 2;

	/**
	 * The key in the metadata of members that use topics; its value names the process.
	 */
	public static final String FLAG = "clusterboot.topics";

	/** The metadata of a process that has no means to publish. */
	public static final Map<String, String> UNUSED = MemberKind.PASSIVE;

	/** The metadata that replaces the end marks of a process that has never published. */
	private static final Map.Entry<String, String> ENDS_EMPTY = Map.entry("clusterboot.topics.end", "0");

	private static final long POLL_INTERVAL_MS = 1000;

	/** The first pause before a request is repeated. It doubles up to that of polls. */
	private static final long RETRY_MS = 100;

	/**
	 * Each peer beyond {@link #FEW_PEERS} adds this to the pause, as a request to all of
	 * them takes longer, and is rarely lost.
	 */
	private static final long RETRY_PER_PEER_MS = 60;

	private static final int FEW_PEERS = 9;

	/** With more peers, the pause would leave no time to repeat the end marks. */
	private static final int MANY_PEERS = 49;

	/** How far a publisher may lag in the summaries before an eager member polls it. */
	private static final long EAGER_PATIENCE_MS = 4000;

	/** The same for other members: half of the time for which messages are retained. */
	private static final long PATIENCE_MS = TopicLimits.RETENTION_MS / 2;

	private static final long OFF = Long.MAX_VALUE;

	/** How long a process that leaves waits for its end marks to be confirmed. */
	private static final long FINISH_TIMEOUT_MS = 5000;

	/** How long end marks may arrive after their sender has left. */
	private static final long END_MARK_GRACE_MS = PeerWait.DIAL.baseMs();

	private final Map<NodeId, Peer> peers = new TreeMap<>();

	private final Map<String, Subscription> subscriptions = new LinkedHashMap<>();

	/**
	 * The members that cannot publish and have crashed, so that their removal loses
	 * nothing. One that is only silent may be cut off, and admit members that publish.
	 */
	private final Set<NodeId> crashedUnused = new HashSet<>();

	/** The frames of this process to itself. */
	private final Queue<TopicFrame> loopback = new ArrayDeque<>();

	private final TopicLimits limits;

	private final TopicOutput output;

	private final Publisher publisher;

	private final Hub hub;

	private final ExponentialBackoff retryPauses = new ExponentialBackoff(RETRY_MS);

	private final Peer self;

	/** The process whose hub this one relies on; null if it relies on none. */
	private @Nullable Peer elected;

	private LongUnaryOperator stretch = LongUnaryOperator.identity();

	private ClusterState state;

	private @Nullable NodeId announcedAs;

	private long subscriptionCount;

	private long nextPollAt = OFF;

	private long retryAt = OFF;

	/** The next end of a wait for end marks, or for their confirmation. */
	private long timeoutAt = OFF;

	private long eagerUntil = Validity.NEVER;

	/** The last time at which all members were known and reachable. */
	private long completeAsOf = Validity.NEVER;

	/** The number of messages that are promised, and neither published nor given up. */
	private int reservations;

	private boolean flushRequested;

	private boolean finishing;

	private long finishDeadline;

	private boolean finished;

	/**
	 * Creates the protocol.
	 * @param initial the state of the cluster; later states arrive with their events
	 * @param process a random number that identifies this process
	 */
	public TopicProtocol(ClusterState initial, long process, TopicLimits limits, TopicOutput output) {
		this.self = new Peer(process, initial.self(), (to, frame) -> this.loopback.add(frame));
		this.limits = limits;
		this.output = output;
		this.publisher = new Publisher(limits);
		this.hub = new Hub(limits.batchBytes());
		this.state = initial;
	}

	/** Reads the initial state. Call it before any other method. */
	public void start(long now) {
		onState(this.state, now);
	}

	/** Extends the wait for a peer whose end would report a gap. */
	public void stretchTimeouts(LongUnaryOperator stretch) {
		this.stretch = stretch;
	}

	/** Returns when to call {@link #onTick}. Each input may make it earlier. */
	public long dueAt() {
		return Math.min(Math.min(this.nextPollAt, this.retryAt), Math.min(this.timeoutAt, this.hub.dueAt()));
	}

	private void planPolls(long now) {
		this.nextPollAt = Math.min(this.nextPollAt, now + POLL_INTERVAL_MS);
	}

	private void planRetries(long now) {
		this.retryPauses.reset();
		this.retryAt = Math.min(this.retryAt, now + nextRetryPause());
	}

	private long nextRetryPause() {
		int furtherPeers = Math.max(0, Math.min(this.peers.size(), MANY_PEERS) - FEW_PEERS);
		return this.retryPauses.next(POLL_INTERVAL_MS) + RETRY_PER_PEER_MS * furtherPeers;
	}

	/**
	 * Lets subscriptions become current each second, instead of every few, for a time.
	 */
	public void stayEager(long millis, long now) {
		boolean begins = now >= this.eagerUntil;
		this.eagerUntil = Math.max(this.eagerUntil, now + millis);
		if (begins && this.elected != null) {
			this.elected.send(new RoundRequest(now));
			loop(now);
		}
	}

	/**
	 * Holds back the end marks for a message that may follow, as after a commit.
	 * @return false if this process is about to leave
	 */
	public boolean reserve() {
		if (!this.finishing) {
			this.reservations++;
		}
		return !this.finishing;
	}

	/** Ends a reservation. */
	public void release(long now) {
		this.reservations--;
		advanceFinish(now);
	}

	/**
	 * Returns the position that subscribers should handle before a message is published,
	 * because messages that they lack would be discarded for it. It is a quarter into the
	 * log, so that a publisher does not wait for each message.
	 * @return empty if there is no reason to wait
	 */
	public OptionalLong positionToAwait(String topic, int bytes) {
		return this.publisher.positionToAwait(topic, bytes);
	}

	/** Returns whether a subscriber that is worth waiting for is before a position. */
	public boolean isAwaited(String topic, long position) {
		return this.publisher.isAwaited(topic, position);
	}

	/**
	 * Stops waiting for the subscribers before a position, until they have caught up.
	 * @return their members
	 */
	public List<NodeId> disregard(String topic, long position) {
		return this.publisher.disregard(topic, position);
	}

	/**
	 * Publishes a message that fits into a log.
	 * @param afterPause whether it begins another series of messages
	 * @return false if this process has sent its end marks, or has left
	 */
	public boolean publish(String topic, byte[] message, boolean afterPause, long now) {
		if (this.publisher.isClosed() || hasLeft()) {
			return false;
		}
		boolean first = !this.publisher.hasPublished(topic);
		requestFlushIf(this.publisher.publish(topic, message, afterPause, now));
		if (first) {
			this.peers.values()
				.stream()
				.filter((peer) -> !peer.hasLeft())
				.forEach((peer) -> this.publisher.invite(peer, topic));
			planRetries(now);
		}
		planPolls(now);
		loop(now);
		return true;
	}

	/** Sends the messages of a burst. */
	public void onFlush(long now) {
		this.flushRequested = false;
		requestFlushIf(this.publisher.flush());
		loop(now);
	}

	private void requestFlushIf(boolean needed) {
		if (needed && !this.flushRequested) {
			this.flushRequested = true;
			this.output.requestFlush();
		}
	}

	/**
	 * Subscribes to a topic that has no subscription.
	 * @param own whether it also receives the messages of this process
	 */
	public void subscribe(String topic, boolean own, long now) {
		Subscription added = new Subscription(topic, ++this.subscriptionCount, this.limits, this.output, now);
		this.subscriptions.put(topic, added);
		if (own) {
			added.onAppeared(this.self, now);
			added.poll(this.self, now);
		}
		this.peers.values().forEach((peer) -> added.onAppeared(peer, now));
		requestRound(now);
		planPolls(now);
		planRetries(now);
		loop(now);
		report(added);
	}

	/** Asks for the summary that a subscription waits for; returns whether one does. */
	private boolean requestRound(long now) {
		Peer hub = this.elected;
		if (hub == null || this.subscriptions.values().stream().noneMatch(Subscription::needsRound)) {
			return false;
		}
		hub.send(new RoundRequest(now));
		return true;
	}

	public void unsubscribe(String topic, long now) {
		Subscription removed = this.subscriptions.remove(topic);
		if (removed != null) {
			removed.cancel();
			loop(now);
		}
	}

	/** Called when the listeners have handled messages. */
	public void onHandled(String topic, long subscription, Delivery.Messages messages, long now) {
		Subscription present = this.subscriptions.get(topic);
		if (present != null && present.number == subscription) {
			present.onHandled(messages);
			loop(now);
		}
	}

	/**
	 * Handles a frame. That of a node whose flag is not known yet counts as lost.
	 * @param latest the state of the cluster, whose events may not have arrived yet
	 */
	public void onFrame(NodeId from, TopicFrame frame, ClusterState latest, long now) {
		Peer peer = this.peers.get(from);
		if (peer != null) {
			if (frame instanceof Summary || frame instanceof Report) {
				checkComplete(latest, now);
			}
			dispatch(peer, frame, now);
			loop(now);
		}
	}

	private void loop(long now) {
		for (TopicFrame frame = this.loopback.poll(); frame != null; frame = this.loopback.poll()) {
			dispatch(this.self, frame, now);
		}
	}

	private void dispatch(Peer peer, TopicFrame frame, long now) {
		if (frame instanceof ToPublisher request) {
			this.publisher.onFrame(peer, request);
		}
		else if (frame instanceof ToSubscriber answer) {
			onAnswer(peer, answer, now);
		}
		else if (frame instanceof Invitation invitation) {
			onInvitation(peer, invitation.topic(), now);
		}
		else if (frame instanceof RoundRequest request) {
			this.hub.onRequest(peer, request, now);
		}
		else if (frame instanceof RollCall call) {
			peer.send(new Report(call.calledAt(), now, this.publisher.version(), now < this.eagerUntil));
		}
		else if (frame instanceof Report report) {
			this.hub.onReport(peer, report, now);
		}
		else if (frame instanceof Summary summary) {
			onSummary(summary, now);
		}
		else if (frame instanceof Finishing) {
			peer.finishing = true;
			this.subscriptions.values().forEach((subscription) -> subscription.poll(peer, now));
			confirmEnd(peer);
		}
		else if (frame instanceof Finished) {
			peer.finished = true;
			checkFinished(now);
		}
	}

	private void onAnswer(Peer peer, ToSubscriber answer, long now) {
		Subscription subscription = this.subscriptions.get(answer.topic());
		if (subscription == null || subscription.number != answer.subscription()) {
			peer.send(new Cancel(answer.topic(), answer.subscription()));
			return;
		}
		subscription.onFrame(peer, answer, now);
		planPolls(now);
		if (answer instanceof Status) {
			report(subscription);
			confirmEnd(peer);
		}
	}

	private void onInvitation(Peer peer, String topic, long now) {
		Subscription subscription = this.subscriptions.get(topic);
		if (subscription == null || subscription.hasEnded(peer)) {
			peer.send(new Cancel(topic, TopicFrame.NO_SUBSCRIPTION));
		}
		else {
			subscription.poll(peer, now);
			planPolls(now);
		}
	}

	private void onSummary(Summary summary, long now) {
		for (Subscription subscription : this.subscriptions.values()) {
			subscription.onSummary(summary, (now < this.eagerUntil) ? EAGER_PATIENCE_MS : PATIENCE_MS, now);
			report(subscription);
			if (subscription.needsPolls()) {
				planPolls(now);
			}
		}
	}

	private void confirmEnd(Peer peer) {
		if (peer.finishing && hasEnded(peer)) {
			peer.finishing = false;
			peer.send(new Finished());
		}
	}

	private boolean hasEnded(Peer peer) {
		return this.subscriptions.values().stream().allMatch((subscription) -> subscription.hasEnded(peer));
	}

	private void report(Subscription subscription) {
		if (this.state.selfMember().isPresent()) {
			subscription.report(this.completeAsOf);
		}
	}

	/** Handles each event of the cluster, in order. */
	@SuppressWarnings("ReferenceEquality") // the events of one change share their state
	public void onEvent(ClusterEvent event, long now) {
		if (event instanceof MemberRemovedEvent removal && !removal.member().id().equals(this.self.id)
				&& !removal.member().id().equals(this.announcedAs)) {
			onRemoved(removal, now);
		}
		// after a merge, a member that was removed may be in the same state again
		if (event.state() != this.state || event instanceof MemberRemovedEvent) {
			onState(event.state(), now);
		}
		checkFinished(now);
	}

	private void onState(ClusterState next, long now) {
		this.state = next;
		this.self.id = next.self();
		int known = this.peers.size();
		long unreachable = this.peers.values().stream().filter((peer) -> !peer.reachable).count();
		for (Member other : next.members()) {
			if (other.id().equals(next.self())) {
				onOwnMember(other, now);
			}
			else {
				processOf(other).ifPresent((process) -> onMember(other, process, now));
				noteCrash(other);
			}
		}
		boolean hubChanged = elect(now);
		boolean returned = this.peers.values().stream().filter((peer) -> !peer.reachable).count() < unreachable;
		if (returned && this.self.equals(this.elected)) {
			// the members learn what they have missed
			this.hub.request(now);
		}
		if (hubChanged || returned || this.peers.size() > known) {
			requestRound(now);
			planRetries(now);
		}
		if (this.subscriptions.values().stream().anyMatch(Subscription::needsPolls)) {
			planPolls(now);
		}
		loop(now);
		this.subscriptions.values().forEach(this::report);
	}

	private void noteCrash(Member other) {
		if (isReachable(other) || !MemberKind.of(other).passive()) {
			this.crashedUnused.remove(other.id());
		}
		else if (this.state.unreachable()
			.stream()
			.anyMatch((report) -> report.member().equals(other.id()) && report.evidence() == Evidence.CRASHED)) {
			this.crashedUnused.add(other.id());
		}
	}

	/**
	 * Chooses the hub: the leader, to which members are connected anyway, or else the
	 * oldest member. Returns whether it is another one.
	 */
	private boolean elect(long now) {
		Map<Peer, Member> reachable = new LinkedHashMap<>();
		for (Member member : this.state.members()) {
			Peer peer = member.id().equals(this.self.id) ? this.self : this.peers.get(member.id());
			if (peer != null && peer.reachable) {
				reachable.put(peer, member);
			}
		}
		Peer before = this.elected;
		this.elected = reachable.entrySet()
			.stream()
			.min(Map.Entry.comparingByValue(Comparator.comparing((Member any) -> isLeaving(any.status()))
				.thenComparing((any) -> !any.id().equals(this.state.leader()))
				.thenComparingInt((any) -> (any.upNumber() > 0) ? any.upNumber() : Integer.MAX_VALUE)
				.thenComparing(Member::id)))
			.map(Map.Entry::getKey)
			.orElse(null);
		this.hub.onMembers(reachable.keySet(), this.self.equals(this.elected), now);
		return !Objects.equals(before, this.elected);
	}

	private void onOwnMember(Member own, long now) {
		if (!own.id().equals(this.announcedAs)) {
			if (this.announcedAs != null) {
				NodeId any = Objects.requireNonNullElse(this.state.oldest(), own.id());
				this.subscriptions.values()
					.forEach((subscription) -> subscription.onUnknownLoss(any, Delivery.Cause.RETURNED));
			}
			this.announcedAs = own.id();
			this.output.announce(flagOf(this.self.process));
		}
		if (isLeaving(own.status())) {
			finish(now);
		}
	}

	private void onMember(Member other, long process, long now) {
		Peer peer = this.peers.get(other.id());
		if (peer != null) {
			update(peer, other);
			return;
		}
		// a process may be listed with two incarnations, of which the later one counts
		Optional<Peer> known = this.peers.values().stream().filter((any) -> any.process == process).findFirst();
		if (process == this.self.process
				|| known.filter((any) -> any.id.incarnation() > other.id().incarnation()).isPresent()) {
			return;
		}
		known.ifPresent(this::remove);
		Peer added = new Peer(process, other.id(), this.output::send);
		update(added, other);
		this.publisher.invite(added);
		this.peers.put(other.id(), added);
		this.subscriptions.values().forEach((subscription) -> subscription.onAppeared(added, now));
	}

	private void update(Peer peer, Member member) {
		peer.reachable = isReachable(member);
		if (!peer.endsEmpty && endsEmpty(member)) {
			peer.endsEmpty = true;
			this.subscriptions.values().forEach((subscription) -> subscription.onEndedEmpty(peer));
		}
	}

	private static boolean endsEmpty(Member member) {
		return member.metadata().entrySet().contains(ENDS_EMPTY);
	}

	private void onRemoved(MemberRemovedEvent removal, long now) {
		NodeId id = removal.member().id();
		boolean left = isLeaving(removal.previousStatus());
		Peer peer = this.peers.get(id);
		if (peer == null) {
			// it may have published before its flag arrived. A leave spreads the flag
			if (!this.crashedUnused.remove(id) && !left && !hasLeft()) {
				this.subscriptions.values()
					.forEach((subscription) -> subscription.onUnknownLoss(id, Delivery.Cause.REMOVED));
			}
		}
		else if (left && !hasEnded(peer)) {
			peer.leftAt = now;
			this.timeoutAt = Math.min(this.timeoutAt, now + this.stretch.applyAsLong(END_MARK_GRACE_MS));
			peer.reachable = false;
			this.publisher.onGone(peer);
		}
		else {
			remove(peer);
		}
	}

	private void remove(Peer peer) {
		this.peers.remove(peer.id);
		this.publisher.onGone(peer);
		for (Subscription subscription : this.subscriptions.values()) {
			if (subscription.onGone(peer) && !hasLeft()) {
				subscription.onRemoved(peer.id);
			}
		}
	}

	/**
	 * Polls, discards what has expired, and ends what has timed out.
	 * @param latest the state of the cluster, whose events may not have arrived yet
	 */
	public void onTick(ClusterState latest, long now) {
		this.publisher.expire(now);
		long grace = this.stretch.applyAsLong(END_MARK_GRACE_MS);
		this.peers.values()
			.stream()
			.filter((peer) -> peer.hasLeft() && (hasEnded(peer) || now - peer.leftAt >= grace))
			.toList()
			.forEach(this::remove);
		checkComplete(latest, now);
		if (now >= this.nextPollAt) {
			this.subscriptions.values().forEach((subscription) -> subscription.poll(now));
			boolean again = this.publisher.retainsMessages()
					|| this.subscriptions.values().stream().anyMatch(Subscription::needsPolls);
			this.nextPollAt = again ? now + POLL_INTERVAL_MS : OFF;
		}
		if (now >= this.retryAt) {
			this.retryAt = retry(now) ? now + nextRetryPause() : OFF;
		}
		this.hub.advance(now);
		loop(now);
		this.subscriptions.values().forEach(this::report);
		checkFinished(now);
		this.timeoutAt = this.peers.values()
			.stream()
			.filter(Peer::hasLeft)
			.mapToLong((peer) -> peer.leftAt + grace)
			.reduce((this.finishing && !this.finished) ? this.finishDeadline : OFF, Math::min);
	}

	/** Repeats the requests that lack an answer, and returns whether there are any. */
	private boolean retry(long now) {
		boolean waits = requestRound(now);
		waits |= this.publisher.inviteAgain();
		for (Subscription subscription : this.subscriptions.values()) {
			waits |= subscription.pollUnconfirmed(now);
		}
		waits |= requestConfirmations();
		return waits;
	}

	private void checkComplete(ClusterState latest, long now) {
		if (this.completeAsOf != now && isComplete(latest)) {
			this.completeAsOf = now;
		}
	}

	/** Behind an unreachable member, there may be further ones that are not known. */
	private boolean isComplete(ClusterState latest) {
		return latest.selfMember().isPresent() && latest.members()
			.stream()
			.allMatch((other) -> isReachable(other) && (other.id().equals(latest.self()) || processOf(other).isEmpty()
					|| this.peers.containsKey(other.id())));
	}

	/**
	 * Sends the remaining messages and the end marks, as soon as no reservation is open.
	 * If that takes too long, the node leaves without them, which causes gaps.
	 */
	public void finish(long now) {
		if (!this.finishing) {
			this.finishing = true;
			this.finishDeadline = now + FINISH_TIMEOUT_MS;
			this.timeoutAt = Math.min(this.timeoutAt, this.finishDeadline);
			advanceFinish(now);
		}
	}

	private void advanceFinish(long now) {
		if (this.finishing && this.reservations == 0 && !this.publisher.isClosed()) {
			this.publisher.close();
			loop(now);
			if (this.publisher.version() == 0
					&& this.state.selfMember().filter(TopicProtocol::canAnnounceEnd).isPresent()) {
				this.self.endsEmpty = true;
				this.output.announce(Map.ofEntries(ENDS_EMPTY));
			}
			requestConfirmations();
			planRetries(now);
		}
		checkFinished(now);
	}

	/** Metadata that precedes the leave spreads with it. */
	private static boolean canAnnounceEnd(Member own) {
		return !isLeaving(own.status());
	}

	/** Returns whether this process waits for the confirmation of its end marks. */
	private boolean requestConfirmations() {
		boolean waits = this.publisher.isClosed() && !this.finished;
		if (waits) {
			unconfirmed().forEach((peer) -> peer.send(new Finishing()));
		}
		return waits;
	}

	private void checkFinished(long now) {
		if (this.finishing && !this.finished && (now >= this.finishDeadline || isConfirmed())) {
			this.finished = true;
			this.output.onFinished();
		}
	}

	/** Without its flag, members would take the leave for that of a silent node. */
	private boolean isConfirmed() {
		return this.publisher.isClosed() && unconfirmed().findAny().isEmpty()
				&& this.state.selfMember()
					.map((own) -> processOf(own).isPresent() && endsEmpty(own) == this.self.endsEmpty)
					.orElse(true);
	}

	/** Returns whether this node has chosen to receive nothing further. */
	public boolean hasLeft() {
		return this.finishing && this.state.selfMember().isEmpty();
	}

	private Stream<Peer> unconfirmed() {
		return this.peers.values().stream().filter((peer) -> peer.reachable && !peer.finished && !this.self.endsEmpty);
	}

	/** Returns the size of the messages of a topic that this process retains. */
	public long retainedBytes(String topic) {
		return this.publisher.retainedBytes(topic);
	}

	/** Returns the number of members that are disregarded as too slow for a topic. */
	public int laggingMembers(String topic) {
		return this.publisher.laggingReaders(topic);
	}

	/** Returns the metadata of a process that uses topics. */
	public static Map<String, String> flagOf(long process) {
		return Map.of(FLAG, Long.toHexString(process));
	}

	public static boolean usesTopics(Member member) {
		return processOf(member).isPresent();
	}

	private static OptionalLong processOf(Member member) {
		String flag = member.metadata().get(FLAG);
		boolean valid = flag != null && !flag.isEmpty() && flag.length() <= 16
				&& flag.chars().allMatch(HexFormat::isHexDigit);
		return valid ? OptionalLong.of(HexFormat.fromHexDigitsToLong(flag)) : OptionalLong.empty();
	}

	private static boolean isReachable(Member member) {
		return member.reachable() && member.status() != MemberStatus.DOWN;
	}

	private static boolean isLeaving(@Nullable MemberStatus status) {
		return status == MemberStatus.LEAVING || status == MemberStatus.EXITING;
	}

}
