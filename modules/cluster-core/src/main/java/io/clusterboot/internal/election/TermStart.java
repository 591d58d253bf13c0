package io.clusterboot.internal.election;

import java.util.Collection;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Predicate;

import io.clusterboot.NodeId;
import io.clusterboot.QuorumMode;
import io.clusterboot.internal.state.KeyVoters;
import org.jspecify.annotations.Nullable;

/**
 * The rule for when a leader may begin a {@link KeyTerm}, and what that term may assume
 * about earlier ones. {@link KeyAuthority} applies it. Times are monotonic ms.
 * <p>
 * The rule has to guarantee three things:
 * <ul>
 * <li>No two terms run at the same time.</li>
 * <li>The fencing tokens of a term are higher than those of all earlier terms.</li>
 * <li>A term claims no more about the past than its votes prove. <b>The default is to
 * assume that another term has lasted until now</b>, so that the leader waits for the
 * owners of that term.</li>
 * </ul>
 */
final class TermStart {

	private TermStart() {
	}

	static Decision decide(Support support, History history, long now) {
		// The beginning identifies a term within the process. With the same one, the part
		// that grants keys would take the new term for a continuation of the last one.
		if (history.lastBegunAt().stream().anyMatch((last) -> now <= last)) {
			return new Wait(Reason.LAST_TERM_HAS_JUST_BEGUN);
		}
		// A deleted lease can be taken while its former holder still relies on it.
		Witness.Tenure tenure = support.tenure();
		if (tenure != null && now < tenure.vacantSince()) {
			return new Wait(Reason.FORMER_HOLDER_MAY_LEAD);
		}
		// The version of the state that names this leader is its first token. The next
		// leader starts above it only if one of its voters has seen that state.
		if (!support.acknowledged()) {
			return new Wait(Reason.NO_ACKNOWLEDGEMENT);
		}
		// Both sides of a split can have a majority, as votes expire. The key voters do
		// not expire, any two of their quorums share a vote, and a vote is for one term
		// at a time. So no other term runs. These voters must have seen the state too.
		List<NodeId> voters = Votes.voters(support.votes(), (vote) -> support.hasSeen().test(vote.voter()));
		if (!support.needsNoQuorum() && !support.keyVoters().holds(voters, support.witnessVotes())) {
			return new Wait(Reason.NO_KEY_QUORUM);
		}
		// The lease may have had another holder since this node became the leader.
		long number = Math.max(history.groupVersion(), history.firstToken());
		if (tenure == null) {
			return new Begin(number, vacantSince(support, now), support.keyVoters(), history.lastToken());
		}
		// The next holder accepts any handover that names the token before its own. If
		// two terms shared a token, it could miss the owners of the second one. The node
		// asks only once, so that a store that repeats a token still gets a leader.
		boolean unused = isUnused(tenure.token(), history.lastToken());
		if (!unused && !history.askedForToken()) {
			return new AskForToken();
		}
		// Voters, as after a take-over, elect terms of which the witness knows nothing.
		boolean bypassed = history.hadVotersAt().stream().anyMatch((time) -> time > tenure.vacantSince());
		if (!unused || bypassed) {
			return new Begin(number, now, support.keyVoters(), OptionalLong.of(tenure.token()));
		}
		// Each earlier term has needed the lease, so none has outlasted its last holder.
		return new Begin(number, tenure.vacantSince(), support.keyVoters(), history.lastToken());
	}

	/** Ballots begin at 1, so the token 0 of an application's store cannot be one. */
	private static boolean isUnused(long token, OptionalLong used) {
		return token != 0 && !used.equals(OptionalLong.of(token));
	}

	/** Since when a quorum has voted for no other term. */
	private static long vacantSince(Support support, long now) {
		List<Votes.KeyVote> votes = support.votes();
		return votes.stream()
			.mapToLong(Votes.KeyVote::freeSince)
			.filter((time) -> isProof(support.keyVoters(), Votes.voters(votes, (vote) -> vote.freeSince() <= time)))
			.reduce(now, Math::min);
	}

	/**
	 * Whether each other term has needed the vote of one of some voters. A witness that
	 * breaks a tie does not count, as it does not state for which terms it has voted.
	 */
	static boolean isProof(KeyVoters electors, Collection<NodeId> voters) {
		return electors.current().seeds().mode() != QuorumMode.NONE && electors.holds(voters, false);
	}

	/**
	 * The present support of a leader.
	 *
	 * @param acknowledged whether a majority votes for it and has seen the current state
	 * @param keyVoters the key voters
	 * @param needsNoQuorum whether the settings give up the guarantee of the key voters
	 * @param votes the valid votes for the next term
	 * @param hasSeen whether a member has seen the current state
	 * @param witnessVotes whether the witness votes for it
	 * @param tenure its lease, if the witness votes for it as the only voter
	 */
	record Support(boolean acknowledged, KeyVoters keyVoters, boolean needsNoQuorum, List<Votes.KeyVote> votes,
			Predicate<NodeId> hasSeen, boolean witnessVotes, Witness.@Nullable Tenure tenure) {
	}

	/**
	 * What a leader knows about earlier terms.
	 *
	 * @param groupVersion the version of the state that names it as the leader
	 * @param firstToken the lowest fencing token that the witness allows
	 * @param lastBegunAt when its last term began
	 * @param lastToken the last token of the witness under which it has had a term
	 * @param askedForToken whether it has followed an {@link AskForToken} since that term
	 * @param hadVotersAt when its group last had voters
	 */
	record History(long groupVersion, long firstToken, OptionalLong lastBegunAt, OptionalLong lastToken,
			boolean askedForToken, OptionalLong hadVotersAt) {
	}

	/** What the leader does. */
	sealed interface Decision {

	}

	/** It has no term for now. */
	record Wait(Reason reason) implements Decision {
	}

	/** The clause of {@link #decide} that is not met. */
	enum Reason {

		LAST_TERM_HAS_JUST_BEGUN, FORMER_HOLDER_MAY_LEAD, NO_ACKNOWLEDGEMENT, NO_KEY_QUORUM

	}

	/** It releases the lease, in order to take it again with the next token. */
	record AskForToken() implements Decision {
	}

	/**
	 * It begins a term.
	 *
	 * @param number see {@link KeyTerm#number}
	 * @param vacantSince see {@link KeyTerm.Past#vacantSince}
	 * @param electors the key voters by which the term proves its past
	 * @param voidToken a token of the witness that proves nothing for this term
	 */
	record Begin(long number, long vacantSince, KeyVoters electors, OptionalLong voidToken) implements Decision {

		/** The mandate of the term while the witness is the only voter. */
		Mandate mandate(Witness.Tenure tenure) {
			return isUnused(tenure.token(), this.voidToken) ? Mandate.ofToken(tenure.token()) : Mandate.NONE;
		}

		/**
		 * The mandate of the term otherwise.
		 * @param votes the present votes, which the next term compares with its own
		 * @param firstVotes the first vote of each voter in this term
		 */
		Mandate mandate(List<Votes.KeyVote> votes, Collection<Votes.KeyVote> firstVotes) {
			List<Votes.KeyVote> first = List.copyOf(firstVotes);
			return new Mandate(votes.stream().map(Votes.KeyVote::ballot).toList(), (earlier) -> isProof(this.electors,
					Votes.voters(first, (vote) -> earlier.contains(vote.ballot() - 1))));
		}

	}

}
