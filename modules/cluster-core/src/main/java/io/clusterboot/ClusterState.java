package io.clusterboot;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

/**
 * An immutable snapshot of the cluster as one member sees it.
 */
public final class ClusterState {

	private final String name;

	private final @Nullable ClusterId clusterId;

	private final long view;

	private final boolean agreed;

	private final List<String> blockedBy;

	private final NodeId self;

	private final List<Member> members;

	private final List<Unreachability> unreachable;

	private final List<Unreachability> suspected;

	private final @Nullable NodeId leader;

	private final @Nullable NodeId oldest;

	private final Map<String, NodeId> roleLeaders;

	private final List<ForeignCluster> foreignClusters;

	private final Group group;

	private final List<Voter> expiredVoters;

	private final boolean keysWait;

	private final @Nullable DowningDecision lastDecision;

	/** An index, which is built at its first use. */
	private volatile @Nullable Map<NodeId, Member> membersById;

	private ClusterState(Builder from) {
		this.name = from.name;
		this.clusterId = from.clusterId;
		this.view = from.view;
		this.agreed = from.agreed;
		this.blockedBy = from.blockedBy;
		this.self = from.self;
		this.members = from.members;
		this.unreachable = from.unreachable;
		this.suspected = from.suspected;
		this.leader = from.leader;
		this.oldest = from.oldest;
		this.roleLeaders = from.roleLeaders;
		this.foreignClusters = from.foreignClusters;
		this.group = (from.group != null) ? from.group : from.defaultGroup();
		this.expiredVoters = from.expiredVoters;
		this.keysWait = from.keysWait;
		this.lastDecision = from.lastDecision;
	}

	/** Returns a builder with the state of a node that is in no cluster. */
	public static Builder builder(String name, NodeId self) {
		return new Builder(name, self);
	}

	/**
	 * Returns the state of a node that is not yet, or no longer, in a cluster.
	 * @param name the cluster's name
	 * @param self the node's id
	 * @param view the number of the snapshot
	 * @param blockedBy why the node is not in a cluster; empty if it left
	 * @return the state, without members
	 */
	public static ClusterState outside(String name, NodeId self, long view, List<String> blockedBy) {
		return builder(name, self).view(view).blockedBy(List.copyOf(blockedBy)).build();
	}

	/** Returns a builder with the values of this state. */
	public Builder toBuilder() {
		return new Builder(this);
	}

	/** Returns the name of the cluster. */
	public String name() {
		return this.name;
	}

	/** Returns the id of the cluster; null until this node has formed or joined one. */
	public @Nullable ClusterId clusterId() {
		return this.clusterId;
	}

	/**
	 * Returns the number of this snapshot on this member, which is one higher than the
	 * number of the previous snapshot; 0 before this node has joined.
	 */
	public long view() {
		return this.view;
	}

	/** Returns whether all reachable UP and LEAVING members have seen this state. */
	public boolean agreed() {
		return this.agreed;
	}

	/**
	 * Returns why there is no agreement, or why this node could not join yet, as text;
	 * empty when nothing is wrong.
	 */
	public List<String> blockedBy() {
		return this.blockedBy;
	}

	/** Returns the id of this member. */
	public NodeId self() {
		return this.self;
	}

	/**
	 * Returns all live members, sorted by id, without REMOVED ones; empty before this
	 * node has joined and after it has left.
	 */
	public List<Member> members() {
		return this.members;
	}

	/** Returns the members that are considered unreachable, sorted by id. */
	public List<Unreachability> unreachable() {
		return this.unreachable;
	}

	/**
	 * Returns the members that an observer cannot reach, for example because of a bad
	 * link, but that are still considered reachable. The list is sorted by id.
	 */
	public List<Unreachability> suspected() {
		return this.suspected;
	}

	/** Returns the leader of the cluster; null if there is none. */
	public @Nullable NodeId leader() {
		return this.leader;
	}

