package io.clusterboot.internal.node;

import java.util.List;
import java.util.Set;
import java.util.SortedSet;

import io.clusterboot.MemberStatus;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.QuorumMode;
import io.clusterboot.internal.Validity;
import io.clusterboot.internal.agreement.Agreement;
import io.clusterboot.internal.agreement.Leader;
import io.clusterboot.internal.agreement.LeaderActions;
import io.clusterboot.internal.agreement.TombstoneCollector;
import io.clusterboot.internal.detection.Verdict;
import io.clusterboot.internal.election.Election;
import io.clusterboot.internal.election.KeyAuthority;
import io.clusterboot.internal.election.MissingVoters;
import io.clusterboot.internal.state.GroupState;
import io.clusterboot.internal.state.MemberRecord;
import io.clusterboot.internal.state.MemberTable;
import io.clusterboot.internal.state.SeenSet;
import io.clusterboot.internal.state.VoterSet;
import io.clusterboot.internal.time.Pacing;
import io.clusterboot.internal.time.PeerWait;
import org.jspecify.annotations.Nullable;

/**
 * Determines whether the members agree, and performs the actions of the leader. The
 * leader needs a majority of the votes, and agreement for most actions. In a group
 * without a majority, the candidate admits joining members as WEAKLY_UP and waits until
 * the missing votes expire. Times are monotonic ms.
 */
final class Leadership {

	/**
	 * Pause between two checks while agreement is missing, and between two collections of
	 * tombstones.
	 */
	private static final long RECHECK_PAUSE_MS = Pacing.ROUND.ms();

	/**
	 * How long a seed node must have accepted connections before its new group elects a
	 * leader. If all seed nodes were gone for a while, another group may have taken over,
	 * and invites them during this time. Most applications have been reachable for longer
	 * when they join.
	 */
	private static final long FORMATION_DELAY_MS = Pacing.ROUND.ms() + Pacing.RECHECK.ms();

	/**
	 * After this time without a majority, a candidate considers its group not primary,
	 * even if enough voters are members: its links to them may be broken.
	 */
	private static final PeerWait MAJORITY_TIMEOUT = PeerWait.AGREEMENT;

	/** Pause before a change of the voters is retried while their votes are missing. */
	private static final long VOTE_WAIT_MS = Pacing.RETRY.ms();

	private final Membership membership;

	private final Election election;

	private final MissingVoters missingVoters;

	private final KeyAuthority keys;

	private final TombstoneCollector tombstones = new TombstoneCollector();

	private final long startedAt;

	private final long mayLeadFrom;

	private Agreement agreement;

	private @Nullable MemberTable lastMembers;

	private @Nullable SeenSet lastSeen;

	private Verdict lastVerdict = Verdict.ALL_REACHABLE;

	private Set<NodeId> holding = Set.of();

	private boolean mayAct;

	/**
	 * Whether a change of the voters is postponed, as this leader would lose its
	 * majority.
	 */
	private boolean awaitsVotes;

	/** Whether leaving members stay, because a change of the key voters needs them. */
	private boolean keepsLeaving;

	private boolean primary;

	/** When the group last became primary or ceased to be. */
	private long primaryChangedAt;

	/** When this node last had a majority or was not the candidate. */
	private long majorityAt;

	private long lastAgreed;

	/** Whether the group has had no leader, or only this node. */
	private boolean first;

	private long collectAt;

	private long recheckAt = Long.MIN_VALUE;

	Leadership(Membership membership, Election election, MissingVoters missingVoters, KeyAuthority keys,
			long listeningSince, long now) {
		this.membership = membership;
		this.election = election;
		this.missingVoters = missingVoters;
		this.keys = keys;
		this.agreement = new Agreement(false, List.of(), 0, List.of());
		this.startedAt = now;
		// Only seed nodes are invited while they are starting. For any other node, the
		// time starts with its join.
		boolean invited = membership.settings.seedNodes().contains(membership.self.address());
		this.mayLeadFrom = (invited ? listeningSince : now) + FORMATION_DELAY_MS;
		this.primaryChangedAt = now;
		this.majorityAt = now;
		this.lastAgreed = now;
		this.collectAt = now;
	}

	Agreement agreement() {
		return this.agreement;
	}

	/** Whether this node was the leader and had the votes to act at the last check. */
	boolean leads() {
		return this.mayAct && this.membership.self.equals(this.membership.tables().members().group().leader());
	}

	/**
	 * Until when this node is the leader, even if it receives no further vote;
	 * {@link Validity#NEVER} if it is not.
	 */
	long leadsUntil(long now) {
		return (this.membership.isRecordedAsLeader() && this.election.hasMajority(now))
				? this.election.majorityUntil(now) : Validity.NEVER;
	}

	/** Whether the group has had no leader, or only this node. */
	boolean isFirst() {
		return this.first;
	}

