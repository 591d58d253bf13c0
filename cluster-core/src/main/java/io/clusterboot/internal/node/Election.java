package io.clusterboot.internal.node;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

import io.clusterboot.MemberStatus;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.QuorumMode;
import io.clusterboot.Voter;
import io.clusterboot.internal.agreement.Leader;
import io.clusterboot.internal.detection.Verdict;
import io.clusterboot.internal.joining.PreviousIncarnation;
import io.clusterboot.internal.state.GroupState;
import io.clusterboot.internal.state.MemberRecord;
import io.clusterboot.internal.state.MemberTable;
import io.clusterboot.internal.state.Tables;
import io.clusterboot.internal.state.VoterSet;
import org.jspecify.annotations.Nullable;

/**
 * Elects the leader of a group; each node acts as voter and candidate. A voter votes for
 * one leader at a time, and the leader renews this vote like a lease. The candidate
 * requests the votes of all reachable voters, and that of the witness while a voter is
 * missing. Times are monotonic ms.
 */
final class Election {

	/** Validity of a vote, counted from the sending of the request. */
	private static final long VOTE_VALIDITY_MS = 2500;

	private static final long VOTE_RENEWAL_MS = 800;

	/**
	 * Pause after a rejected request or without a link: the obstacle may be short-lived.
	 */
	private static final long VOTE_RETRY_MS = 100;

	/**
	 * Age at which the renewal of a vote is overdue. The witness is requested soon after,
	 * so that its vote is there before the other one expires.
	 */
	private static final long OVERDUE_VOTE_MS = VOTE_RENEWAL_MS + VOTE_RETRY_MS;

	private static final long WITNESS_VALIDITY_MS = 10_000;

	/**
	 * Duration of the lease: 2 % longer than this node relies on it, for clocks that
	 * drift. Votes have the same margin.
	 */
	private static final Duration WITNESS_LEASE = Duration.ofMillis(10_200);

	private static final Duration WITNESS_TIMEOUT = Duration.ofMillis(2500);

	private static final long WITNESS_RENEWAL_MS = 3000;

	/** Pause after the witness has rejected a request. */
	private static final long WITNESS_RETRY_MS = 1000;

	/** The same pause while the former leader of this group may have the lease. */
	private static final long WITNESS_SUCCESSION_RETRY_MS = 250;

	/**
	 * Delay before a smaller group requests the witness, so that a larger one comes
	 * first. Longer than the pause between two requests.
	 */
	private static final long SMALLER_GROUP_DELAY_MS = 1500;

	/**
	 * Delay before the witness is requested while a reachable member does not vote. At
	 * the beginning of a split, both groups must notice it before the larger one can make
	 * its request.
	 */
	private static final long SILENT_VOTER_DELAY_MS = 10_000;

	/** How long a change to the witness mode keeps requesting the witness in advance. */
	private static final long WITNESS_CHANGE_MS = 1000;

	private final Membership membership;

	private final Links links;

	private @Nullable NodeId votedFor;

	private long votedUntil;

	private final Map<NodeId, Vote> votes = new TreeMap<>();

	private @Nullable Tables lastTables;

	private Verdict lastVerdict = Verdict.ALL_REACHABLE;

	private boolean candidate;

	/** The reachable voters and future voters, if this node is the candidate. */
	private Set<NodeId> votersToAsk = Set.of();

	/**
	 * Votes for requests up to this time do not count, as this node has released them.
	 */
	private long releasedAt = Long.MIN_VALUE;

	/** Since when the votes have been insufficient without the witness. */
	private long incompleteSince = Long.MAX_VALUE;

	/** Since when every voter without a valid vote has been known to be missing. */
	private long missingSince = Long.MAX_VALUE;

	/** Until when a change of the voters needs the witness. */
	private long awaitsWitnessUntil = Long.MIN_VALUE;

	private long askWitnessAt;

	private long witnessUntil = Long.MIN_VALUE;

	private long tickedAt;

