package io.clusterboot.internal.state;

import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

import io.clusterboot.GroupSettings;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.QuorumMode;
import org.jspecify.annotations.Nullable;

/**
 * The state that all members of a group share in addition to the members themselves:
 * leader, voters and settings. Only the leader changes it; the higher version wins.
 *
 * @param version the version, which rises with each change; 0 before the first one
 * @param leader the member that has a majority of the votes; null if there is none
 * @param voters the current voters
 * @param formerVoters the voters before the last change, until majorities of both sets
 * have acknowledged it; null otherwise
 * @param settings the current settings
 */
public record GroupState(long version, @Nullable NodeId leader, VoterSet voters, @Nullable VoterSet formerVoters,
		GroupSettings settings) {

	/** The state of an empty table. */
	public static final GroupState INITIAL = new GroupState(0, null, new VoterSet(QuorumMode.NONE, List.of()), null,
			new GroupSettings(10, QuorumMode.NONE, List.of()));

	/**
	 * The difference between the versions of two leaders, if the clock of the second one
	 * is behind. A leader uses fewer fencing tokens in a short term. In a long one, its
	 * version is far behind the clock.
	 */
	private static final long TOKENS = 1L << 20;

	private static final long MICROS_PER_MS = 1000;

	private static final Comparator<VoterSet> VOTERS = Comparator.comparing(VoterSet::mode)
		.thenComparing(VoterSet::addresses, GroupState::compare);

	private static final Comparator<GroupSettings> SETTINGS = Comparator.comparingInt(GroupSettings::observers)
		.thenComparing(GroupSettings::quorum)
		.thenComparing(GroupSettings::seedNodes, GroupState::compare);

	private static final Comparator<GroupState> ORDER = Comparator.comparingLong(GroupState::version)
		.thenComparing(GroupState::leader, Comparator.nullsFirst(Comparator.naturalOrder()))
		.thenComparing(GroupState::voters, VOTERS)
		.thenComparing(GroupState::formerVoters, Comparator.nullsFirst(VOTERS))
		.thenComparing(GroupState::settings, SETTINGS);

	/**
	 * Returns the voters and, during a change, the former ones.
	 * @return the addresses of all nodes whose votes count
	 */
	public Collection<NodeAddress> allVoters() {
		if (this.formerVoters == null) {
			return this.voters.addresses();
		}
		Set<NodeAddress> all = new LinkedHashSet<>(this.voters.addresses());
		all.addAll(this.formerVoters.addresses());
		return all;
	}

	/**
	 * Returns whether a voter decides a tie, or is being replaced in this role.
	 * @param voter the address of a member
	 * @return true if half of the voters are no majority without it
	 */
	public boolean decidesTie(NodeAddress voter) {
		return this.voters.decidesTie(voter) || (this.formerVoters != null && this.formerVoters.decidesTie(voter)
				&& this.voters.mode() == this.formerVoters.mode());
	}

	/**
	 * Returns whether the group is as it was formed.
	 * @return true until the election of its first leader, or a change of its voters
	 */
	public boolean isNew() {
		return this.version <= 1 && this.leader == null;
	}

	/**
	 * Returns whether the group has never had a leader, even if its voters have changed.
	 * @return true until the election of its first leader
	 */
	public boolean hasHadNoLeader() {
		return this.version < TOKENS && this.leader == null;
	}

	/**
	 * Returns this state with a new leader, whose fencing tokens start from the version.
	 * It is not lower than the time of day in microseconds, because a cluster that forms
	 * anew has forgotten the former versions.
	 * @param leader the leader
	 * @param wallClock the time of day in ms
	 * @return the next version
	 */
	public GroupState withLeader(NodeId leader, long wallClock) {
		return withLeader(leader, wallClock, 0);
	}

	/**
	 * Returns this state with a new leader whose tokens have a further lower bound.
	 * @param leader the leader
	 * @param wallClock the time of day in ms
	 * @param firstToken the lowest token that the witness allows
	 * @return the next version
	 */
	public GroupState withLeader(NodeId leader, long wallClock, long firstToken) {
		long version = (this.version < Long.MAX_VALUE - TOKENS) ? this.version + TOKENS : this.version;
		return new GroupState(Math.max(Math.max(version, firstToken), wallClock * MICROS_PER_MS), leader, this.voters,
				this.formerVoters, this.settings);
	}

	/**
	 * Returns this state without a leader.
	 * @return the next version
	 */
	public GroupState withoutLeader() {
		return new GroupState(nextVersion(), null, this.voters, this.formerVoters, this.settings);
	}

	/**
	 * Returns this state with other voters. Until the change is {@link #committed}, the
	 * group needs majorities of the old and the new voters.
	 * @param voters the new voters
	 * @return the next version
	 */
	public GroupState withVoters(VoterSet voters) {
		return new GroupState(nextVersion(), this.leader, voters, this.voters, this.settings);
	}

	/**
	 * Returns this state after votes have expired. The remaining voters decide alone.
	 * @param voters the remaining voters
	 * @return the next version
	 */
	public GroupState withoutExpired(VoterSet voters) {
		return new GroupState(nextVersion(), null, voters, null, this.settings);
	}

	/**
	 * Returns this state after majorities of the old and the new voters have acknowledged
	 * a change.
	 * @return the next version
	 */
	public GroupState committed() {
		return new GroupState(nextVersion(), this.leader, this.voters, null, this.settings);
	}

	/**
	 * Returns this state with other settings.
	 * @param settings the new settings
	 * @return the next version
	 */
	public GroupState withSettings(GroupSettings settings) {
		return new GroupState(nextVersion(), this.leader, this.voters, this.formerVoters, settings);
	}

	/** The maximum is kept, as only a forged state can have it. */
	private long nextVersion() {
		return (this.version < Long.MAX_VALUE) ? this.version + 1 : this.version;
	}

	/**
	 * Returns whether votes make the group primary; see {@link VoterSet#isMajority}.
	 * @param votes whether a voter votes for the group
	 * @param established whether a voter has been UP since it started
	 * @param witness whether the witness votes for the group
	 * @return true if they are a majority of the current and, during a change, the former
	 * voters
	 */
	public boolean isMajority(Predicate<NodeAddress> votes, Predicate<NodeAddress> established, boolean witness) {
		return this.voters.isMajority(votes, established, witness)
				&& (this.formerVoters == null || this.formerVoters.isMajority(votes, established, witness));
	}

	/**
	 * Returns whether this state replaces another one. Two groups may create the same
	 * version; all members then choose the same of the two states.
	 * @param other another state
	 * @return true if this one is newer
	 */
	boolean replaces(GroupState other) {
		return ORDER.compare(this, other) > 0;
	}

	private static int compare(List<NodeAddress> some, List<NodeAddress> others) {
		for (int i = 0; i < Math.min(some.size(), others.size()); i++) {
			int order = some.get(i).compareTo(others.get(i));
			if (order != 0) {
				return order;
			}
		}
		return Integer.compare(some.size(), others.size());
	}

	Fingerprint hash() {
		return Hashes.group(this);
	}

	int maxBytes() {
		int weight = EncodedSizes.RECORD + ((this.leader != null) ? EncodedSizes.of(this.leader) : 0);
		weight += EncodedSizes.ofAddresses(this.voters.addresses())
				+ EncodedSizes.ofAddresses(this.settings.seedNodes());
		return weight + ((this.formerVoters != null) ? EncodedSizes.ofAddresses(this.formerVoters.addresses()) : 0);
	}

}
