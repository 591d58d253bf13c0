package io.clusterboot.internal.overlay;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

import io.clusterboot.MemberStatus;
import io.clusterboot.NodeId;
import io.clusterboot.internal.state.MemberRecord;
import io.clusterboot.internal.state.MemberTable;

/**
 * Determines which members observe each other. The members are arranged on several rings,
 * each in the order of a different hash. A member observes its neighbours on both sides
 * of each ring, and they observe it, so that both sides need the link and share their
 * probes. The union of random rings is an expander (Rapid, USENIX ATC 2018, section 4.1).
 * Up to K + 1 members, all observe each other.
 *
 * <p>
 * Immutable except for a cache, and therefore not thread-safe.
 */
public final class Overlay {

	private final List<MemberRecord> members;

	private final List<Ring> rings;

	private final int count;

	/** A cache of the observers of each member. */
	private final Map<NodeId, Set<NodeId>> observers = new HashMap<>();

	private Overlay(List<MemberRecord> members, List<Ring> rings, int count) {
		this.members = members;
		this.rings = rings;
		this.count = count;
	}

	/**
	 * Creates the overlay of a members table, without its DOWN members.
	 * @param table the members table
	 * @param count K, the number of observers of each member, at least 1
	 * @return the overlay
	 */
	public static Overlay of(MemberTable table, int count) {
		return of(membersOf(table), count);
	}

	private static Overlay of(List<MemberRecord> members, int count) {
		return new Overlay(members, (members.size() <= count + 1) ? List.of() : Ring.all(members, (count + 1) / 2),
				count);
	}

	private static List<MemberRecord> membersOf(MemberTable table) {
		return table.live().stream().filter((record) -> record.status() != MemberStatus.DOWN).toList();
	}

	/**
	 * Creates the overlay of a later members table from this one, with the number of
	 * observers in its settings.
	 * @param table the members table
	 * @return the overlay, equal to that of {@link #of}; this one if the members are the
	 * same
	 */
	public Overlay next(MemberTable table) {
		List<MemberRecord> next = membersOf(table);
		int observers = table.group().settings().observers();
		if (isFullMesh() || next.size() <= this.count + 1 || observers != this.count) {
			return of(next, observers);
		}
		Ring.Change change = Ring.Change.between(this.members, next);
		if (change.isNone()) {
			return this;
		}
		return new Overlay(next, this.rings.stream().map((ring) -> ring.apply(change)).toList(), this.count);
	}

	/**
	 * Returns whether all members observe each other.
	 * @return true up to K + 1 members
	 */
	public boolean isFullMesh() {
		return this.rings.isEmpty();
	}

	/**
	 * Returns the neighbours of a node, which it always observes.
	 * @param observer the node
	 * @return up to K members; all other members in a full mesh
	 */
	public Set<NodeId> neighboursOf(MemberRecord observer) {
		Set<NodeId> neighbours = new TreeSet<>();
		if (isFullMesh()) {
			this.members.forEach((member) -> neighbours.add(member.id()));
			neighbours.remove(observer.id());
		}
		for (int side = 0; side < this.count && !isFullMesh(); side++) {
			this.rings.get(side / 2).walk(observer, step(side), (id) -> {
				neighbours.add(id);
				return false;
			});
		}
		return neighbours;
	}

	/**
	 * Returns the subjects of a node: on both sides of each ring, the next reachable
	 * member and all unreachable ones before it. The unreachable ones are included
	 * because other members wait for the reports of their observers.
	 * @param observer the node
	 * @param unreachable whether a member is unreachable
	 * @return up to 3 K members; fewer than K if rings have the same neighbours
	 */
	public Set<NodeId> subjectsOf(MemberRecord observer, Predicate<NodeId> unreachable) {
		Set<NodeId> chosen = neighboursOf(observer);
		for (int side = 0; side < this.count && !isFullMesh(); side++) {
			this.rings.get(side / 2).walk(observer, step(side), (id) -> {
				boolean passed = unreachable.test(id);
				if (!passed || chosen.size() < 2 * this.count) {
					chosen.add(id);
				}
				return passed;
			});
		}
		return chosen;
	}

	/**
	 * Returns the subjects of a node on the first ring alone. Each failure and each split
	 * separates two neighbours on that ring. A full mesh forms it in the order of the
	 * addresses.
	 * @param observer the node
	 * @param unreachable whether a member is unreachable
	 * @return on both sides, the next reachable member and all unreachable ones before it
	 */
	public Set<NodeId> firstRingOf(MemberRecord observer, Predicate<NodeId> unreachable) {
		Set<NodeId> chosen = new TreeSet<>();
		Predicate<NodeId> visitor = (id) -> chosen.add(id) && unreachable.test(id);
		for (int side = 0; side < 2; side++) {
			if (isFullMesh()) {
				walkMesh(observer.id(), step(side), visitor);
			}
			else {
				this.rings.get(0).walk(observer, step(side), visitor);
			}
		}
		return chosen;
	}

	private void walkMesh(NodeId from, int step, Predicate<NodeId> visitor) {
		List<NodeId> ids = this.members.stream().map(MemberRecord::id).toList();
		int start = ids.indexOf(from);
		for (int i = 1; i < ids.size(); i++) {
			if (!visitor.test(ids.get(Math.floorMod(start + i * step, ids.size())))) {
				return;
			}
		}
	}

	/** The direction of a side. With an odd K, one ring has only one side. */
	private static int step(int side) {
		return (side % 2 == 0) ? 1 : -1;
	}

	/**
	 * Returns the members that always observe a node.
	 * @param subject the node
	 * @return up to K members; all other members in a full mesh
	 */
	public Set<NodeId> observersOf(MemberRecord subject) {
		return this.observers.computeIfAbsent(subject.id(), (id) -> observersOf(subject, (other) -> true));
	}

	/**
	 * Returns the observers of a node among the counted members: its nearest counted
	 * neighbours on each ring.
	 * @param subject the node
	 * @param counted whether a member counts
	 * @return up to K members; all other counted members in a full mesh
	 */
	public Set<NodeId> observersOf(MemberRecord subject, Predicate<NodeId> counted) {
		Set<NodeId> observers = new TreeSet<>();
		if (isFullMesh()) {
			for (MemberRecord member : this.members) {
				if (!member.id().equals(subject.id()) && counted.test(member.id())) {
					observers.add(member.id());
				}
			}
			return observers;
		}
		for (int side = 0; side < this.count; side++) {
			this.rings.get(side / 2).walk(subject, -step(side), (id) -> {
				boolean found = counted.test(id);
				if (found) {
					observers.add(id);
				}
				return !found;
			});
		}
		return observers;
	}

}
