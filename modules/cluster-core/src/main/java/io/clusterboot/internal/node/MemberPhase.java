package io.clusterboot.internal.node;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

import io.clusterboot.ClusterId;
import io.clusterboot.ClusterState;
import io.clusterboot.Group;
import io.clusterboot.GroupSettings;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.Voter;
import io.clusterboot.internal.agreement.Agreement;
import io.clusterboot.internal.election.Election;
import io.clusterboot.internal.election.KeyAuthority;
import io.clusterboot.internal.election.KeyTerm;
import io.clusterboot.internal.election.MissingVoters;
import io.clusterboot.internal.election.TakeOverRequest;
import io.clusterboot.internal.election.WitnessNotices;
import io.clusterboot.internal.joining.PreviousIncarnation;
import io.clusterboot.internal.joining.Rejection;
import io.clusterboot.internal.overlay.Overlay;
import io.clusterboot.internal.protocol.Frame;
import io.clusterboot.internal.protocol.Input;
import io.clusterboot.internal.protocol.Output;
import io.clusterboot.internal.state.Delta;
import io.clusterboot.internal.state.MemberRecord;
import io.clusterboot.internal.state.MemberTable;
import io.clusterboot.internal.state.NodeData;
import io.clusterboot.internal.state.Tables;
import io.clusterboot.internal.time.LeaseTimes;
import io.clusterboot.internal.time.Pacing;
import io.clusterboot.internal.time.Timing;
import io.clusterboot.settings.ClusterSettings;
import org.jspecify.annotations.Nullable;

/**
 * The second phase of a node: its time as a member. Owns all components of a member and
 * runs them in a fixed order after each input: {@link #settle}. Times are monotonic ms.
 */
final class MemberPhase implements FrameDispatcher.PeerDecisions, ClusterMerger.MergeDecisions {

	/** Limits how often one input can cause another verdict or leader action. */
	private static final int MAX_ROUNDS = 100;

	/** Minimum time between two snapshots that differ only in what blocks agreement. */
	private static final long SHOW_PAUSE_MS = Pacing.TURN.ms();

	final Membership membership;

	private final Links links;

	private final Gossiper gossiper;

	private final FailureDetector failureDetector;

	private final IndirectProbeResponder probeResponder;

	private final Handshakes handshakes;

	private final FrameDispatcher frames;

	private final Election election;

	private final MissingVoters missingVoters;

	private final KeyAuthority keys;

	private final TakeOverRequest takeOver;

	final Leadership leadership;

	private final SplitBrainResolver resolver;

	private final ClusterMerger merger;

	private final JoinRequestHandler joinRequests;

	private final Termination termination;

	private final FactorNotices factors;

	private long shownAt = Long.MIN_VALUE / 2;

	private Voter.@Nullable State shownWitness;

	private @Nullable String shownHolder;

	private @Nullable String shownWithheld;

	private boolean membersChanged;

	private boolean reportsChanged;

	private boolean changed = true;

	private long now;

	MemberPhase(ClusterSettings settings, Timing timing, NodeId self, ClusterId clusterId, RandomGenerator random,
			Consumer<Output> output, Calls calls, long firstLink, ProtocolListener listener, ValueInterner interner,
			PreviousIncarnation previous, long clockOffset, long listeningSince, long now) {
		this.now = now;
		this.membership = new Membership(settings, timing, self, clusterId, random, output, this::onTablesChanged,
				listener, interner, clockOffset);
		this.links = new Links(this.membership, firstLink);
		this.failureDetector = new FailureDetector(this.membership, this.links, now);
		this.election = new Election(this.membership, this.links, previous, timing::patience);
		this.termination = new Termination(this.membership, this.election);
		this.gossiper = new Gossiper(this.membership, this.links, timing::patience);
		this.probeResponder = new IndirectProbeResponder(this.membership, this.links, this.failureDetector);
		this.handshakes = new Handshakes(this.membership, this.links);
		this.frames = new FrameDispatcher(this.membership, this.links, this.handshakes, this.gossiper,
				this.failureDetector, this.probeResponder, this.election, this);
		this.missingVoters = new MissingVoters(this.membership);
		this.keys = new KeyAuthority(this.membership, this.election, this.missingVoters);
		this.takeOver = new TakeOverRequest(this.membership, this.links, this.keys);
		this.leadership = new Leadership(this.membership, this.election, this.missingVoters, this.keys, listeningSince,
				now);
		this.resolver = new SplitBrainResolver(this.membership, this.leadership, this.failureDetector::isCutOff,
				timing::stretch);
		this.merger = new ClusterMerger(this.membership, this.links, calls, this.missingVoters, this.election, this,
				now);
		this.joinRequests = new JoinRequestHandler(this.membership, this.merger);
		this.factors = new FactorNotices(this.membership);
	}

