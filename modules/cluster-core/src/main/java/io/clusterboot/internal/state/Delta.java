package io.clusterboot.internal.state;

import java.util.List;

import io.clusterboot.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * A set of records that one node sends to another one: some rows of the tables, or all of
 * them.
 *
 * @param members rows of the members table
 * @param tombstones removed members
 * @param removals the removals counter of the sender, which includes the tombstones
 * @param rows rows of the observations table
 * @param data rows of the node data table
 * @param group the state of the group; null if it has not changed
 */
public record Delta(List<MemberRecord> members, List<NodeId> tombstones, long removals, List<ObservationRow> rows,
		List<NodeData> data, @Nullable GroupState group) {

	/** A delta without records. */
	public static final Delta EMPTY = new Delta(List.of(), List.of(), 0, List.of(), List.of());

	/**
	 * Creates a delta.
	 */
	public Delta {
		members = List.copyOf(members);
		tombstones = List.copyOf(tombstones);
		rows = List.copyOf(rows);
		data = List.copyOf(data);
	}

	/**
	 * Creates a delta without the state of the group.
	 * @param members rows of the members table
	 * @param tombstones removed members
	 * @param removals the removals counter of the sender
	 * @param rows rows of the observations table
	 * @param data rows of the node data table
	 */
	public Delta(List<MemberRecord> members, List<NodeId> tombstones, long removals, List<ObservationRow> rows,
			List<NodeData> data) {
		this(members, tombstones, removals, rows, data, null);
	}

	/**
	 * Returns the maximum size of the encoded records.
	 * @return the size in bytes
	 */
	public int maxBytes() {
		int weight = (this.group != null) ? this.group.maxBytes() : 0;
		weight += EncodedSizes.of(this.members) + EncodedSizes.of(this.rows) + EncodedSizes.of(this.data);
		for (NodeId tombstone : this.tombstones) {
			weight += EncodedSizes.of(tombstone);
		}
		return weight;
	}

}