	/** Since when the group has been primary, {@link Long#MAX_VALUE} if it is not. */
	long primarySince() {
		return this.primary ? this.primaryChangedAt : Long.MAX_VALUE;
	}

	/** Since when the group has not been primary, {@link Long#MAX_VALUE} if it is. */
	long notPrimarySince() {
		return this.primary ? Long.MAX_VALUE : this.primaryChangedAt;
	}

	/**
	 * Whether this node may write what only a leader may write: it has the votes of a
	 * majority that has seen the current state. A new group that includes all voters
	 * admits its members earlier, as no other group can gain a majority.
	 */
	boolean mayAct(long now) {
		return (this.membership.tables().members().group().isNew() && this.election.isWithAllVoters()) || mayLead(now);
	}

	private boolean mayLead(long now) {
		boolean isNew = this.membership.tables().members().group().isNew()
				&& !this.membership.settings.seedNodes().isEmpty() && !this.membership.wanted.seedNodes().isEmpty();
		return this.election.mayAct(now) && (!isNew || now >= this.mayLeadFrom);
	}

	/** Checks for agreement and acts on it. Returns whether the tables changed. */
	boolean act(long now) {
		if (this.election.hasWonChallenge(now)) {
			// needs no agreement, which would wait for the silent leader
			this.first = false;
			this.membership.update(withOwnLeadership(now));
			return true;
		}
		boolean lost = hasLostMajority(now);
		if (!hasChanged(now) && now < actAt() && !(lost && this.primary)) {
			return false;
		}
		SortedSet<NodeId> unreachable = this.lastVerdict.unreachable();
		MemberTable members = this.membership.tables().members();
		if (!this.membership.self.equals(members.group().leader())) {
			// Seed nodes whose votes have expired may have had a leader, unless they do
			// not run.
			this.first = members.group().hasHadNoLeader() && this.missingVoters.haveAllExpiredEnded();
		}
		boolean agreedUntilNow = this.agreement.holds();
		boolean candidate = this.election.isCandidate();
		observePrimary(!lost && Leader.isPrimary(members, unreachable), now);
		this.agreement = Agreement.of(members, this.membership.seen(), unreachable, this.holding,
				candidate ? this.mayAct : this.primary || isForming());
		if (this.agreement.holds() || agreedUntilNow) {
			this.lastAgreed = now;
		}
		this.recheckAt = now + RECHECK_PAUSE_MS;
		if (now < this.startedAt + FORMATION_DELAY_MS) {
			this.recheckAt = Math.min(this.recheckAt,
					(now < this.mayLeadFrom) ? this.mayLeadFrom : this.startedAt + FORMATION_DELAY_MS);
		}
		return candidate && (this.agreement.holds() ? lead(unreachable, now) : actWithoutAgreement(unreachable, now));
	}

	/**
	 * Whether this is a new group with all voters, which is about to elect its first
	 * leader.
	 */
	private boolean isForming() {
		GroupState group = this.membership.tables().members().group();
		return group.isNew() && group.voters().addresses().stream().allMatch(this.membership::isReachableAt);
	}

	/** A leader whose votes are late does not act, but stays until they are lost. */
	private boolean keepsMajority(long now) {
		return this.election.hasMajority(now) || this.keys.isLapsed();
	}

	private boolean hasLostMajority(long now) {
		boolean majority = keepsMajority(now);
		if (majority || !this.election.isCandidate()) {
			this.majorityAt = now;
		}
		else if (now - this.majorityAt >= this.membership.timing.of(MAJORITY_TIMEOUT)) {
			// the wait stays over if lateness extends it afterwards
			this.majorityAt = Validity.NEVER;
		}
		return !majority && (this.membership.self.equals(this.membership.tables().members().group().leader())
				|| this.majorityAt == Validity.NEVER);
	}

	private void observePrimary(boolean primary, long now) {
		if (primary != this.primary) {
			this.primary = primary;
			this.primaryChangedAt = now;
		}
	}

	/** Whether anything that agreement depends on has changed. */
	private boolean hasChanged(long now) {
		Set<NodeId> holding = this.membership.judge.holding(now);
		boolean mayAct = mayAct(now);
		boolean same = this.lastMembers == this.membership.tables().members() && this.lastSeen == this.membership.seen()
				&& this.lastVerdict == this.membership.judge.verdict() && this.holding.equals(holding)
				&& this.mayAct == mayAct && this.keepsLeaving == this.keys.isChanging();
		this.keepsLeaving = this.keys.isChanging();
		this.lastMembers = this.membership.tables().members();
		this.lastSeen = this.membership.seen();
		this.lastVerdict = this.membership.judge.verdict();
		this.holding = holding;
		this.mayAct = mayAct;
		return !same;
	}

