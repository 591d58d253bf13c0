package io.clusterboot.internal.node;

import java.util.Collection;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

import io.clusterboot.NodeId;
import io.clusterboot.internal.state.Delta;
import io.clusterboot.internal.state.MemberRecord;
import io.clusterboot.internal.state.MemberTable;
import io.clusterboot.internal.state.NodeData;
import io.clusterboot.internal.state.ObservationRow;
import io.clusterboot.internal.state.SeenSet;
import io.clusterboot.internal.state.Tables;

/**
 * Tracks the last state that all members have seen, and the number of removals up to
 * which tombstones are forgotten. Uses both to filter records from other members that are
 * out of date.
 */
final class StableState {

	private MemberTable state = MemberTable.EMPTY;

	private final Set<NodeId> acknowledged = new TreeSet<>();

	/** The members that {@link #acknowledged} was compared with. */
	private MemberTable members = MemberTable.EMPTY;

	private long forgotten;

	/** Records which members have seen a state. */
	void onSeen(MemberTable members, SeenSet seen) {
		if (this.members != members) {
			this.members = members;
			this.acknowledged.removeIf((id) -> members.indexOf(id) < 0);
		}
		for (int place : members.fullMembers().newcomers()) {
			if (seen.contains(place)) {
				this.acknowledged.add(members.live().get(place).id());
			}
		}
		if (seen.isComplete()) {
			this.state = members;
		}
	}

	/** The joining members that have acknowledged a state in which they are members. */
	Set<NodeId> acknowledged() {
		return this.acknowledged;
	}

	/** All tombstones up to this number of removals are forgotten. */
	void onForgotten(long removals) {
		this.forgotten = Math.max(this.forgotten, removals);
	}

	/** The number of removals in the last state that all members had seen. */
	long removals() {
		return this.state.removals();
	}

	/**
	 * Removes records that do not count from a delta of another member: newer versions of
	 * rows that only this node writes, and members from before a forgotten removal, which
	 * are outdated copies.
	 */
	Delta filter(Delta delta, NodeId self, Tables tables) {
		boolean isOld = delta.removals() < this.forgotten;
		boolean claimsOwnRows = claimsRows(delta, self, tables);
		if (!isOld && !claimsOwnRows) {
			return delta;
		}
		return new Delta(
				isOld ? delta.members().stream().filter((record) -> tables.members().indexOf(record.id()) >= 0).toList()
						: delta.members(),
				delta.tombstones(), delta.removals(),
				claimsOwnRows ? delta.rows().stream().filter((row) -> !row.observer().equals(self)).toList()
						: delta.rows(),
				claimsOwnRows ? delta.data().stream().filter((row) -> !row.id().equals(self)).toList() : delta.data(),
				isOld ? null : delta.group());
	}

	/** Runs for each frame, therefore without streams. */
	private static boolean claimsRows(Delta delta, NodeId self, Tables tables) {
		for (int i = 0; i < delta.rows().size(); i++) {
			ObservationRow row = delta.rows().get(i);
			if (row.observer().equals(self) && row.version() > tables.row(self).version()) {
				return true;
			}
		}
		for (int i = 0; i < delta.data().size(); i++) {
			NodeData row = delta.data().get(i);
			NodeData known = row.id().equals(self) ? tables.data(self) : row;
			if (known == null || row.version() > known.version()) {
				return true;
			}
		}
		return false;
	}

	/**
	 * The tombstones that other members have already forgotten. A member that knows the
	 * removals has admitted a lower incarnation at the address, as after a clock was set
	 * back. If this node kept the tombstone, it would remove each such incarnation again.
	 */
	Collection<NodeId> forgottenElsewhere(Delta delta, MemberTable members) {
		SortedSet<NodeId> tombstones = members.tombstones();
		if (tombstones.isEmpty() || delta.removals() < this.state.removals()) {
			return Set.of();
		}
		Set<NodeId> outlived = new TreeSet<>();
		for (MemberRecord record : delta.members()) {
			NodeId id = record.id();
			if (members.indexOf(id) < 0 && !tombstones.contains(id)) {
				outlived.addAll(tombstones.subSet(id, new NodeId(id.address(), Long.MAX_VALUE)));
			}
		}
		outlived.retainAll(this.state.tombstones());
		return outlived;
	}

}
