package io.clusterboot.spring.autoconfigure.actuate;

import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;

import io.clusterboot.ClusterState;
import io.clusterboot.DowningDecision;
import io.clusterboot.Evidence;
import io.clusterboot.ForeignCluster;
import io.clusterboot.Group;
import io.clusterboot.GroupSettings;
import io.clusterboot.Member;
import io.clusterboot.MemberLoad;
import io.clusterboot.MemberStatus;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.Unreachability;
import io.clusterboot.Voter;
import io.clusterboot.internal.health.KeyDelay;
import io.clusterboot.internal.health.UncallableMember;
import io.clusterboot.internal.publishing.KeyWait;
import io.clusterboot.internal.spring.endpoint.Harmless;
import io.clusterboot.ownership.OwnedKey;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;

/**
 * A description of the cluster as seen by one member, primarily intended for
 * serialization to JSON. Tools rely on the field names, so they must not change.
 *
 * @param name the name of the cluster
 * @param clusterId the id of the cluster; null if this node has not joined
 * @param view the version of the state, which increases with each change on this member
 * @param agreed whether all reachable members have seen this state
 * @param blockedBy the reasons why there is no agreement, or why this node has not joined
 * @param self the member that answers, or the node if it is not a member
 * @param leader the address of the leader; null if there is none
 * @param oldest the address of the oldest member; null if there is none
 * @param roleLeaders the address of the leader of each role
 * @param members all members
 * @param unreachable the members that are unreachable
 * @param suspected the members that some observers cannot reach, but too few for these
 * members to count as unreachable
 * @param foreignClusters other clusters with the same name that this member has found
 * recently
 * @param primary whether this member belongs to the primary group
 * @param voters the seed nodes, and whether their votes count for this member's group
 * @param witness {@code votes-here}, {@code votes-elsewhere} or {@code silent}; null if
 * the witness is not needed, or if another member is the leader of this group
 * @param settings the settings that must be the same on all members
 * @param singletons the singletons and the members that run them, sorted by name; null if
 * there is no leader that knows them
 * @param locks up to 100 held locks, starting with the one that has been held longest;
 * null if there is no leader that knows them
 * @param lastDecision the last removal of members by this member as the leader; null if
 * there was none
 * @param expiredVoters the seed nodes that are not in this group and whose votes have
 * expired
 * @param keysWait whether jobs, locks and entities wait although there is a leader,
 * because seed nodes are missing that might still be running them
 * @param keysWaitReason the cause of that wait and its remedy; null if there is no such
 * wait
 * @param uncallable the reachable members to which this member cannot open a connection
 * for messages
 * @param problems the problems of this member, followed by those of the other members
 * @param keysDelay why jobs, locks and entities wait until their former owners have
 * certainly stopped, and for how long; null if there is no such wait
 * @param nameConflicts a description of each name that applications use for different
 * code; null if there is no conflict
 */
