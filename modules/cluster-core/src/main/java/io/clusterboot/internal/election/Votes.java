package io.clusterboot.internal.election;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.internal.Validity;
import io.clusterboot.internal.protocol.Frame;
import io.clusterboot.internal.state.KeyVoters;
import io.clusterboot.internal.state.MemberRecord;
import io.clusterboot.internal.time.LeaseTimes;
import io.clusterboot.internal.time.Pacing;
import org.jspecify.annotations.Nullable;

/**
 * Requests and renews the votes of other members and of this node, while this node stands
 * for election. Times are monotonic ms.
 */
final class Votes {

	/**
	 * Pause after a rejected request or without a link: the obstacle may be short-lived.
	 */
	private static final long RETRY_MS = Pacing.RETRY.ms();

	/** Age at which the renewal of a vote is overdue. */
	static final long OVERDUE_MS = LeaseTimes.RENEWAL_MS + RETRY_MS;

	final SlowestAnswer slowest = new SlowestAnswer();

	private final LocalMembership membership;

	private final Peers peers;

	private final OwnVote own;

	private final Map<NodeId, Vote> votes = new TreeMap<>();

	private Set<NodeId> asked = Set.of();

	/** Answers to requests up to this time do not count. */
	private long discardedAt = Validity.NEVER;

	/** The number of the present or next {@link KeyTerm} of this incarnation. */
	private long term = 1;

	/** Requests from this time on are for {@link #term}. */
	private long termFrom = Validity.NEVER + 1;

	/** Until when {@link #term} is valid, if it has begun. */
	private long termUntil = Validity.NEVER;

	private long askFrom = Validity.NEVER;

	private long changes;

	Votes(LocalMembership membership, Peers peers, OwnVote own) {
		this.membership = membership;
		this.peers = peers;
		this.own = own;
	}

	/**
	 * Requests the votes that are due. Those of other members no longer count for the
	 * election. They still bind their voters, so they count for keys until they expire.
	 * @param leaseVersion see {@link Frame.VoteRequest#leaseVersion}
	 */
	void request(Set<NodeId> voters, long leaseVersion, long now) {
		if (!voters.equals(this.asked)) {
			this.asked = voters;
			this.changes++;
		}
		this.votes.entrySet().removeIf((entry) -> !voters.contains(entry.getKey()) && now >= entry.getValue().until());
		for (NodeId voter : voters) {
			Vote vote = this.votes.computeIfAbsent(voter, (id) -> new Vote(this.askFrom));
			if (now >= vote.askAt) {
				request(voter, vote, leaseVersion, now);
			}
		}
	}

	private void request(NodeId voter, Vote vote, long leaseVersion, long now) {
		KeyVoters keyVoters = this.own.keyVoters();
		int factor = this.membership.commonTimeoutFactor();
		if (factor != vote.askedFactor) {
			vote.askedFactor = factor;
			vote.askedFactorFrom = now + 1;
		}
		boolean heldBack = now < this.termUntil && vote.grantedAt != Validity.NEVER && now < vote.freeSince;
		Frame.VoteRequest request = new Frame.VoteRequest(now, this.term, leaseVersion, keyVoters.version(),
				(vote.keyVersion < keyVoters.version()) ? keyVoters : null, factor,
				heldBack ? this.membership.settings().timeoutFactor() : 0);
		vote.askAt = now + LeaseTimes.RENEWAL_MS;
		vote.awaitedSince = Math.min(vote.awaitedSince, now);
		if (voter.equals(this.membership.self())) {
			onVote(voter, this.own.answer(voter, request, true, now), now);
			return;
		}
		if (now >= vote.dialAt) {
			vote.dialAt = now + LeaseTimes.RENEWAL_MS;
			this.peers.dial(voter, now + this.membership.commonLeases().validity(), now);
		}
		if (!this.peers.trySend(voter, request)) {
			vote.askAt = now + RETRY_MS;
		}
	}

