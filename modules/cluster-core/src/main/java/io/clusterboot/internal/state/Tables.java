package io.clusterboot.internal.state;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

import io.clusterboot.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * The three replicated tables of a node: members, observations and node data.
 * Observations and node data exist for live members only, so they need no tombstones.
 * Immutable.
 */
public final class Tables {

	/** Empty tables. */
	public static final Tables EMPTY = new Tables(MemberTable.EMPTY, Records.empty(), Records.empty());

	/**
	 * Number of cached {@link ChangedRecords}. Links rarely wait for more different
	 * changes at the same time.
	 */
	private static final int MAX_CACHED = 8;

	private final MemberTable members;

	private final Records<ObservationRow> rows;

	private final Records<NodeData> data;

	private final Digest digest;

	private final Merge unchanged = new Merge(this, Changes.NONE);

	private @Nullable Buckets buckets;

	private final Deque<ChangedRecords> changedRecords = new ArrayDeque<>(1);

	private Tables(MemberTable members, Records<ObservationRow> rows, Records<NodeData> data) {
		this.members = members;
		this.rows = rows;
		this.data = data;
		this.digest = new Digest(members.fingerprint(), rows.sum(), data.sum());
	}

	/**
	 * Returns the members table.
	 * @return the table
	 */
	public MemberTable members() {
		return this.members;
	}

	/**
	 * Returns the observations table.
	 * @return the rows, sorted by observer, unmodifiable
	 */
	public List<ObservationRow> rows() {
		return this.rows.all();
	}

	/**
	 * Returns the row of an observer.
	 * @param observer the observer
	 * @return the row; empty if the observer has not reported anything
	 */
	public ObservationRow row(NodeId observer) {
		ObservationRow row = this.rows.get(observer);
		return (row != null) ? row : ObservationRow.empty(observer);
	}

	/**
	 * Returns the node data table.
	 * @return the rows, sorted by node, unmodifiable
	 */
	public List<NodeData> data() {
		return this.data.all();
	}

	/**
	 * Returns the data of a node.
	 * @param id the node
	 * @return the row; null if it is unknown
	 */
	public @Nullable NodeData data(NodeId id) {
		return this.data.get(id);
	}

	/**
	 * Returns the fingerprints of the three tables.
	 * @return the digest
	 */
	public Digest digest() {
		return this.digest;
	}

	/**
	 * Returns all records, as sent to a joining node.
	 * @return the records
	 */
	public Delta toDelta() {
		return new Delta(this.members.live(), List.copyOf(this.members.tombstones()), this.members.removals(),
				this.rows.all(), this.data.all(), this.members.group());
	}

	/**
	 * Returns selected records, and the state of the group.
	 * @param memberIds the members whose records to select
	 * @param tombstones the removed members
	 * @param observers the observers whose rows to select
	 * @param dataIds the nodes whose data to select
	 * @return the existing records
	 */
	public Delta select(Collection<NodeId> memberIds, Collection<NodeId> tombstones, Collection<NodeId> observers,
			Collection<NodeId> dataIds) {
		return select(memberIds, tombstones, observers, dataIds, this.members.group());
	}

	/**
	 * Returns the current records for a list of changes. The last results are cached, as
	 * most links send the same records.
	 * @param changes the changes
	 * @return the existing records
	 */
	public ChangedRecords changedRecords(List<Changes> changes) {
		for (ChangedRecords known : this.changedRecords) {
			if (known.isFor(changes)) {
				return known;
			}
		}
		Changes all = Changes.union(changes);
		Delta delta = select(all.members(), all.removed(), all.rows(), all.data(),
				all.group() ? this.members.group() : null);
		ChangedRecords found = new ChangedRecords(List.copyOf(changes), all, delta, delta.maxBytes());
		this.changedRecords.addFirst(found);
		if (this.changedRecords.size() > MAX_CACHED) {
			this.changedRecords.removeLast();
		}
		return found;
	}

	private Delta select(Collection<NodeId> memberIds, Collection<NodeId> tombstones, Collection<NodeId> observers,
			Collection<NodeId> dataIds, @Nullable GroupState group) {
		return new Delta(present(memberIds, this.members.finder()), List.copyOf(tombstones), this.members.removals(),
				present(observers, this.rows.cursor()::get), present(dataIds, this.data.cursor()::get), group);
	}

	private static <R> List<R> present(Collection<NodeId> ids, Function<NodeId, @Nullable R> get) {
		List<R> records = new ArrayList<>(ids.size());
		for (NodeId id : ids) {
			R record = get.apply(id);
			if (record != null) {
				records.add(record);
			}
		}
		return records;
	}

