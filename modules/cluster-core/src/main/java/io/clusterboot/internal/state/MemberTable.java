package io.clusterboot.internal.state;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * The members table: the records of live members, the tombstones of removed ones, and a
 * counter of removals. Immutable.
 *
 * <p>
 * Merging is idempotent, commutative and associative. A member is live if it has no
 * tombstone and no higher incarnation is known at its address, since a restarted node
 * proves the end of its previous incarnation.
 */
public final class MemberTable {

	/** The empty table. */
	public static final MemberTable EMPTY = new MemberTable(Records.empty(), new TreeSet<>(), 0, GroupState.INITIAL);

	private final Records<MemberRecord> live;

	private final TreeSet<NodeId> tombstones;

	private final long removals;

	private final GroupState group;

	private final Fingerprint fingerprint;

	private @Nullable FullMembers fullMembers;

	private MemberTable(Records<MemberRecord> live, TreeSet<NodeId> tombstones, long removals, GroupState group) {
		this.live = live;
		this.tombstones = tombstones;
		this.removals = removals;
		this.group = group;
		this.fingerprint = live.sum().plus(Hashes.removals(removals)).plus(group.hash());
	}

	/**
	 * Returns the records of all live members.
	 * @return the records, sorted by id, unmodifiable
	 */
	public List<MemberRecord> live() {
		return this.live.all();
	}

	/**
	 * Returns the number of live members.
	 * @return the number
	 */
	public int size() {
		return this.live.size();
	}

	/**
	 * Returns the record of a live member.
	 * @param id the member
	 * @return the record; null if the member is not live
	 */
	public @Nullable MemberRecord get(NodeId id) {
		return this.live.get(id);
	}

	/** Returns a lookup that is fast for members in ascending order. */
	Function<NodeId, @Nullable MemberRecord> finder() {
		return this.live.cursor()::get;
	}

	/**
	 * Returns the position of a member among the sorted live ones.
	 * @param id the member
	 * @return its index, negative if it is not live
	 */
	public int indexOf(NodeId id) {
		return this.live.indexOf(id);
	}

	/**
	 * Returns the live member at an address. There is at most one.
	 * @param address the address
	 * @return the record; null if there is none
	 */
	public @Nullable MemberRecord at(NodeAddress address) {
		return at(address, this.live.indexOf(first(address)));
	}

	/**
	 * Returns whether a member has been UP at an address.
	 * @param address the address
	 * @return true if there is such a live member
	 */
	public boolean hasFullMember(NodeAddress address) {
		MemberRecord record = at(address);
		return record != null && record.isFullMember();
	}

	/** The lowest possible id at an address. */
	private static NodeId first(NodeAddress address) {
		return new NodeId(address, Long.MIN_VALUE);
	}

	private @Nullable MemberRecord at(NodeAddress address, int index) {
		int first = (index >= 0) ? index : -(index + 1);
		if (first < size()) {
			MemberRecord record = live().get(first);
			return record.id().address().equals(address) ? record : null;
		}
		return null;
	}

	/**
	 * Returns the highest known incarnation at an address.
	 * @param address the address
	 * @return the incarnation; 0 if the address is unknown
	 */
	public long highestIncarnation(NodeAddress address) {
		MemberRecord record = at(address);
		NodeId removed = this.tombstones.floor(new NodeId(address, Long.MAX_VALUE));
		long tombstone = (removed != null && removed.address().equals(address)) ? removed.incarnation() : 0;
		return (record != null) ? Math.max(record.id().incarnation(), tombstone) : tombstone;
	}

	/**
	 * Returns the removed members that are not forgotten yet.
	 * @return the tombstones, sorted, unmodifiable
	 */
	public SortedSet<NodeId> tombstones() {
		return Collections.unmodifiableSortedSet(this.tombstones);
	}

	/**
	 * Returns whether a member is known to be removed. A tombstone of a higher
	 * incarnation does not prove it: after a clock was set back, members that have
	 * forgotten that tombstone admit a lower incarnation.
	 * @param id the member
	 * @return true if it has a tombstone, or if a higher incarnation at its address is a
	 * member
	 */
	public boolean isRemoved(NodeId id) {
		MemberRecord current = at(id.address());
		return this.tombstones.contains(id) || (current != null && current.id().incarnation() > id.incarnation());
	}

	/**
	 * Returns the removals counter, which rises with each removal. The higher value wins
	 * a merge.
	 * @return the counter
	 */
	public long removals() {
		return this.removals;
	}

	/**
	 * Returns the removals counter after further removals. It never exceeds the maximum,
	 * which only a forged counter can reach.
	 * @param more the number of removals
	 * @return the counter
	 */
	public long removalsAfter(int more) {
		return Math.min(this.removals, Long.MAX_VALUE - more) + more;
	}

	/**
	 * Returns the state that all members share: leader, voters and settings.
	 * @return the state of the group
	 */
	public GroupState group() {
		return this.group;
	}

	/**
	 * Returns the table with another state of the group, or this table if that state is
	 * not newer.
	 * @param other the state; null for none
	 * @return the table
	 */
	MemberTable withGroup(@Nullable GroupState other) {
		return (other != null && other.replaces(this.group))
				? new MemberTable(this.live, this.tombstones, this.removals, other) : this;
	}