	/** A voter has answered. */
	void onVote(NodeId voter, Frame.Vote answer, long now) {
		Vote vote = this.votes.get(voter);
		if (vote == null || answer.sentAt() <= this.discardedAt) {
			return;
		}
		this.changes++;
		this.own.learn(answer.keyVoters());
		long sentAt = Math.min(now, answer.sentAt());
		this.slowest.onAnswer(sentAt, now);
		vote.answeredAt = Math.max(vote.answeredAt, sentAt);
		if (!answer.granted()) {
			vote.grantedAt = Validity.NEVER;
			vote.askAt = Math.min(vote.askAt, now + RETRY_MS);
		}
		else if (sentAt >= vote.grantedAt) {
			boolean continues = answer.ballot() == vote.ballot && vote.grantedAt >= this.termFrom;
			long freeSince = Validity.latest(now, -answer.freeFor());
			vote.freeSince = continues ? Math.min(vote.freeSince, freeSince) : freeSince;
			vote.ballot = answer.ballot();
			vote.keyVersion = answer.keyVersion();
			vote.grantedAt = sentAt;
			// the answer does not repeat the factor, and an earlier one may have been 1
			vote.factor = (sentAt >= vote.askedFactorFrom) ? vote.askedFactor : 1;
			vote.awaitedSince = Long.MAX_VALUE;
		}
	}

	/** Requests all votes again at a time, and none before. */
	void askFrom(long time) {
		this.askFrom = Math.max(this.askFrom, time);
		this.votes.values().forEach((vote) -> vote.askAt = this.askFrom);
	}

	/**
	 * The present votes no longer count for keys, so that each term has its own ballots.
	 */
	void beginNextTerm(long now) {
		this.term++;
		this.termUntil = Validity.NEVER;
		this.termFrom = now + 1;
		this.changes++;
		askFrom(this.termFrom);
	}

	void onTermRenewed(long until) {
		this.termUntil = until;
	}

	/** Releases all votes, so that the voters can vote for another leader at once. */
	void release(long now) {
		if (this.votes.isEmpty()) {
			return;
		}
		for (NodeId voter : this.votes.keySet()) {
			this.peers.trySend(voter, new Frame.VoteRelease());
		}
		this.own.onRelease(this.membership.self(), now);
		discard(now);
		this.votes.clear();
		this.asked = Set.of();
	}

	/** Forgets the votes of other members, whose age is unknown. */
	void discard(long now) {
		this.discardedAt = now;
		this.changes++;
		this.votes.keySet().retainAll(Set.of(this.membership.self()));
		askFrom(now + 1);
	}

	/** Rises whenever a vote changes. */
	long changes() {
		return this.changes;
	}

	/** The members that are asked. */
	Set<NodeId> asked() {
		return this.asked;
	}

	/** When the last request that a member granted was sent. */
	long grantedAt(NodeId voter) {
		Vote vote = this.votes.get(voter);
		return (vote != null) ? vote.grantedAt : Validity.NEVER;
	}

	/** Until when the last vote of a member is valid. */
	long validUntil(NodeId voter) {
		Vote vote = this.votes.get(voter);
		return (vote != null) ? vote.until() : Validity.NEVER;
	}

	/** For how long after its request any of the present votes is valid. */
	long longestValidity() {
		return new LeaseTimes(this.votes.values().stream().mapToInt((vote) -> vote.factor).max().orElse(1)).validity();
	}

	/** How long a leader whose votes have lapsed waits for late answers. */
	long lapseTimeout() {
		return this.membership.ownLeases().validity();
	}

	/**
	 * For how long requests to a member have been under way without any vote arriving. A
	 * vote that is late ends this time too. A member that is not asked never votes.
	 */
	long awaitedFor(NodeId voter, long now) {
		Vote vote = this.asked.contains(voter) ? this.votes.get(voter) : null;
		return now - ((vote != null) ? Math.min(vote.awaitedSince, now) : Validity.NEVER);
	}