	/**
	 * Returns the sum of the hashes of all records about a live node.
	 * @param id the node
	 * @return the sum over its member, observation and data records
	 */
	public Fingerprint hashOf(NodeId id) {
		Fingerprint sum = Fingerprint.ZERO;
		MemberRecord member = this.members.get(id);
		ObservationRow row = this.rows.get(id);
		NodeData node = this.data.get(id);
		sum = (member != null) ? sum.plus(member.hash()) : sum;
		sum = (row != null) ? sum.plus(row.hash()) : sum;
		return (node != null) ? sum.plus(node.hash()) : sum;
	}

	/**
	 * Returns the live members, divided into buckets. The last result is cached.
	 * @param count the number of buckets, a power of two
	 * @return the buckets
	 */
	public Buckets buckets(int count) {
		Buckets known = this.buckets;
		if (known == null || known.count() != count) {
			known = new Buckets(this, count);
			this.buckets = known;
		}
		return known;
	}

	/**
	 * Merges records into these tables.
	 * @param delta the records
	 * @return the result
	 */
	public Merge merge(Delta delta) {
		if (covers(delta)) {
			return this.unchanged;
		}
		MemberTable.Merge merged = this.members.merge(delta.members(), delta.tombstones(), delta.removals());
		MemberTable next = merged.table().withGroup(delta.group());
		Map<NodeId, ObservationRow> newRows = NewerRecords.newer(this.rows, delta.rows(), next);
		Map<NodeId, NodeData> newData = NewerRecords.newer(this.data, delta.data(), next);
		Tables tables = new Tables(next, this.rows.change(newRows, merged.removed()),
				this.data.change(newData, merged.removed()));
		return new Merge(tables, new Changes(merged.changed(), merged.removed(), newRows.keySet(), newData.keySet(),
				next != merged.table()));
	}

	/**
	 * Whether merging would change nothing. This is the usual case, as most records
	 * arrive on several links.
	 */
	private boolean covers(Delta delta) {
		return this.members.covers(delta.members(), delta.tombstones(), delta.removals())
				&& this.members.withGroup(delta.group()) == this.members
				&& NewerRecords.cover(this.rows, delta.rows(), this.members)
				&& NewerRecords.cover(this.data, delta.data(), this.members);
	}

	/**
	 * Forgets tombstones; see {@link MemberTable#forget}.
	 * @param forgotten the tombstones
	 * @return the tables without them
	 */
	public Tables forget(Collection<NodeId> forgotten) {
		return new Tables(this.members.forget(forgotten), this.rows, this.data);
	}

	/**
	 * The result of a merge.
	 *
	 * @param tables the merged tables; the same object if nothing changed
	 * @param changes the nodes whose records changed
	 */
	public record Merge(Tables tables, Changes changes) {
	}

	/**
	 * The nodes whose records changed in a merge.
	 *
	 * @param members the live members with a new or changed record
	 * @param removed the members that were not known to be removed before
	 * @param rows the observers with a newer row
	 * @param data the nodes with newer data
	 * @param group whether the state of the group changed
	 */
	public record Changes(Set<NodeId> members, Set<NodeId> removed, Set<NodeId> rows, Set<NodeId> data, boolean group) {

		/** No changes. */
		public static final Changes NONE = new Changes(Set.of(), Set.of(), Set.of(), Set.of(), false);

		/**
		 * Combines several changes. Removed members have no other records.
		 * @param changes the changes, in order
		 * @return the union
		 */
		public static Changes union(List<Changes> changes) {
			if (changes.size() == 1) {
				return changes.get(0);
			}
			Set<NodeId> members = new TreeSet<>();
			Set<NodeId> removed = new TreeSet<>();
			Set<NodeId> rows = new TreeSet<>();
			Set<NodeId> data = new TreeSet<>();
			boolean group = false;
			for (Changes change : changes) {
				members.addAll(change.members);
				removed.addAll(change.removed);
				rows.addAll(change.rows);
				data.addAll(change.data);
				group |= change.group;
			}
			members.removeAll(removed);
			rows.removeAll(removed);
			data.removeAll(removed);
			return new Changes(members, removed, rows, data, group);
		}

		/**
		 * Returns whether no record changed.
		 * @return true if there is no change
		 */
		public boolean isEmpty() {
			return this.members.isEmpty() && this.removed.isEmpty() && this.rows.isEmpty() && this.data.isEmpty()
					&& !this.group;
		}

	}

}