	/** Returns the oldest UP or LEAVING member; null if there is none. */
	public @Nullable NodeId oldest() {
		return this.oldest;
	}

	/**
	 * Returns the leader of each role that has one. After a pause of the process, the map
	 * can still name this member although another member has taken over. To find out
	 * whether this member leads a role now, call {@link Cluster#isLeader(String)}.
	 */
	public Map<String, NodeId> roleLeaders() {
		return this.roleLeaders;
	}

	/**
	 * Returns other clusters of the same name that this member has found recently, sorted
	 * by id.
	 */
	public List<ForeignCluster> foreignClusters() {
		return this.foreignClusters;
	}

	/**
	 * Returns this member's group, which tells whether it is the primary group and lists
	 * the voters.
	 */
	public Group group() {
		return this.group;
	}

	/**
	 * Returns the seed nodes that are not in this group and whose votes have expired. If
	 * these seed nodes still run, they are in another group.
	 */
	public List<Voter> expiredVoters() {
		return this.expiredVoters;
	}

	/**
	 * Returns whether jobs, locks and entities (the <em>keys</em>) wait although there is
	 * a leader. The work waits if the leader has a majority only because votes have
	 * expired, since the missing seed nodes may still run the same work. Those seed nodes
	 * have to return, or an operator has to {@linkplain Cluster#takeOver() take over}.
	 */
	public boolean keysWait() {
		return this.keysWait;
	}

	/**
	 * Returns the last decision in which this member, as the leader, declared members
	 * DOWN; null if this member has made no such decision.
	 */
	public @Nullable DowningDecision lastDecision() {
		return this.lastDecision;
	}

	/**
	 * Returns whether this member's group is the primary group.
	 * @return true for the primary group; false for any other group, and while this node
	 * is not a member
	 */
	public boolean isPrimary() {
		return this.group.primary();
	}

	/**
	 * Returns the member with an id.
	 * @param id address and incarnation
	 * @return the member; empty if this incarnation is not a member
	 */
	public Optional<Member> member(NodeId id) {
		Map<NodeId, Member> byId = this.membersById;
		if (byId == null) {
			byId = this.members.stream()
				.collect(Collectors.toMap(Member::id, (member) -> member, (first, second) -> first));
			this.membersById = byId;
		}
		return Optional.ofNullable(byId.get(id));
	}

	/**
	 * Returns the member at an address.
	 * @param address the address
	 * @return the newest incarnation at that address; empty if no member has the address
	 */
	public Optional<Member> member(NodeAddress address) {
		return this.members.stream()
			.filter((member) -> member.address().equals(address))
			.reduce((first, second) -> second);
	}

	/**
	 * Returns this member.
	 * @return the member; empty before this node has joined and after it was removed
	 */
	public Optional<Member> selfMember() {
		return member(this.self);
	}

	/**
	 * Returns the members with a role that can take work: those that are UP and
	 * reachable.
	 * @param role the role
	 * @return the members, sorted by id
	 */
	public List<Member> upMembers(String role) {
		return this.members.stream()
			.filter((member) -> member.status() == MemberStatus.UP && member.reachable() && member.hasRole(role))
			.toList();
	}

	/**
	 * Returns whether all members have announced a capability, whatever their status and
	 * reachability. A member without the capability can join at any time, as in a
	 * rollback.
	 * @param capability the capability
	 * @return true if all members have announced it; false while this node is not a
	 * member
	 */
	public boolean allSupport(Capability capability) {
		return !this.members.isEmpty() && this.members.stream().allMatch((member) -> member.supports(capability));
	}

	@Override
	public boolean equals(@Nullable Object other) {
		return this == other || (other instanceof ClusterState that && values().equals(that.values()));
	}

	@Override
	public int hashCode() {
		return values().hashCode();
	}

	/** Returns a short summary, so that events can be logged. */
	@Override
	public String toString() {
		return "ClusterState[name=" + this.name + ", view=" + this.view + ", members="
				+ this.members.stream().map((member) -> member.address() + " " + member.status()).toList() + "]";
	}