	boolean isAsked(NodeAddress voter) {
		return voteAt(voter) != null;
	}

	boolean isValid(NodeAddress voter, long now) {
		Vote vote = voteAt(voter);
		return vote != null && now < vote.until();
	}

	boolean isRecent(NodeAddress voter, long now) {
		Vote vote = voteAt(voter);
		return vote != null && now - vote.grantedAt < OVERDUE_MS;
	}

	/** Whether a voter that is considered reachable does not answer. */
	boolean isSilent(NodeAddress voter, long now) {
		Vote vote = voteAt(voter);
		return vote != null && now - vote.answeredAt >= OVERDUE_MS;
	}

	private @Nullable Vote voteAt(NodeAddress voter) {
		MemberRecord record = this.membership.tables().members().at(voter);
		return (record != null && this.asked.contains(record.id())) ? this.votes.get(record.id()) : null;
	}

	/** The valid votes for the present or next {@link KeyTerm}. */
	List<KeyVote> forKeys(long now) {
		List<KeyVote> valid = new ArrayList<>();
		this.votes.forEach((voter, vote) -> {
			if (vote.grantedAt >= this.termFrom && now < vote.until() && vote.freeSince <= now) {
				valid.add(new KeyVote(voter, vote.until(), vote.ballot, vote.freeSince, vote.keyVersion, vote.factor));
			}
		});
		return valid;
	}

	/** The voters of the votes that meet a condition. */
	static List<NodeId> voters(List<KeyVote> votes, Predicate<KeyVote> filter) {
		return votes.stream().filter(filter).map(KeyVote::voter).toList();
	}

	/**
	 * When the next vote is to be requested, becomes overdue or expires.
	 * @param overdue whether overdue votes matter
	 */
	long deadline(boolean overdue, long now) {
		long deadline = Long.MAX_VALUE;
		for (NodeId voter : this.asked) {
			Vote vote = this.votes.get(voter);
			if (vote == null) {
				return now + 1;
			}
			deadline = Math.min(deadline, vote.askAt);
			if (now < vote.until()) {
				long overdueAt = vote.grantedAt + OVERDUE_MS;
				deadline = Math.min(deadline, (overdue && now < overdueAt) ? overdueAt : vote.until());
				deadline = (vote.freeSince > now) ? Math.min(deadline, vote.freeSince) : deadline;
			}
		}
		return deadline;
	}

	/**
	 * A vote that counts for keys.
	 *
	 * @param voter the voter
	 * @param until when the vote expires
	 * @param ballot see {@link Mandate}
	 * @param freeSince no other term has had the vote since then
	 * @param keyVersion the version of the key voters that the voter has acknowledged
	 * @param factor the timeout factor for which the voter has voted
	 */
	record KeyVote(NodeId voter, long until, long ballot, long freeSince, long keyVersion, int factor) {
	}

	/** The vote of a voter for this node. */
	private static final class Vote {

		private long askAt;

		private long dialAt = Validity.NEVER;

		/** When the last request that the voter granted was sent. */
		private long grantedAt = Validity.NEVER;

		/** When the last request that the voter answered was sent. */
		private long answeredAt = Validity.NEVER;

		/** When the first request after the arrival of the last vote was due. */
		private long awaitedSince = Long.MAX_VALUE;

		private long ballot;

		private long freeSince;

		private long keyVersion;

		/** The timeout factor of the last request that the voter granted. */
		private int factor = 1;

		/** The factor of all requests from {@link #askedFactorFrom} on. */
		private int askedFactor = 1;

		private long askedFactorFrom = Validity.NEVER;

		private Vote(long askAt) {
			this.askAt = askAt;
		}

		private long until() {
			return this.grantedAt + new LeaseTimes(this.factor).validity();
		}

	}

}