	/**
	 * Returns the fingerprint of the live members, the removals counter and the state of
	 * the group.
	 * @return the fingerprint
	 */
	public Fingerprint fingerprint() {
		return this.fingerprint;
	}

	/**
	 * Returns the members that count for agreement.
	 * @return the full members
	 */
	public FullMembers fullMembers() {
		FullMembers known = this.fullMembers;
		if (known == null) {
			known = new FullMembers(live());
			this.fullMembers = known;
		}
		return known;
	}

	/**
	 * Returns whether the incremental fingerprint equals a recomputed one.
	 * @return false only if there is a bug
	 */
	public boolean isConsistent() {
		return this.live.recomputedSum()
			.plus(Hashes.removals(this.removals))
			.plus(this.group.hash())
			.equals(this.fingerprint);
	}

	/**
	 * Whether merging these records would change nothing. Runs for each frame, therefore
	 * without creating objects.
	 */
	boolean covers(List<MemberRecord> records, List<NodeId> removed, long otherRemovals) {
		if (otherRemovals > this.removals) {
			return false;
		}
		for (int i = 0; i < removed.size(); i++) {
			if (!this.tombstones.contains(removed.get(i))) {
				return false;
			}
		}
		int place = Records.ANYWHERE;
		for (int i = 0; i < records.size(); i++) {
			MemberRecord record = records.get(i);
			int index = this.live.indexOf(record.id(), place);
			place = Records.insertionPoint(index);
			boolean covered = (index >= 0) ? live().get(index).covers(record) : this.tombstones.contains(record.id());
			if (!covered) {
				return false;
			}
		}
		return true;
	}

	/**
	 * Merges records into this table.
	 * @param records records of live members
	 * @param tombstones removed members
	 * @param otherRemovals the removals counter of the sender
	 * @return the result
	 */
	public Merge merge(Collection<MemberRecord> records, Collection<NodeId> tombstones, long otherRemovals) {
		TreeMap<NodeId, MemberRecord> changed = new TreeMap<>();
		TreeSet<NodeId> removed = new TreeSet<>();
		for (NodeId tombstone : tombstones) {
			if (!this.tombstones.contains(tombstone)) {
				removed.add(tombstone);
			}
		}
		Records<MemberRecord>.Cursor cursor = this.live.cursor();
		for (MemberRecord record : records) {
			if (!this.tombstones.contains(record.id()) && !removed.contains(record.id())) {
				MemberRecord pending = changed.get(record.id());
				MemberRecord current = (pending != null) ? pending : cursor.get(record.id());
				MemberRecord merged = (current != null) ? current.merge(record) : record;
				if (current == null || !merged.equals(current)) {
					changed.put(record.id(), merged);
				}
			}
		}
		removeSuperseded(changed, removed);
		changed.keySet().removeAll(removed);
		long mergedRemovals = Math.max(this.removals, otherRemovals);
		if (changed.isEmpty() && removed.isEmpty() && mergedRemovals == this.removals) {
			return new Merge(this, Set.of(), Set.of());
		}
		TreeSet<NodeId> nextTombstones = this.tombstones;
		if (!removed.isEmpty()) {
			nextTombstones = new TreeSet<>(this.tombstones);
			nextTombstones.addAll(removed);
		}
		MemberTable table = new MemberTable(this.live.change(changed, removed), nextTombstones, mergedRemovals,
				this.group);
		return new Merge(table, changed.navigableKeySet(), removed);
	}

	/** Adds each incarnation to the removed ones that has a successor at its address. */
	private void removeSuperseded(SortedMap<NodeId, MemberRecord> changed, TreeSet<NodeId> removed) {
		TreeSet<NodeId> affected = new TreeSet<>(changed.keySet());
		affected.addAll(removed);
		Records<MemberRecord>.Cursor cursor = this.live.cursor();
		for (NodeId id : affected) {
			MemberRecord current = at(id.address(), cursor.indexOf(first(id.address())));
			if (current != null && current.id().incarnation() < id.incarnation()) {
				removed.add(current.id());
			}
			NodeId newer = affected.higher(id);
			if (isSuperseded(id, current) || (newer != null && newer.address().equals(id.address()))) {
				removed.add(id);
			}
		}
	}

	private boolean isSuperseded(NodeId id, @Nullable MemberRecord current) {
		NodeId tombstone = this.tombstones.higher(id);
		if (tombstone != null && tombstone.address().equals(id.address())) {
			return true;
		}
		return current != null && current.id().incarnation() > id.incarnation();
	}

	/**
	 * Forgets tombstones. This is safe only after all members have seen a state without
	 * these members.
	 * @param forgotten the tombstones
	 * @return the table without the tombstones, with the same fingerprint
	 */
	public MemberTable forget(Collection<NodeId> forgotten) {
		TreeSet<NodeId> kept = new TreeSet<>(this.tombstones);
		return kept.removeAll(forgotten) ? new MemberTable(this.live, kept, this.removals, this.group) : this;
	}

	/**
	 * The result of a merge.
	 *
	 * @param table the merged table; the same object if nothing changed
	 * @param changed the live members with a new or changed record
	 * @param removed the members that were not known to be removed before
	 */
	public record Merge(MemberTable table, Set<NodeId> changed, Set<NodeId> removed) {
	}

}