	private long leaseRequests;

	/** The number of requests at the last release of the witness. */
	private long releasedAfter = -1;

	private long askedWitnessAt;

	/** The earliest time for the next request to the witness. */
	private long askWitnessFrom = Long.MIN_VALUE;

	/** The seed nodes that voted together with the witness at the last tick. */
	private List<NodeAddress> witnessedVoters = List.of();

	/**
	 * Whether most members were unreachable at the last tick, if there are no seed nodes.
	 */
	private boolean minority;

	/**
	 * The last known state of the witness; null while this node does not need it.
	 */
	private Voter.@Nullable State witness;

	Election(Membership membership, Links links, PreviousIncarnation previous) {
		this.membership = membership;
		this.links = links;
		this.votedFor = previous.votedFor();
		this.votedUntil = previous.votedUntil();
	}

	/** Whether this node is the candidate of its group. */
	boolean isCandidate() {
		Tables tables = this.membership.tables();
		Verdict verdict = this.membership.judge.verdict();
		if (tables != this.lastTables || verdict != this.lastVerdict) {
			this.lastTables = tables;
			this.lastVerdict = verdict;
			this.candidate = this.membership.self.equals(preferredCandidate());
			this.votersToAsk = this.candidate ? reachableVoters() : Set.of();
		}
		return this.candidate;
	}

	/**
	 * The member that this node votes for. A vote needs a direct link: without a leader
	 * and without a direct link to the candidate, it is the first voter with a direct
	 * link.
	 */
	private @Nullable NodeId preferredCandidate() {
		MemberTable members = this.membership.tables().members();
		Set<NodeId> unreachable = this.membership.judge.verdict().unreachable();
		NodeId candidate = Leader.candidate(members, unreachable);
		Set<NodeId> badLinks = this.membership.tables().row(this.membership.self).subjects().keySet();
		if (candidate == null || !badLinks.contains(candidate) || Leader.of(members, unreachable) != null) {
			return candidate;
		}
		return voters().stream()
			.sorted()
			.map(members::at)
			.filter((record) -> record != null && record.status() == MemberStatus.UP
					&& !unreachable.contains(record.id()) && !badLinks.contains(record.id()))
			.map(MemberRecord::id)
			.findFirst()
			.orElse(candidate);
	}

	/**
	 * The candidate that this node observes as a voter while there is no leader, to find
	 * out whether it can vote for it; null if there is none.
	 */
	@Nullable NodeId candidateToObserve() {
		MemberTable members = this.membership.tables().members();
		Set<NodeId> unreachable = this.membership.judge.verdict().unreachable();
		boolean votes = voters().contains(this.membership.self.address()) && Leader.of(members, unreachable) == null;
		NodeId candidate = votes ? Leader.candidate(members, unreachable) : null;
		return this.membership.self.equals(candidate) ? null : candidate;
	}

	boolean hasMajority(long now) {
		return isCandidate() && isMajority((voter) -> hasVoteOf(voter, now), now);
	}

	/**
	 * Until when this node keeps its majority, even if no voter answers from now on.
	 * {@link Long#MAX_VALUE} if it needs no votes.
	 */
	long majorityUntil(long now) {
		if (isMajority((voter) -> false, Long.MAX_VALUE)) {
			return Long.MAX_VALUE;
		}
		long until = lasts(this.witnessUntil, now) ? this.witnessUntil : now;
		for (Vote vote : this.votes.values()) {
			long end = vote.grantedAt + VOTE_VALIDITY_MS;
			until = lasts(end, until) ? end : until;
		}
		return until;
	}

	/** When the votes that are valid until {@link #majorityUntil} were requested. */
	long renewedAt(long until) {
		if (until == Long.MAX_VALUE) {
			return until;
		}
		boolean withoutWitness = isMajority((voter) -> hasVoteOf(voter, until - 1), Long.MAX_VALUE);
		long votedAt = until - VOTE_VALIDITY_MS;
		return withoutWitness ? votedAt : Math.min(votedAt, this.witnessUntil - WITNESS_VALIDITY_MS);
	}

