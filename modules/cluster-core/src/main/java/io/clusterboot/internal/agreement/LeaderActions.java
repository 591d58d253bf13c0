package io.clusterboot.internal.agreement;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.clusterboot.MemberStatus;
import io.clusterboot.NodeId;
import io.clusterboot.internal.state.GroupState;
import io.clusterboot.internal.state.MemberRecord;
import io.clusterboot.internal.state.MemberTable;
import io.clusterboot.internal.state.SeenSet;
import io.clusterboot.internal.state.Tables;
import io.clusterboot.settings.ClusterSettings;
import org.jspecify.annotations.Nullable;

/**
 * The changes that the leader makes to the tables, derived from their current state.
 *
 * @param updates the records with a new status
 * @param removed the members to remove
 * @param group the next state of the group; null if it does not change
 */
public record LeaderActions(List<MemberRecord> updates, List<NodeId> removed, @Nullable GroupState group) {

	private static final LeaderActions NONE = new LeaderActions(List.of(), List.of(), null);

	/**
	 * Returns the actions on agreement:
	 * <ul>
	 * <li>JOINING and WEAKLY_UP members become UP once there are enough members and they
	 * have acknowledged a state; in a new group, they become UP immediately</li>
	 * <li>LEAVING members become EXITING; the voter that decides a tie first hands over
	 * this role</li>
	 * <li>EXITING members are removed once they have seen this status or are
	 * unreachable</li>
	 * <li>DOWN members are removed</li>
	 * <li>voters and settings change as in {@link GroupChanges}</li>
	 * </ul>
	 * @param tables the tables
	 * @param seen the members that have seen the members table
	 * @param unreachable the unreachable members
	 * @param acknowledged the joining members that have acknowledged a state
	 * @param self the leader, which removes itself only if it is the last member
	 * @param settings the settings with the required number of members
	 * @param wallClock the time of day in ms
	 * @return the actions
	 */
	public static LeaderActions onAgreement(Tables tables, SeenSet seen, Set<NodeId> unreachable,
			Set<NodeId> acknowledged, NodeId self, ClusterSettings settings, long wallClock) {
		MemberTable members = tables.members();
		GroupState group = GroupChanges.next(tables, unreachable, self, wallClock);
		List<MemberRecord> updates = new ArrayList<>();
		List<NodeId> removed = new ArrayList<>();
		boolean enough = hasEnoughMembers(members, settings);
		int nextNumber = nextNumber(members.live().stream().mapToInt(MemberRecord::upNumber).max().orElse(0));
		List<MemberRecord> live = members.live();
		for (int i = 0; i < live.size(); i++) {
			MemberRecord record = live.get(i);
			boolean reachable = !unreachable.contains(record.id());
			switch (record.status()) {
				case JOINING, WEAKLY_UP -> {
					boolean counts = members.group().isNew() || acknowledged.contains(record.id())
							|| record.id().equals(self);
					if (enough && reachable && counts) {
						updates.add(record.up(nextNumber));
						nextNumber = nextNumber(nextNumber);
					}
				}
				case LEAVING -> {
					if (!reachable || group == members.group() || !group.decidesTie(record.id().address())) {
						updates.add(record.withStatus(MemberStatus.EXITING));
					}
				}
				case EXITING -> {
					if (!reachable || (seen.contains(i) && (!record.id().equals(self) || live.size() == 1))) {
						removed.add(record.id());
					}
				}
				case DOWN -> removed.add(record.id());
				case UP, REMOVED -> {
				}
			}
		}
		return new LeaderActions(updates, removed, (group != members.group()) ? group : null);
	}

	/**
	 * Returns the actions after a long time without agreement: JOINING members become
	 * WEAKLY_UP.
	 * @param members the members table
	 * @param unreachable the unreachable members
	 * @return the actions
	 */
	public static LeaderActions withoutAgreement(MemberTable members, Set<NodeId> unreachable) {
		List<MemberRecord> updates = members.live()
			.stream()
			.filter((record) -> record.status() == MemberStatus.JOINING && !unreachable.contains(record.id()))
			.map((record) -> record.withStatus(MemberStatus.WEAKLY_UP))
			.toList();
		return updates.isEmpty() ? NONE : new LeaderActions(updates, List.of(), null);
	}

	/**
	 * Returns the same actions without a change of the group.
	 * @return the actions on members
	 */
	public LeaderActions withoutGroup() {
		return new LeaderActions(this.updates, this.removed, null);
	}

	/**
	 * Returns whether there is nothing to do.
	 * @return true if nothing changes
	 */
	public boolean isEmpty() {
		return this.updates.isEmpty() && this.removed.isEmpty() && this.group == null;
	}

	/** The next number. The maximum is kept, as only a forged record can have it. */
	private static int nextNumber(int number) {
		return (number < Integer.MAX_VALUE) ? number + 1 : number;
	}

	private static boolean hasEnoughMembers(MemberTable members, ClusterSettings settings) {
		if (count(members, null) < settings.minMembers()) {
			return false;
		}
		for (Map.Entry<String, Integer> minimum : settings.minMembersByRole().entrySet()) {
			if (count(members, minimum.getKey()) < minimum.getValue()) {
				return false;
			}
		}
		return true;
	}

	private static long count(MemberTable members, @Nullable String role) {
		return members.live()
			.stream()
			.filter((record) -> record.status().compareTo(MemberStatus.UP) <= 0)
			.filter((record) -> role == null || record.roles().contains(role))
			.count();
	}

}