	/**
	 * Merges the initial state: that of the Welcome, or this node alone.
	 * @param former see {@link FormerFactor}
	 */
	void start(Delta state, LeaseTimes former) {
		this.membership.merge(state, null);
		this.factors.onJoined(former);
	}

	void onWakeUp(long now, long due) {
		this.now = now;
		this.failureDetector.onWakeUp(now, due);
	}

	void onFrame(long link, Frame frame) {
		this.frames.onFrame(link, frame, this.now);
	}

	/** Passes an input to the component that it concerns, if any. */
	void receive(Input input) {
		if (input instanceof Input.NetworkDelayed late) {
			this.failureDetector.onNetworkDelay(late.millis(), this.now);
			this.links.onNetworkDelay(late.millis());
		}
		else if (input instanceof Input.LinkClosed closed) {
			this.frames.onLinkClosed(closed.link(), closed.reason(), closed.detail(), this.now);
		}
		else if (input instanceof Input.CallReceived received) {
			this.joinRequests.onRequest(received.call(), received.request(), this.now);
		}
		else if (input instanceof Input.ContactPointsFound found) {
			this.merger.onContactPoints(found.addresses());
		}
		else if (input instanceof Input.LeaseAnswered answer) {
			this.election.onLeaseAnswer(answer, this.now);
		}
		else if (input instanceof Input.TokensUsed used) {
			this.election.onTokensUsed(used.highest());
		}
		else if (input instanceof Input.Resumed) {
			this.keys.end(this.now);
			this.election.onResumed(this.now);
			this.membership.onResumed();
		}
	}

	/** Gives up the missing voters, on request of an operator. */
	void takeOver() {
		this.leadership.takeOver();
		this.takeOver.start(this.now);
	}

	@Override
	public void onTakeOver() {
		this.keys.takeOver(this.now);
	}

	long leadsUntil() {
		return this.leadership.leadsUntil(this.now);
	}

	@Nullable KeyTerm keyTerm() {
		return this.keys.term();
	}

	/** Runs all components. Returns the cause if the membership has ended. */
	Output.@Nullable Terminated settle(long now) {
		this.now = now;
		// Direct calls, as a loop over an array takes a fifth of an idle node's time
		this.links.tick(now);
		this.handshakes.tick(now);
		this.failureDetector.tick(now);
		this.probeResponder.tick(now);
		this.gossiper.tick(now);
		this.leadership.tick(now);
		this.merger.tick(now);
		this.joinRequests.tick(now);
		this.takeOver.tick(now);
		this.factors.tick(now);
		this.changed |= this.merger.takeChange();
		Agreement before = this.leadership.agreement();
		int round = 0;
		do {
			updateVerdict();
			this.election.tick(this.now);
			this.keys.tick(this.leadership.isFirst(), this.now);
		}
		while ((this.leadership.act(this.now) || this.resolver.resolve(this.now)) && ++round < MAX_ROUNDS);
		this.changed |= this.missingVoters.takeChange() || this.election.witnessState() != this.shownWitness
				|| !Objects.equals(this.election.outsideHolder(), this.shownHolder)
				|| !Objects.equals(this.election.witnessWithheld(), this.shownWithheld);
		showAgreement(before);
		this.termination.check(this.leadership.primarySince() != Long.MAX_VALUE, this.now);
		if (this.termination.cause() != null) {
			this.joinRequests.close();
			this.keys.end(this.now);
			this.election.release(this.now);
			this.gossiper.flushAll();
			this.links.closeAll("this member is stopping");
		}
		else {
			this.gossiper.flush(this.now);
		}
		return this.termination.cause();
	}

