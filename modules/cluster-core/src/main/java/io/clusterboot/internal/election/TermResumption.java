package io.clusterboot.internal.election;

import java.util.Collection;
import java.util.List;
import java.util.OptionalLong;

import io.clusterboot.NodeId;
import io.clusterboot.internal.state.KeyVoters;

/**
 * The rule for when a {@link KeyTerm} continues after its votes have lapsed.
 * {@link KeyAuthority} applies it. Times are monotonic ms.
 * <p>
 * The leader grants and renews nothing during the lapse. <b>It continues only with the
 * proof that no other term has run meanwhile.</b> Then it still knows all owners, and its
 * tokens are still the highest, so a late renewal costs no more than its delay.
 */
final class TermResumption {

	private TermResumption() {
	}

	static Decision decide(Lapse lapse, Support support, long now) {
		// The settings allow terms of which the key voters know nothing.
		if (support.needsNoQuorum()) {
			return Decision.END;
		}
		// Each other term needs the lease, and taking it changes the token. A renewal
		// is confirmed only for the same token. A deputy that has tried to take the lease
		// promises only after such a renewal. So while the lease is valid under the same
		// token, no other node has had it. The holder decides when to give it up.
		KeyVoters keyVoters = support.keyVoters();
		if (lapse.token().isPresent() && keyVoters.holds(List.of(), true)) {
			if (!lapse.token().equals(support.token())) {
				return Decision.END;
			}
			return support.leads() ? Decision.CONTINUE : Decision.WAIT;
		}
		// Each other term needs one vote of this quorum, and none of these has counted
		// for another term since the lapse.
		List<NodeId> loyal = Votes.voters(support.votes(), (vote) -> vote.freeSince() <= lapse.since());
		if (support.leads() && TermStart.isProof(keyVoters, loyal)) {
			return Decision.CONTINUE;
		}
		// Safety does not depend on the rest. A wait would only delay the next term.
		boolean mayBeginAnew = support.leads()
				&& keyVoters.holds(Votes.voters(support.votes(), (vote) -> true), support.witnessVotes());
		boolean mayProve = TermStart.isProof(keyVoters, support.asked()) && now < lapse.giveUpAt();
		return (mayProve && !mayBeginAnew) ? Decision.WAIT : Decision.END;
	}

	/**
	 * A time in which a term lacks its votes.
	 *
	 * @param since until when the term was valid
	 * @param giveUpAt until when it waits for late voters
	 * @param token the token under which it ran, if the witness was the only voter
	 */
	record Lapse(long since, long giveUpAt, OptionalLong token) {
	}

	/**
	 * The present support of the leader.
	 *
	 * @param leads whether it has a majority
	 * @param keyVoters the key voters
	 * @param needsNoQuorum whether the settings give up the guarantee of the key voters
	 * @param votes the valid votes for the term
	 * @param asked the voters that it asks
	 * @param witnessVotes whether the witness votes for it
	 * @param token the token of the lease that it holds or still tries to renew
	 */
	record Support(boolean leads, KeyVoters keyVoters, boolean needsNoQuorum, List<Votes.KeyVote> votes,
			Collection<NodeId> asked, boolean witnessVotes, OptionalLong token) {
	}

	/** What happens to the term. */
	enum Decision {

		CONTINUE, WAIT, END

	}

}