	private boolean lasts(long end, long until) {
		return end > until && isMajority((voter) -> hasVoteOf(voter, end - 1), end - 1);
	}

	/**
	 * Whether this node keeps its majority after a change of the voters. If the change
	 * adds a witness, the change may have to wait for the vote of the witness.
	 */
	boolean keepsMajority(GroupState next, long now) {
		boolean keeps = next.isMajority((voter) -> hasVoteOf(voter, now),
				this.membership.tables().members()::hasFullMember, now < this.witnessUntil);
		boolean addsWitness = next.voters().mode() == QuorumMode.WITNESS && (isSeedless(next)
				|| this.membership.tables().members().group().voters().mode() != QuorumMode.WITNESS);
		if (!keeps && addsWitness) {
			this.awaitsWitnessUntil = now + WITNESS_CHANGE_MS;
		}
		return keeps;
	}

	/** Whether a majority votes for this node and has seen the current state. */
	boolean mayAct(long now) {
		MemberTable members = this.membership.tables().members();
		return isCandidate() && isMajority((voter) -> {
			MemberRecord record = members.at(voter);
			return hasVoteOf(voter, now) && record != null && hasSeen(record);
		}, now);
	}

	private boolean isMajority(Predicate<NodeAddress> votes, long now) {
		MemberTable members = this.membership.tables().members();
		return members.group().isMajority(votes, members::hasFullMember, now < this.witnessUntil);
	}

	/** Whether all voters are reachable and have seen the current state. */
	boolean isWithAllVoters() {
		return isCandidate() && !isSeedless() && voters().stream().allMatch((voter) -> {
			MemberRecord record = this.membership.tables().members().at(voter);
			return record != null && this.votersToAsk.contains(record.id()) && hasSeen(record);
		});
	}

	private boolean hasSeen(MemberRecord record) {
		return this.membership.seen().contains(this.membership.tables().members().indexOf(record.id()));
	}

	private boolean hasVoteOf(NodeAddress voter, long now) {
		return voteAge(voter, now) < VOTE_VALIDITY_MS;
	}

	private boolean hasRecentVoteOf(NodeAddress voter, long now) {
		return voteAge(voter, now) < OVERDUE_VOTE_MS;
	}

	private long voteAge(NodeAddress voter, long now) {
		Vote vote = voteOf(voter);
		return (vote != null) ? now - vote.grantedAt : Long.MAX_VALUE;
	}

	private @Nullable Vote voteOf(NodeAddress voter) {
		MemberRecord record = this.membership.tables().members().at(voter);
		return (record != null) ? this.votes.get(record.id()) : null;
	}

	private Collection<NodeAddress> voters() {
		return this.membership.tables().members().group().allVoters();
	}

	/** Requests the votes that are due, if this node is the candidate. */
	void tick(long now) {
		this.tickedAt = now;
		if (!isCandidate()) {
			release(now);
			return;
		}
		for (NodeId voter : this.votersToAsk) {
			request(voter, this.votes.computeIfAbsent(voter, (id) -> new Vote(this.releasedAt + 1)), now);
		}
		this.votes.keySet().retainAll(this.votersToAsk);
		requestWitness(now);
	}

	private Set<NodeId> reachableVoters() {
		MemberTable members = this.membership.tables().members();
		// future voters are included, so that their votes are there in time
		Set<NodeAddress> voters = new TreeSet<>(voters());
		voters.addAll(members.group().settings().seedNodes());
		voters.addAll(this.membership.settings.seedNodes());
		Set<NodeId> here = new TreeSet<>();
		for (NodeAddress voter : voters) {
			MemberRecord record = members.at(voter);
			if (record != null && !this.membership.isUnreachable(record.id())) {
				here.add(record.id());
			}
		}
		return here;
	}