	private List<@Nullable Object> values() {
		return Arrays.asList(this.name, this.clusterId, this.view, this.agreed, this.blockedBy, this.self, this.members,
				this.unreachable, this.suspected, this.leader, this.oldest, this.roleLeaders, this.foreignClusters,
				this.group, this.expiredVoters, this.keysWait, this.lastDecision);
	}

	/**
	 * Builds a {@link ClusterState}. The builder keeps the collections that it receives
	 * and does not copy them.
	 */
	public static final class Builder {

		private final String name;

		private @Nullable ClusterId clusterId;

		private long view;

		private boolean agreed;

		private List<String> blockedBy = List.of();

		private final NodeId self;

		private List<Member> members = List.of();

		private List<Unreachability> unreachable = List.of();

		private List<Unreachability> suspected = List.of();

		private @Nullable NodeId leader;

		private @Nullable NodeId oldest;

		private Map<String, NodeId> roleLeaders = Map.of();

		private List<ForeignCluster> foreignClusters = List.of();

		private @Nullable Group group;

		private List<Voter> expiredVoters = List.of();

		private boolean keysWait;

		private @Nullable DowningDecision lastDecision;

		private Builder(String name, NodeId self) {
			this.name = name;
			this.self = self;
		}

		private Builder(ClusterState from) {
			this.name = from.name;
			this.clusterId = from.clusterId;
			this.view = from.view;
			this.agreed = from.agreed;
			this.blockedBy = from.blockedBy;
			this.self = from.self;
			this.members = from.members;
			this.unreachable = from.unreachable;
			this.suspected = from.suspected;
			this.leader = from.leader;
			this.oldest = from.oldest;
			this.roleLeaders = from.roleLeaders;
			this.foreignClusters = from.foreignClusters;
			this.group = from.group;
			this.expiredVoters = from.expiredVoters;
			this.keysWait = from.keysWait;
			this.lastDecision = from.lastDecision;
		}

		public Builder clusterId(@Nullable ClusterId clusterId) {
			this.clusterId = clusterId;
			return this;
		}

		public Builder view(long view) {
			this.view = view;
			return this;
		}

		public Builder agreed(boolean agreed) {
			this.agreed = agreed;
			return this;
		}

		public Builder blockedBy(List<String> blockedBy) {
			this.blockedBy = blockedBy;
			return this;
		}

		public Builder members(List<Member> members) {
			this.members = members;
			return this;
		}

		public Builder unreachable(List<Unreachability> unreachable) {
			this.unreachable = unreachable;
			return this;
		}

		public Builder suspected(List<Unreachability> suspected) {
			this.suspected = suspected;
			return this;
		}

		public Builder leader(@Nullable NodeId leader) {
			this.leader = leader;
			return this;
		}

		public Builder oldest(@Nullable NodeId oldest) {
			this.oldest = oldest;
			return this;
		}

		public Builder roleLeaders(Map<String, NodeId> roleLeaders) {
			this.roleLeaders = roleLeaders;
			return this;
		}

		public Builder foreignClusters(List<ForeignCluster> foreignClusters) {
			this.foreignClusters = foreignClusters;
			return this;
		}

		/** Sets the group. By default, the group is primary if there is a cluster id. */
		public Builder group(Group group) {
			this.group = group;
			return this;
		}

		public Builder expiredVoters(List<Voter> expiredVoters) {
			this.expiredVoters = expiredVoters;
			return this;
		}

		public Builder keysWait(boolean keysWait) {
			this.keysWait = keysWait;
			return this;
		}

		public Builder lastDecision(@Nullable DowningDecision lastDecision) {
			this.lastDecision = lastDecision;
			return this;
		}

		private Group defaultGroup() {
			return (this.clusterId != null) ? new Group(true, List.of(), null, Map.of()) : Group.NONE;
		}

		public ClusterState build() {
			return new ClusterState(this);
		}

	}

}
