package io.clusterboot.internal.agreement;

import java.util.Comparator;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

import io.clusterboot.MemberStatus;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.internal.state.GroupState;
import io.clusterboot.internal.state.MemberRecord;
import io.clusterboot.internal.state.MemberTable;
import org.jspecify.annotations.Nullable;

/**
 * Determines the leader of a group, and the candidate that its voters vote for.
 */
public final class Leader {

	private Leader() {
	}

	/**
	 * Returns the leader of the primary group.
	 * @param members the members table
	 * @param unreachable the unreachable members
	 * @return the member that has a majority of the votes; null if it is unreachable or
	 * if there is none
	 */
	public static @Nullable NodeId of(MemberTable members, Set<NodeId> unreachable) {
		NodeId leader = members.group().leader();
		return (leader != null && isReachable(members.get(leader), unreachable)) ? leader : null;
	}

	/**
	 * Returns the member that the voters of a group vote for. The current leader keeps
	 * its votes while it is UP and reachable, so that a returning member does not replace
	 * it. Otherwise the UP member with the lowest address is the candidate; without an UP
	 * member, it is chosen among the LEAVING, WEAKLY_UP, JOINING and EXITING ones, in
	 * this order.
	 * @param members the members table
	 * @param unreachable the unreachable members
	 * @return the candidate; null if all members are DOWN or unreachable
	 */
	public static @Nullable NodeId candidate(MemberTable members, Set<NodeId> unreachable) {
		NodeId leader = members.group().leader();
		MemberRecord best = (leader != null) ? members.get(leader) : null;
		if (best != null && best.status() == MemberStatus.UP && isReachable(best, unreachable)) {
			return leader;
		}
		best = null;
		for (MemberRecord record : members.live()) {
			if (isReachable(record, unreachable) && (best == null || rank(record) < rank(best))) {
				best = record;
				if (rank(best) == 0) {
					break;
				}
			}
		}
		return (best != null) ? best.id() : null;
	}

	/**
	 * Returns whether the group of a member is primary, according to its tables: the
	 * leader is reachable, or there was a leader and a majority of the voters is
	 * reachable.
	 * @param members the members table
	 * @param unreachable the unreachable members
	 * @return true if the group is primary
	 */
	public static boolean isPrimary(MemberTable members, Set<NodeId> unreachable) {
		GroupState group = members.group();
		Predicate<NodeAddress> here = (voter) -> isReachable(members.at(voter), unreachable);
		return group.leader() != null
				&& (of(members, unreachable) != null || group.isMajority(here, members::hasFullMember, false));
	}

	/**
	 * Returns the leader of each role.
	 * @param members the members table
	 * @param unreachable the unreachable members
	 * @return the leaders by role, sorted; empty without a leader of the group
	 */
	public static Map<String, NodeId> byRole(MemberTable members, Set<NodeId> unreachable) {
		Map<String, MemberRecord> best = new TreeMap<>();
		if (of(members, unreachable) != null) {
			for (MemberRecord record : members.live()) {
				if (isReachable(record, unreachable)) {
					for (String role : record.roles()) {
						best.merge(role, record, (first, second) -> (rank(second) < rank(first)) ? second : first);
					}
				}
			}
		}
		Map<String, NodeId> leaders = new TreeMap<>();
		best.forEach((role, record) -> leaders.put(role, record.id()));
		return leaders;
	}

	/**
	 * Returns the oldest UP or LEAVING member, whether it is reachable or not.
	 * @param members the members table
	 * @return the member; null if there is none
	 */
	public static @Nullable NodeId oldest(MemberTable members) {
		return members.live()
			.stream()
			.filter(MemberRecord::isFullMember)
			.min(Comparator.comparingInt(MemberRecord::upNumber).thenComparing(MemberRecord::id))
			.map(MemberRecord::id)
			.orElse(null);
	}

	private static boolean isReachable(@Nullable MemberRecord record, Set<NodeId> unreachable) {
		return record != null && record.status() != MemberStatus.DOWN && !unreachable.contains(record.id());
	}

	private static int rank(MemberRecord record) {
		return switch (record.status()) {
			case UP -> 0;
			case LEAVING -> record.isFullMember() ? 1 : 3;
			case WEAKLY_UP -> 2;
			case JOINING -> 3;
			case EXITING -> 4;
			case DOWN, REMOVED -> 5;
		};
	}

}