	private void request(NodeId voter, Vote vote, long now) {
		if (now < vote.askAt) {
			return;
		}
		if (voter.equals(this.membership.self)) {
			boolean granted = grant(voter, now);
			vote.askAt = now + (granted ? VOTE_RENEWAL_MS : VOTE_RETRY_MS);
			vote.answeredAt = now;
			vote.grantedAt = granted ? now : vote.grantedAt;
			return;
		}
		if (now >= vote.dialAt) {
			vote.dialAt = now + VOTE_RENEWAL_MS;
			this.links.dial(voter, now + VOTE_VALIDITY_MS, now);
		}
		Link link = this.links.openTo(voter);
		vote.askAt = now + ((link != null) ? VOTE_RENEWAL_MS : VOTE_RETRY_MS);
		if (link != null) {
			this.links.send(link, new Frame.VoteRequest(now));
		}
	}

	/** As voter: a member requests the vote of this node. */
	void onVoteRequest(Link link, Frame.VoteRequest request, long now) {
		this.links.send(link, new Frame.Vote(request.sentAt(), grant(link.peer, now)));
	}

	private boolean grant(NodeId candidate, long now) {
		MemberTable members = this.membership.tables().members();
		NodeId before = this.votedFor;
		boolean free = now >= this.votedUntil || candidate.equals(before)
				|| (before != null && members.highestIncarnation(before.address()) > before.incarnation());
		boolean chosen = candidate.equals(preferredCandidate())
				|| candidate.equals(Leader.candidate(members, this.membership.judge.verdict().unreachable()));
		if (!free || !chosen) {
			return false;
		}
		this.votedFor = candidate;
		this.votedUntil = now + PreviousIncarnation.VOTE_BOUND_MS;
		return true;
	}

	/** As candidate: a voter has answered. */
	void onVote(Link link, Frame.Vote answer, long now) {
		Vote vote = this.votes.get(link.peer);
		if (vote == null || answer.sentAt() <= this.releasedAt) {
			return;
		}
		long sentAt = Math.min(now, answer.sentAt());
		vote.answeredAt = Math.max(vote.answeredAt, sentAt);
		if (answer.granted()) {
			vote.grantedAt = Math.max(vote.grantedAt, sentAt);
		}
		else {
			vote.grantedAt = Vote.NEVER;
			vote.askAt = Math.min(vote.askAt, now + VOTE_RETRY_MS);
		}
	}

	/** As voter: the leader no longer needs the vote of this node. */
	void onVoteRelease(NodeId leader) {
		if (leader.equals(this.votedFor)) {
			this.votedUntil = Long.MIN_VALUE;
		}
	}

	/**
	 * As candidate: releases all votes, so that the voters can vote for another leader at
	 * once.
	 */
	void release(long now) {
		releaseWitness(now);
		if (this.votes.isEmpty() && !isSeedless()) {
			return;
		}
		this.releasedAt = now;
		this.votes.keySet().forEach((voter) -> {
			Link link = this.links.openTo(voter);
			if (link != null) {
				this.links.send(link, new Frame.VoteRelease());
			}
		});
		this.votes.clear();
		onVoteRelease(this.membership.self);
		this.incompleteSince = Long.MAX_VALUE;
		this.missingSince = Long.MAX_VALUE;
		this.witness = isSeedless() ? null : this.witness;
	}

