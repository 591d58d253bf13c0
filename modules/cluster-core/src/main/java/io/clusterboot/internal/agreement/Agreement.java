package io.clusterboot.internal.agreement;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;

import io.clusterboot.NodeId;
import io.clusterboot.internal.state.FullMembers;
import io.clusterboot.internal.state.MemberTable;
import io.clusterboot.internal.state.SeenSet;

/**
 * The result of a check whether the leader may act on the current state. There is
 * agreement if the group is primary, all reachable UP and LEAVING members have seen the
 * state, and the observers agree on the unreachable members.
 *
 * @param primary whether the group is primary
 * @param unseen reachable UP or LEAVING members that have not seen the state, the first
 * {@link #MAX_LISTED} of them
 * @param unseenMore the number of further such members
 * @param unstable the members that the observers do not agree about
 */
public record Agreement(boolean primary, List<NodeId> unseen, int unseenMore, List<NodeId> unstable) {

	/** Maximum number of listed members. */
	public static final int MAX_LISTED = 20;

	/** Nothing prevents agreement. */
	public static final Agreement REACHED = new Agreement(true, List.of(), 0, List.of());

	/**
	 * Checks for agreement.
	 * @param members the members table
	 * @param seen the members that have seen it
	 * @param unreachable the unreachable members
	 * @param unstable the members that the observers do not agree about
	 * @param primary whether the group is primary
	 * @return the result
	 */
	public static Agreement of(MemberTable members, SeenSet seen, SortedSet<NodeId> unreachable, Set<NodeId> unstable,
			boolean primary) {
		FullMembers full = members.fullMembers();
		if (primary && unstable.isEmpty() && full.nextUnseen(seen, 0) < 0) {
			return REACHED;
		}
		int unseenCount = full.countUnseen(seen);
		for (NodeId id : unreachable) {
			int place = members.indexOf(id);
			boolean counted = place >= 0 && members.live().get(place).isFullMember() && !seen.contains(place);
			unseenCount -= counted ? 1 : 0;
		}
		List<NodeId> unseen = new ArrayList<>();
		int place = full.nextUnseen(seen, 0);
		while (place >= 0 && unseen.size() < MAX_LISTED) {
			NodeId id = members.live().get(place).id();
			if (!unreachable.contains(id)) {
				unseen.add(id);
			}
			place = full.nextUnseen(seen, place + 1);
		}
		return new Agreement(primary, List.copyOf(unseen), unseenCount - unseen.size(), List.copyOf(unstable));
	}

	/**
	 * Returns whether there is agreement.
	 * @return true if nothing prevents it
	 */
	public boolean holds() {
		return this.primary && this.unseen.isEmpty() && this.unstable.isEmpty();
	}

	/**
	 * Returns what prevents agreement, as text for operators.
	 * @return the reasons; empty if there is agreement
	 */
	public List<String> blockedBy() {
		List<String> reasons = new ArrayList<>();
		if (!this.primary) {
			reasons.add("this group does not have a majority of the votes");
		}
		this.unstable.forEach((id) -> reasons.add("observers disagree about " + id.address()));
		this.unseen.forEach((id) -> reasons.add(id.address() + " has not seen the latest state"));
		if (this.unseenMore > 0) {
			reasons.add(this.unseenMore + " more have not seen the latest state");
		}
		return reasons;
	}

}
