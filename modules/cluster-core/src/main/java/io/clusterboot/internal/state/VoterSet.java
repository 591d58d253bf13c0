package io.clusterboot.internal.state;

import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

import io.clusterboot.NodeAddress;
import io.clusterboot.QuorumMode;

/**
 * The voters of a group, and the rule for how many votes make the group primary. Any two
 * majorities have a vote in common, so that at most one group is primary at a time. The
 * mode NONE has no such guarantee.
 *
 * @param mode the quorum mode
 * @param addresses the voters; the first one decides if exactly half of them vote for a
 * group
 */
public record VoterSet(QuorumMode mode, List<NodeAddress> addresses) {

	/**
	 * Creates the set.
	 */
	public VoterSet {
		addresses = List.copyOf(addresses);
	}

	/**
	 * Returns this set without some voters.
	 * @param expired the voters to remove
	 * @return the remaining voters, in the same order
	 */
	public VoterSet without(Set<NodeAddress> expired) {
		return new VoterSet(this.mode, this.addresses.stream().filter((voter) -> !expired.contains(voter)).toList());
	}

	/**
	 * Returns whether votes make a group primary. More than half of the votes do. Exactly
	 * half of the votes do if they include the first voter and if none of these voters
	 * has restarted, as a restarted voter has forgotten which voter is the first.
	 * @param votes whether a voter votes for the group
	 * @param established whether a voter has been UP since it started
	 * @param witness whether the witness votes for the group. With n voters, it has n - 1
	 * votes: it needs one voter, and all voters suffice without it
	 * @return true if the votes are a majority
	 */
	public boolean isMajority(Predicate<NodeAddress> votes, Predicate<NodeAddress> established, boolean witness) {
		int all = this.addresses.size();
		int here = 0;
		for (NodeAddress address : this.addresses) {
			if (votes.test(address)) {
				here++;
			}
		}
		return switch (this.mode) {
			case NONE -> true;
			case WITNESS -> here == all ? all > 0 || witness : here > 0 && witness;
			case SEEDS -> 2 * here > all || (2 * here == all && (all == 0 || votes.test(this.addresses.get(0)))
					&& this.addresses.stream().filter(votes).allMatch(established));
		};
	}

	boolean decidesTie(NodeAddress voter) {
		return this.mode == QuorumMode.SEEDS && this.addresses.size() % 2 == 0 && this.addresses.indexOf(voter) == 0;
	}

}
