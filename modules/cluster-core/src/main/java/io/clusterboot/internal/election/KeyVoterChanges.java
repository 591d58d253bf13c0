package io.clusterboot.internal.election;

import java.util.Comparator;
import java.util.List;

import io.clusterboot.MemberStatus;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.internal.Validity;
import io.clusterboot.internal.protocol.Output;
import io.clusterboot.internal.state.GroupState;
import io.clusterboot.internal.state.KeyVoters;
import io.clusterboot.internal.state.MemberRecord;
import io.clusterboot.internal.time.PeerWait;

/**
 * Adapts the {@link KeyVoters} to the members, while this node is the leader. Times are
 * monotonic ms.
 */
final class KeyVoterChanges {

	/**
	 * How long a take-over waits for the election that it has made possible. Lateness
	 * does not extend it, as the operator's statement ages.
	 */
	private static final PeerWait TAKE_OVER = PeerWait.ELECTION;

	private final LocalMembership membership;

	private final Election election;

	private final MissingVoters missingVoters;

	private long takeOverUntil = Validity.NEVER;

	KeyVoterChanges(LocalMembership membership, Election election, MissingVoters missingVoters) {
		this.membership = membership;
		this.election = election;
		this.missingVoters = missingVoters;
	}

	/** Whether the last change is not committed, although the asked members could. */
	boolean isPending() {
		KeyVoters known = this.election.own.keyVoters();
		return known.former() != null && known.mayCommit(this.election.votes.asked(), true);
	}

	/** An operator has stated that the missing voters have ended. */
	void takeOver(long now) {
		this.takeOverUntil = now + this.membership.timing().configured(TAKE_OVER.baseMs());
	}

	/** A take-over is no longer needed, and must not count for a later split. */
	void onTermBegun() {
		this.takeOverUntil = Validity.NEVER;
	}

	/**
	 * Commits the last change, or begins the next one. Only a leader with a term may.
	 * @return whether the key voters have changed
	 */
	boolean adapt(KeyTerm term, List<Votes.KeyVote> votes, long now) {
		KeyVoters known = this.election.own.keyVoters();
		boolean witness = this.election.hasWitnessVote(now);
		if (!known.holds(Votes.voters(votes, (vote) -> true), witness)) {
			return false;
		}
		// the changes of a later leader replace those that an earlier one has left undone
		long version = Math.max(known.version() + 1, term.number());
		KeyVoters next = known;
		if (known.former() != null) {
			if (!known.mayCommit(Votes.voters(votes, (vote) -> vote.keyVersion() >= known.version()), witness)) {
				return false;
			}
			next = known.committed(version);
		}
		List<NodeId> staying = staying(votes, known);
		next = next.next(version, this.membership.group().settings(), staying, leaving(votes), witness);
		if (next.isTakenOver() || !next.areThoseOf(this.membership.wanted())) {
			next = next.passedOn(version, staying, this.membership.self(), witness);
		}
		if (next.version() == known.version()) {
			return false;
		}
		this.election.own.learn(next);
		this.election.votes.askFrom(now);
		return true;
	}

	/**
	 * The voter that decides a tie in the election comes first, or else the present one.
	 */
	private List<NodeId> staying(List<Votes.KeyVote> votes, KeyVoters known) {
		List<NodeAddress> order = this.membership.group().voters().addresses();
		List<NodeId> core = known.current().core();
		return Votes
			.voters(votes,
					(vote) -> this.membership.isStaying(vote.voter())
							&& this.election.votes.asked().contains(vote.voter()))
			.stream()
			.sorted(Comparator.comparing((NodeId voter) -> order.indexOf(voter.address()) != 0)
				.thenComparing((voter) -> core.indexOf(voter) != 0))
			.toList();
	}

	private List<NodeAddress> leaving(List<Votes.KeyVote> votes) {
		return votes.stream().map(Votes.KeyVote::voter).filter((voter) -> {
			MemberRecord record = this.membership.get(voter);
			return record != null
					&& (record.status() == MemberStatus.LEAVING || record.status() == MemberStatus.EXITING);
		}).map(NodeId::address).toList();
	}

	private void reportExpiredTakeOver() {
		if (this.takeOverUntil != Validity.NEVER) {
			this.takeOverUntil = Validity.NEVER;
			this.membership.notice(Output.Severity.WARN, "take-over",
					"The take-over has expired before the votes of the present seed nodes counted, "
							+ "so singletons and locks still wait. Repeat the command. After a start, a vote can take 10 s times the present or former timeout factor");
		}
	}

	/** Whether seed nodes are missing, and each of them has provably ended. */
	private boolean haveMissingVotersEnded() {
		KeyVoters known = this.election.own.keyVoters();
		List<NodeAddress> missing = known.current()
			.seeds()
			.addresses()
			.stream()
			.filter((voter) -> !this.election.votes.isAsked(voter))
			.toList();
		return !missing.isEmpty() && missing.stream().allMatch(this.missingVoters::hasEnded);
	}

	/**
	 * Lets the present seed nodes decide, or this node if there are none, provided that
	 * the missing ones are known to have ended.
	 */
	void shrinkIfEnded(long now) {
		if (now >= this.takeOverUntil && !haveMissingVotersEnded()) {
			reportExpiredTakeOver();
			return;
		}
		GroupState group = this.membership.group();
		List<NodeId> seeds = this.election.votes.asked()
			.stream()
			.filter((voter) -> group.settings().seedNodes().contains(voter.address()))
			.toList();
		if (Votes.voters(this.election.votes.forKeys(now), (vote) -> true).containsAll(seeds)) {
			this.takeOverUntil = Validity.NEVER;
			this.election.own
				.learn(KeyVoters.takenOver(Math.max(this.election.own.keyVoters().version() + 1, group.version()),
						group.settings(), seeds.isEmpty() ? List.of(this.membership.self()) : seeds));
			// the ballots so far do not prove what the missing voters have done
			this.election.votes.beginNextTerm(now);
		}
	}

}