	/**
	 * Acts on agreement. A new group promotes its first members at once, but has no
	 * leader before {@link #FORMATION_DELAY_MS} has passed.
	 */
	private boolean lead(Set<NodeId> unreachable, long now) {
		LeaderActions actions = LeaderActions.onAgreement(this.membership.tables(), this.membership.seen(), unreachable,
				this.membership.acknowledged(), this.membership.self, this.membership.settings,
				this.membership.wallClock(now));
		if (actions.group() != null && !this.membership.isRecordedAsLeader()) {
			actions = new LeaderActions(actions.updates(), actions.removed(), withOwnLeadership(now));
		}
		if (!this.membership.isRecordedAsLeader() || this.keepsLeaving) {
			actions = new LeaderActions(actions.updates(), withoutLeavingVoters(actions.removed()), actions.group());
		}
		GroupState next = actions.group();
		this.awaitsVotes = next != null && !this.election.keepsMajority(next, now);
		if (this.awaitsVotes) {
			this.recheckAt = now + VOTE_WAIT_MS;
		}
		return write((this.awaitsVotes || !mayLead(now)) ? actions.withoutGroup() : actions);
	}

	private GroupState withOwnLeadership(long now) {
		return this.membership.group()
			.withLeader(this.membership.self, this.membership.wallClock(now), this.election.firstToken());
	}

	/** A key voter that leaves votes until the others can do without it. */
	private List<NodeId> withoutLeavingVoters(List<NodeId> removed) {
		Set<NodeAddress> seeds = this.election.keyVoters().addresses();
		return removed.stream().filter((id) -> {
			MemberRecord record = this.membership.get(id);
			return record == null || record.status() != MemberStatus.EXITING || this.membership.isUnreachable(id)
					|| id.equals(this.membership.self) || !seeds.contains(id.address());
		}).toList();
	}

	private boolean actWithoutAgreement(Set<NodeId> unreachable, long now) {
		GroupState group = this.membership.tables().members().group();
		if (!keepsMajority(now)) {
			if (this.membership.self.equals(group.leader())) {
				this.membership.update(group.withoutLeader());
				return true;
			}
			VoterSet left = this.primary ? null : this.missingVoters.withoutExpired(this.primaryChangedAt, now);
			if (left != null) {
				expire(left);
				return true;
			}
			VoterSet back = this.missingVoters.returnedVoters();
			if (back != null) {
				this.membership.update(group.withVoters(back));
				return true;
			}
		}
		return now >= weaklyUpAt()
				&& write(LeaderActions.withoutAgreement(this.membership.tables().members(), unreachable));
	}

	/** Expires the votes of all missing voters at once, on request of an operator. */
	void takeOver() {
		if (!this.primary) {
			VoterSet present = this.missingVoters.presentVoters();
			expire(present.addresses().isEmpty() ? ownVote(present.mode()) : present);
		}
	}

	private VoterSet ownVote(QuorumMode mode) {
		return new VoterSet(mode, List.of(this.membership.self.address()));
	}

	/**
	 * Removes the votes of missing voters. If no voter is left, this node is the only
	 * voter until a seed node is back.
	 */
	private void expire(VoterSet left) {
		GroupState group = this.membership.tables().members().group();
		boolean alone = left.addresses().isEmpty() && left.mode() != QuorumMode.WITNESS;
		this.membership.update(group.withoutExpired(alone ? ownVote(left.mode()) : left));
	}

	private boolean write(LeaderActions actions) {
		if (actions.isEmpty()) {
			return false;
		}
		this.membership.listener.onLeaderActions(this.membership.protocolState(this.agreement, this.mayAct), actions);
		this.membership.apply(actions);
		return true;
	}

	/** When the next check is due without any change. */
	private long actAt() {
		boolean isNew = this.membership.tables().members().group().isNew();
		return (this.agreement.holds() && !isNew && !this.awaitsVotes) ? Long.MAX_VALUE : this.recheckAt;
	}

	/**
	 * When joining members become WEAKLY_UP. In a group that is primary or forming, that
	 * is after a long time without agreement. In any other group it is at once, except
	 * during the formation of a new group.
	 */
	private long weaklyUpAt() {
		boolean agreesSoon = this.primary || isForming();
		return agreesSoon ? this.lastAgreed + this.membership.settings.weaklyUpAfter().toMillis()
				: this.startedAt + FORMATION_DELAY_MS;
	}

	/** Does what is due. */
	void tick(long now) {
		if (now >= this.collectAt) {
			this.collectAt = now + RECHECK_PAUSE_MS;
			TombstoneCollector.Forgettable forgettable = this.tombstones.observe(this.membership.tables().members(),
					this.membership.seen(), now);
			if (!forgettable.tombstones().isEmpty()) {
				this.membership.forget(forgettable);
			}
		}
	}

	/** When something is due next; {@link Long#MAX_VALUE} for never. */
	long deadline() {
		long deadline = actAt();
		boolean hasTombstones = !this.membership.tables().members().tombstones().isEmpty();
		return hasTombstones ? Math.min(deadline, this.collectAt) : deadline;
	}

}
