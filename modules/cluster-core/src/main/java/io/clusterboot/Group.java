package io.clusterboot;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import io.clusterboot.Voter.State;
import org.jspecify.annotations.Nullable;

/**
 * The group of members that a member can reach. The record tells whether the group is the
 * primary group, who votes on that, and which settings are in force.
 *
 * @param primary whether this group has a majority of the votes; only such a group has
 * leaders, removes members and promotes joining members to UP
 * @param voters the voters, as far as this member sees them
 * @param settings the settings in force; null while this node is not a member
 * @param wanted the settings of members whose configuration differs from the settings in
 * force
 * @param witness the state of the witness's vote; null if this member does not need that
 * vote
 */
public record Group(boolean primary, List<Voter> voters, @Nullable GroupSettings settings,
		Map<NodeAddress, GroupSettings> wanted, @Nullable State witness) {

	/** The group of a node that is not a member. */
	public static final Group NONE = new Group(false, List.of(), null, Map.of());

	public Group {
		voters = List.copyOf(voters);
		wanted = Collections.unmodifiableMap(new TreeMap<>(wanted));
	}

	/**
	 * Creates a group that does not need the vote of a witness.
	 * @param primary whether this group has a majority of the votes
	 * @param voters the voters
	 * @param settings the settings in force; null while this node is not a member
	 * @param wanted the settings of members whose configuration differs
	 */
	public Group(boolean primary, List<Voter> voters, @Nullable GroupSettings settings,
			Map<NodeAddress, GroupSettings> wanted) {
		this(primary, voters, settings, wanted, null);
	}

	/** Returns the voters that do not vote for this group. */
	public List<Voter> missingVoters() {
		return this.voters.stream().filter((voter) -> voter.state() != State.VOTES_HERE).toList();
	}

}