	/**
	 * Requests or renews the vote of the witness while it is needed. If the group loses
	 * further voters, another one may be larger now. Therefore the witness is released,
	 * and requested again with the delay of a smaller group.
	 */
	private void requestWitness(long now) {
		if (!needsWitness(now) || (hasLostVoter(now) && !isLargestGroup(now))) {
			releaseWitness(now);
			this.incompleteSince = Long.MAX_VALUE;
			this.missingSince = Long.MAX_VALUE;
			this.witness = null;
			return;
		}
		this.incompleteSince = Math.min(this.incompleteSince, now);
		boolean noticed = voters().stream().noneMatch((voter) -> isSilent(voter, now));
		this.missingSince = noticed ? Math.min(this.missingSince, now) : Long.MAX_VALUE;
		long due = noticed ? this.missingSince + SMALLER_GROUP_DELAY_MS : this.incompleteSince + SILENT_VOTER_DELAY_MS;
		if (isLargestGroup(now)) {
			// no other group can be larger, even if a reachable voter does not vote
			due = noticed ? this.missingSince : this.incompleteSince + OVERDUE_VOTE_MS;
		}
		this.askWitnessAt = Math.max(this.askWitnessFrom, (now < this.witnessUntil) ? now : due);
		if (now >= this.askWitnessAt) {
			this.askWitnessAt = now + WITNESS_RENEWAL_MS;
			this.askWitnessFrom = this.askWitnessAt;
			this.askedWitnessAt = now;
			this.membership.output.accept(new Output.AcquireLease(++this.leaseRequests, this.membership.settings.name(),
					this.membership.self, WITNESS_LEASE, WITNESS_TIMEOUT));
		}
	}

	/** Whether the cluster has no seed nodes, so that the witness is the only voter. */
	private boolean isSeedless() {
		return isSeedless(this.membership.tables().members().group());
	}

	private static boolean isSeedless(GroupState group) {
		return group.settings().seedNodes().isEmpty();
	}

	/**
	 * Whether this group has most of the seed nodes or, if there are none, of the
	 * members.
	 */
	private boolean isLargestGroup(long now) {
		if (isSeedless()) {
			return !this.membership.tables().members().group().isNew()
					&& 2 * this.membership.reachableCount() > this.membership.live().size();
		}
		Collection<NodeAddress> voters = voters();
		return 2 * voters.stream().filter((voter) -> hasRecentVoteOf(voter, now)).count() > voters.size();
	}

	/**
	 * Whether a seed node no longer votes, although it has not left. Without seed nodes,
	 * whether the group has just become a minority.
	 */
	private boolean hasLostVoter(long now) {
		if (isSeedless()) {
			boolean before = this.minority;
			this.minority = 2 * this.membership.reachableCount() < this.membership.live().size();
			return this.minority && !before && now < this.witnessUntil;
		}
		List<NodeAddress> before = this.witnessedVoters;
		this.witnessedVoters = (now < this.witnessUntil)
				? voters().stream().filter((voter) -> hasVoteOf(voter, now)).toList() : List.of();
		return now < this.witnessUntil && before.stream()
			.anyMatch((voter) -> !this.witnessedVoters.contains(voter) && voters().contains(voter)
					&& this.membership.tables().members().at(voter) != null);
	}

	/** Releases the witness, so that another group can obtain it at once. */
	private void releaseWitness(long now) {
		if (now < this.witnessUntil) {
			this.witnessUntil = Long.MIN_VALUE;
			this.witnessedVoters = List.of();
			// a request that is under way no longer counts
			this.releasedAfter = ++this.leaseRequests;
			this.askWitnessFrom = now;
			this.membership.output
				.accept(new Output.ReleaseLease(this.membership.settings.name(), this.membership.self));
		}
	}

	/**
	 * Whether the votes of the seed nodes are insufficient, and those of the reachable
	 * ones suffice together with the witness. After the votes of all seed nodes have
	 * expired, the witness decides alone until seed nodes are back.
	 */
	private boolean needsWitness(long now) {
		GroupState group = this.membership.tables().members().group();
		return now < this.awaitsWitnessUntil
				|| (hasWitness() && !group.isMajority((voter) -> hasRecentVoteOf(voter, now), (voter) -> true, false)
						&& group.isMajority((voter) -> voteOf(voter) != null, (voter) -> true, true));
	}

	private boolean hasWitness() {
		GroupState group = this.membership.tables().members().group();
		VoterSet former = group.formerVoters();
		return group.voters().mode() == QuorumMode.WITNESS || (former != null && former.mode() == QuorumMode.WITNESS);
	}