	@Override
	public boolean isCalm() {
		return this.leadership.agreement().holds() && this.membership.judge.verdict().unreachable().isEmpty();
	}

	/**
	 * A change of agreement is visible to users at once; a change of its blockers at most
	 * every {@link #SHOW_PAUSE_MS}.
	 */
	private void showAgreement(Agreement before) {
		Agreement after = this.leadership.agreement();
		boolean flipped = before.holds() != after.holds();
		if (flipped || (!before.equals(after) && this.now - this.shownAt >= SHOW_PAUSE_MS)) {
			this.changed = true;
			this.shownAt = this.now;
		}
	}

	private void updateVerdict() {
		if (this.membersChanged) {
			this.membersChanged = false;
			this.handshakes.onMembersChanged(this.now, (link) -> this.frames.onLinkAccepted(link, this.now));
			updateNeighbours();
			this.membership.announceWantedSettings();
			this.reportsChanged = true;
		}
		if (this.reportsChanged || this.now >= this.membership.judge.deadline(this.now - 1)) {
			this.reportsChanged = false;
			boolean changedVerdict = this.membership.judge.judge(this.membership.tables(), this.membership.overlay(),
					this.failureDetector.judgesAlone(), this.now);
			if (changedVerdict) {
				this.changed = true;
				updateNeighbours();
			}
			this.missingVoters.update(this.now);
			this.merger.onMembersChanged();
			this.failureDetector.verify(this.membership.judge.verdict().unstable(), this.now);
		}
	}

	/** Determines the subjects and the links of this node after a change. */
	private void updateNeighbours() {
		MemberRecord own = this.membership.own();
		if (own == null) {
			return;
		}
		Overlay overlay = this.membership.overlay();
		Predicate<NodeId> unreachable = this.membership::isUnreachable;
		Set<NodeId> subjects = overlay.subjectsOf(own, unreachable);
		Set<NodeId> observers = overlay.observersOf(own, unreachable.negate());
		boolean cutOff = this.failureDetector.isCutOff();
		if (cutOff) {
			subjects.addAll(decisiveMembers());
		}
		NodeId candidate = this.election.candidateToObserve();
		if (candidate != null) {
			subjects.add(candidate);
		}
		this.failureDetector.observe(subjects, (id) -> cutOff || this.membership.isOrphaned(id), this.now);
		Set<NodeId> watched = new TreeSet<>(this.failureDetector.subjects());
		watched.addAll(subjects);
		this.links.setWanted(watched, observers, this.now);
		for (Link link : this.links.all()) {
			if (!this.membership.isLive(link.peer) && !link.open) {
				this.links.close(link, "the peer is no longer a member");
			}
		}
	}

	/**
	 * The voters and the leader: without them, the group of this node cannot be primary.
	 */
	private Set<NodeId> decisiveMembers() {
		MemberTable members = this.membership.tables().members();
		Set<NodeId> decisive = new TreeSet<>();
		for (NodeAddress voter : members.group().voters().addresses()) {
			MemberRecord record = members.at(voter);
			if (record != null) {
				decisive.add(record.id());
			}
		}
		NodeId leader = members.group().leader();
		if (leader != null && members.get(leader) != null) {
			decisive.add(leader);
		}
		decisive.remove(this.membership.self);
		return decisive;
	}