public record ClusterDescriptor(@Harmless String name, @Harmless @Nullable String clusterId, long view, boolean agreed,
		List<String> blockedBy, @Harmless SelfDescriptor self, @Harmless @Nullable String leader,
		@Harmless @Nullable String oldest, @Harmless Map<String, String> roleLeaders, List<MemberDescriptor> members,
		@Harmless List<UnreachableDescriptor> unreachable, @Harmless List<UnreachableDescriptor> suspected,
		@Harmless List<ForeignClusterDescriptor> foreignClusters, boolean primary,
		@Harmless List<VoterDescriptor> voters, @Harmless @Nullable String witness,
		@Harmless SettingsDescriptor settings, @Harmless @Nullable List<OwnerDescriptor> singletons,
		@Nullable List<OwnerDescriptor> locks, @Harmless @Nullable DecisionDescriptor lastDecision,
		@Harmless List<VoterDescriptor> expiredVoters, boolean keysWait, @Harmless @Nullable String keysWaitReason,
		@Harmless List<UncallableDescriptor> uncallable, List<ProblemDescriptor> problems,
		@Harmless @Nullable String keysDelay,
		@Harmless @Nullable List<String> nameConflicts) implements OperationResponseBody {

	static final int MAX_LOCKS = 100;

	static ClusterDescriptor of(ClusterState state, @Nullable List<OwnedKey> owners, List<UncallableMember> uncallable,
			List<ProblemDescriptor> problems, @Nullable KeyDelay delay, List<String> nameConflicts,
			BinaryOperator<String> sanitizer) {
		Map<String, String> roleLeaders = new TreeMap<>();
		state.roleLeaders().forEach((role, leader) -> roleLeaders.put(role, leader.address().toString()));
		return new ClusterDescriptor(state.name(), (state.clusterId() != null) ? state.clusterId().toString() : null,
				state.view(), state.agreed(), state.blockedBy(), SelfDescriptor.of(state), address(state.leader()),
				address(state.oldest()), roleLeaders,
				state.members().stream().map((member) -> MemberDescriptor.of(member, sanitizer)).toList(),
				state.unreachable().stream().map(UnreachableDescriptor::of).toList(),
				state.suspected().stream().map(UnreachableDescriptor::of).toList(),
				state.foreignClusters().stream().map(ForeignClusterDescriptor::of).toList(), state.isPrimary(),
				state.group().voters().stream().map(VoterDescriptor::of).toList(),
				(state.group().witness() != null) ? lowerCase(state.group().witness()) : null,
				SettingsDescriptor.of(state.group()), singletons(owners), locks(owners),
				DecisionDescriptor.of(state.lastDecision()),
				state.expiredVoters().stream().map(VoterDescriptor::of).toList(), state.keysWait(),
				state.keysWait() ? KeyWait.describe(state) : null,
				uncallable.stream().map(UncallableDescriptor::of).toList(), problems,
				(delay != null) ? delay.describe() : null, nameConflicts.isEmpty() ? null : nameConflicts);
	}

	private static @Nullable List<OwnerDescriptor> singletons(@Nullable List<OwnedKey> owners) {
		return (owners == null) ? null : owners.stream().filter((key) -> !key.lock()).map(OwnerDescriptor::of).toList();
	}

	private static @Nullable List<OwnerDescriptor> locks(@Nullable List<OwnedKey> owners) {
		return (owners == null) ? null
				: owners.stream()
					.filter(OwnedKey::lock)
					.sorted(Comparator.comparing(OwnedKey::since))
					.limit(MAX_LOCKS)
					.map(OwnerDescriptor::of)
					.toList();
	}

	private static @Nullable String address(@Nullable NodeId id) {
		return (id != null) ? id.address().toString() : null;
	}

	private static String lowerCase(Enum<?> constant) {
		return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
	}

	private static String decimal(NodeId id) {
		// A string, because JavaScript numbers cannot represent 64 bits.
		return Long.toUnsignedString(id.incarnation());
	}

	/**
	 * A description of the process that returns the response, which may not be a member
	 * yet.
	 *
	 * @param address its address
	 * @param incarnation its incarnation, in decimal
	 * @param status its status; null if it is not a member
	 * @param roles its roles; empty if it is not a member
	 */
	public record SelfDescriptor(String address, String incarnation, @Nullable MemberStatus status, Set<String> roles) {

		static SelfDescriptor of(ClusterState state) {
			NodeId id = state.self();
			return state.selfMember()
				.map((member) -> new SelfDescriptor(id.address().toString(), decimal(id), member.status(),
						member.roles()))
				.orElseGet(() -> new SelfDescriptor(id.address().toString(), decimal(id), null, Set.of()));
		}

	}

	/**
	 * A description of a singleton or lock and its owner.
	 *
	 * @param name its name
	 * @param owner the address of the member that owns it
	 * @param since the time at which that member became the owner
	 * @param token the fencing token
	 */
	public record OwnerDescriptor(String name, @Harmless String owner, Instant since, long token) {

		static OwnerDescriptor of(OwnedKey key) {
			return new OwnerDescriptor(key.key(), key.owner().toString(), key.since(), key.token());
		}

	}

	/**
	 * A description of a member.
	 *
	 * @param address its address
	 * @param incarnation its incarnation, as a decimal string, because JavaScript cannot
	 * represent every 64-bit number
	 * @param status its status
	 * @param reachable whether it is reachable
	 * @param roles its roles
	 * @param upNumber its position in the order in which members became UP; 0 until it is
	 * UP
	 * @param appVersion the version of its application
	 * @param metadata its metadata
	 * @param load its load; null if it does not report one
	 */
	public record MemberDescriptor(@Harmless String address, @Harmless String incarnation, MemberStatus status,
			boolean reachable, @Harmless Set<String> roles, int upNumber, @Harmless String appVersion,
			Map<String, String> metadata, @Nullable LoadDescriptor load) implements OperationResponseBody {

		static MemberDescriptor of(Member member, BinaryOperator<String> sanitizer) {
			Map<String, String> metadata = new TreeMap<>();
			member.metadata().forEach((key, value) -> metadata.put(key, sanitizer.apply(key, value)));
			return new MemberDescriptor(member.address().toString(), decimal(member.id()), member.status(),
					member.reachable(), member.roles(), member.upNumber(), member.appVersion(), metadata,
					LoadDescriptor.of(member.load()));
		}

	}

	/**
	 * A description of the load that a member reports.
	 *
	 * @param heap the used share of the heap, from 0 to 1
	 * @param processCpu the share of all processors that the process uses, from 0 to 1
	 * @param systemCpu the share of all processors that the machine uses, from 0 to 1
	 * @param queueDelayMillis the time that messages wait for their handler, in ms
	 */
	public record LoadDescriptor(double heap, double processCpu, double systemCpu, double queueDelayMillis) {

		static @Nullable LoadDescriptor of(@Nullable MemberLoad load) {
			return (load != null) ? new LoadDescriptor(load.heapPermille() / 1000.0, load.processCpuPermille() / 1000.0,
					load.systemCpuPermille() / 1000.0, load.queueDelayMicros() / 1000.0) : null;
		}

	}

	/**
	 * A description of a member that other members cannot reach.
	 *
	 * @param member its address
	 * @param observedBy the addresses of the observers that cannot reach the member
	 * @param evidence the strongest evidence among the reports
	 */
	public record UnreachableDescriptor(String member, List<String> observedBy, Evidence evidence) {

		static UnreachableDescriptor of(Unreachability unreachability) {
			return new UnreachableDescriptor(unreachability.member().address().toString(),
					unreachability.observedBy().stream().map((observer) -> observer.address().toString()).toList(),
					unreachability.evidence());
		}

	}

	/**
	 * A description of a reachable member to which this member cannot connect.
	 *
	 * @param member its address
	 * @param since the time of the first failure, in ISO 8601
	 * @param cause the last failure
	 */
	public record UncallableDescriptor(String member, String since, String cause) {

		static UncallableDescriptor of(UncallableMember report) {
			return new UncallableDescriptor(report.member().address().toString(), report.since().toString(),
					report.cause());
		}

	}

	/**
	 * A description of something that is wrong on a member.
	 *
	 * @param type its kind, such as {@code split}. Later versions may add kinds
	 * @param member the address of the member that reports it
	 * @param message what is wrong, and for most types what to do. For {@code slow-work},
	 * {@code unread-ids} and {@code unread-deadlines}, the member's log says what to do
	 */
	public record ProblemDescriptor(@Harmless String type, @Harmless String member, String message) {
	}

	/**
	 * A description of a seed node and of its vote for the leader.
	 *
	 * @param address its address
	 * @param state {@code votes-here}, {@code votes-elsewhere}, {@code refuses} or
	 * {@code silent}
	 * @param since the time since which its vote has been missing, in ISO 8601; null if
	 * it is not missing
	 * @param expiresAt the time at which its vote expires, in ISO 8601; null if it is not
	 * known
	 */
	public record VoterDescriptor(String address, String state, @Nullable String since, @Nullable String expiresAt) {

		static VoterDescriptor of(Voter voter) {
			return new VoterDescriptor(voter.address().toString(), lowerCase(voter.state()), text(voter.since()),
					text(voter.expiresAt()));
		}

		private static @Nullable String text(@Nullable Instant instant) {
			return (instant != null) ? instant.toString() : null;
		}

	}

	/**
	 * A description of the settings that must be the same on all members.
	 *
	 * @param inForce the settings that all members use; null if this node has not joined
	 * @param wanted the settings of the members whose configuration differs, by address
	 */
	public record SettingsDescriptor(@Nullable GroupSettingsDescriptor inForce,
			Map<String, GroupSettingsDescriptor> wanted) {

		static SettingsDescriptor of(Group group) {
			Map<String, GroupSettingsDescriptor> wanted = new LinkedHashMap<>();
			group.wanted()
				.forEach((address, settings) -> wanted.put(address.toString(), GroupSettingsDescriptor.of(settings)));
			GroupSettings inForce = group.settings();
			return new SettingsDescriptor((inForce != null) ? GroupSettingsDescriptor.of(inForce) : null, wanted);
		}

	}

	/**
	 * The values of the settings that must be the same on all members.
	 *
	 * @param observers the value of {@code clusterboot.failure-detector.observers}
	 * @param quorumMode the value of {@code clusterboot.quorum.mode}
	 * @param seedNodes the value of {@code clusterboot.seed-nodes}, sorted
	 */
	public record GroupSettingsDescriptor(int observers, String quorumMode, List<String> seedNodes) {

		static GroupSettingsDescriptor of(GroupSettings settings) {
			return new GroupSettingsDescriptor(settings.observers(), lowerCase(settings.quorum()),
					settings.seedNodes().stream().map(NodeAddress::toString).toList());
		}

	}

	/**
	 * A description of a removal of unreachable members by the leader.
	 *
	 * @param at the time of the removal, in ISO 8601
	 * @param reason the reason
	 * @param down the addresses of the removed members
	 * @param reachableCount the number of members in the primary group
	 */
	public record DecisionDescriptor(String at, String reason, List<String> down, int reachableCount) {

		static @Nullable DecisionDescriptor of(@Nullable DowningDecision decision) {
			if (decision == null) {
				return null;
			}
			return new DecisionDescriptor(decision.at().toString(), decision.reason(),
					decision.down().stream().map((id) -> id.address().toString()).toList(), decision.reachableCount());
		}

	}

	/**
	 * A description of another cluster with the same name.
	 *
	 * @param clusterId its id
	 * @param contact the address of its member that was contacted last
	 * @param size the number of its members at that time
	 */
	public record ForeignClusterDescriptor(String clusterId, String contact, int size) {

		static ForeignClusterDescriptor of(ForeignCluster cluster) {
			return new ForeignClusterDescriptor(cluster.clusterId().toString(), cluster.contact().toString(),
					cluster.size());
		}

	}

}