	/** Whether a voter that is considered reachable does not answer. */
	private boolean isSilent(NodeAddress voter, long now) {
		Vote vote = voteOf(voter);
		return vote != null && now - vote.answeredAt >= OVERDUE_VOTE_MS;
	}

	/** The witness has answered, or could not be reached. */
	void onLeaseAnswer(Input.LeaseAnswered answer, long now) {
		if (!answer.request().owner().equals(this.membership.self)) {
			return;
		}
		if (answer.request().number() != this.leaseRequests) {
			if (answer.acquired() && this.leaseRequests == this.releasedAfter) {
				// the store handled the request after the release
				this.membership.output
					.accept(new Output.ReleaseLease(this.membership.settings.name(), this.membership.self));
			}
			return;
		}
		if (answer.acquired()) {
			this.witnessUntil = this.askedWitnessAt + WITNESS_VALIDITY_MS;
			this.witness = Voter.State.VOTES_HERE;
			return;
		}
		boolean answers = answer.detail().isEmpty();
		if (answers) {
			this.witnessUntil = Long.MIN_VALUE;
			this.askWitnessFrom = now + WITNESS_RETRY_MS;
		}
		if (answers && isSeedless() && now < this.incompleteSince + WITNESS_VALIDITY_MS + WITNESS_RENEWAL_MS) {
			// the former leader is about to release the lease, or it is about to expire
			this.askWitnessFrom = now + WITNESS_SUCCESSION_RETRY_MS;
			return;
		}
		Voter.State state = answers ? Voter.State.VOTES_ELSEWHERE : Voter.State.SILENT;
		if (state == this.witness || hasMajority(now)) {
			return;
		}
		this.witness = state;
		String problem = answers
				? "The witness votes for another group. This group has no leader until the witness votes for it "
						+ "or the missing seed nodes are back"
				: "The witness does not answer while a seed node is missing: " + answer.detail()
						+ ". There is no leader until one of them is back or you use the take-over operation";
		if (isSeedless()) {
			problem = answers
					? "The witness votes for another group. This group has no leader until the groups merge or the other one stops"
					: "The witness does not answer: " + answer.detail()
							+ ". There is no leader until it is back or you use the take-over operation";
		}
		this.membership.notice(answers ? Output.Severity.WARN : Output.Severity.ERROR, "witness", problem);
	}

	/** The last known state of the witness; null if this node does not need it. */
	Voter.@Nullable State witness() {
		return this.witness;
	}

	/** When the next vote is to be requested or expires. */
	long deadline() {
		if (!this.candidate) {
			return Long.MAX_VALUE;
		}
		long deadline = (this.witnessUntil > this.tickedAt) ? this.witnessUntil : Long.MAX_VALUE;
		for (Vote vote : this.votes.values()) {
			deadline = Math.min(deadline, vote.askAt);
			long age = this.tickedAt - vote.grantedAt;
			if (age < VOTE_VALIDITY_MS) {
				boolean mayBecomeOverdue = age < OVERDUE_VOTE_MS && hasWitness();
				deadline = Math.min(deadline, vote.grantedAt + (mayBecomeOverdue ? OVERDUE_VOTE_MS : VOTE_VALIDITY_MS));
			}
		}
		return (this.incompleteSince != Long.MAX_VALUE) ? Math.min(deadline, this.askWitnessAt) : deadline;
	}

	/** The commitments that the next incarnation in this process has to keep. */
	PreviousIncarnation remember(List<NodeAddress> contacts) {
		return new PreviousIncarnation(contacts, this.votedFor, this.votedUntil);
	}

	/** The vote of a voter for this node. */
	private static final class Vote {

		private static final long NEVER = Long.MIN_VALUE / 2;

		private long askAt;

		private long dialAt = Long.MIN_VALUE;

		/** When the last request that the voter granted was sent. */
		private long grantedAt = NEVER;

		/** When the last request that the voter answered was sent. */
		private long answeredAt = NEVER;

		private Vote(long askAt) {
			this.askAt = askAt;
		}

	}

}