	@Override
	public void onRefused(NodeId peer, Rejection reason, String message) {
		if (reason == Rejection.REMOVED) {
			this.termination.onRemoved("rejected by " + peer.address() + ": " + message, peer.address());
		}
		else if (reason == Rejection.UNKNOWN_MEMBER || reason == Rejection.WRONG_INCARNATION
				|| reason == Rejection.FOREIGN_CLUSTER || reason == Rejection.NOT_A_MEMBER_YET) {
			this.merger.onUnexpectedAnswer(peer.address());
		}
	}

	@Override
	public void dissolve(ClusterId into, NodeAddress contact) {
		if (this.termination.cause() == null) {
			this.links.open().forEach((link) -> this.links.send(link, new Frame.Dissolve(into, contact)));
			this.termination.onDissolved("this cluster merged into cluster " + into, contact);
		}
	}

	@Override
	public void rejoin(String reason, NodeAddress contact) {
		this.termination.onDissolved(reason, contact);
	}

	long deadline() {
		long deadline = Math.min(this.termination.deadline(), this.membership.judge.deadline(this.now));
		deadline = Math.min(deadline, Math.min(this.election.deadline(), this.resolver.deadline()));
		deadline = Math.min(deadline, Math.min(this.keys.deadline(), this.takeOver.deadline()));
		deadline = Math.min(deadline, Math.min(this.links.deadline(), this.handshakes.deadline()));
		deadline = Math.min(deadline, Math.min(this.failureDetector.deadline(), this.probeResponder.deadline()));
		deadline = Math.min(deadline, Math.min(this.gossiper.deadline(), this.leadership.deadline()));
		return Math.min(deadline, Math.min(this.merger.deadline(), this.joinRequests.deadline()));
	}

	private void onTablesChanged(Tables.Changes changes, boolean members, @Nullable Link source) {
		this.termination.onOwnRecordChanged();
		this.gossiper.onTablesChanged(changes, source, this.now);
		this.membersChanged |= members;
		if (!changes.rows().isEmpty()) {
			this.reportsChanged = true;
			this.failureDetector.onRowsChanged(source, this.now);
		}
		this.changed = true;
	}

	boolean hasChanged() {
		return this.changed;
	}

	ProtocolState protocolState() {
		return this.membership.protocolState(this.leadership.agreement(), this.leadership.leads());
	}

	ClusterState snapshot(long view) {
		this.changed = false;
		this.membership.lastStatuses.clear();
		this.shownWitness = this.election.witnessState();
		this.shownHolder = this.election.outsideHolder();
		this.shownWithheld = this.election.witnessWithheld();
		Agreement agreement = this.leadership.agreement();
		return this.membership.membershipView()
			.toStateBuilder(this.membership.settings.name(), this.membership.self)
			.clusterId(this.membership.clusterId)
			.view(view)
			.agreed(agreement.holds())
			.blockedBy(blockedBy(agreement))
			.foreignClusters(this.merger.foreignClusters())
			.group(group())
			.expiredVoters(this.missingVoters.expired())
			.keysWait(this.membership.keysWait())
			.build();
	}

	private List<String> blockedBy(Agreement agreement) {
		if (!agreement.primary() && this.shownWithheld != null) {
			return Stream.concat(agreement.blockedBy().stream(), Stream.of(WitnessNotices.withheld(this.shownWithheld)))
				.toList();
		}
		if (agreement.primary() || this.shownWitness != Voter.State.VOTES_ELSEWHERE) {
			return agreement.holds() ? List.of() : agreement.blockedBy();
		}
		return Stream.concat(agreement.blockedBy().stream(), Stream.of(WitnessNotices.blockedBy(this.shownHolder)))
			.toList();
	}

	private Group group() {
		Map<NodeAddress, GroupSettings> wanted = new TreeMap<>();
		for (NodeData data : this.membership.tables().data()) {
			if (data.wanted() != null) {
				wanted.put(data.id().address(), data.wanted());
			}
		}
		return new Group(this.leadership.primarySince() != Long.MAX_VALUE,
				this.missingVoters.snapshot(this.leadership.notPrimarySince()),
				this.membership.tables().members().group().settings(), wanted, this.shownWitness);
	}

}
