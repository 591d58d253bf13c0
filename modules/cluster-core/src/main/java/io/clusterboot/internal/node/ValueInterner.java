package io.clusterboot.internal.node;

import java.util.SortedSet;

import io.clusterboot.NodeId;
import io.clusterboot.internal.overlay.Overlay;
import io.clusterboot.internal.state.Delta;
import io.clusterboot.internal.state.Tables;

/**
 * Shares equal immutable values between the members in one process, to save memory. A
 * thousand simulated members have the same state most of the time; a thousand copies of
 * it would need memory that grows with the square of their number.
 */
public interface ValueInterner {

	/** Shares nothing. */
	ValueInterner NONE = new ValueInterner() {

	};

	/**
	 * Merges records.
	 * @param tables the tables before
	 * @param delta the records
	 * @return the result of the merge, possibly with shared tables
	 */
	default Tables.Merge merge(Tables tables, Delta delta) {
		return tables.merge(delta);
	}

	/**
	 * Returns the overlay of the tables.
	 * @param tables the current tables
	 * @param before the overlay of the previous tables
	 * @return the overlay, possibly shared
	 */
	default Overlay overlay(Tables tables, Overlay before) {
		return before.next(tables.members());
	}

	/**
	 * Returns the view of the tables.
	 * @param tables the current tables
	 * @param unreachable the members that are considered unreachable
	 * @param before the previous view
	 * @return the view, possibly shared
	 */
	default MembershipView membershipView(Tables tables, SortedSet<NodeId> unreachable, MembershipView before) {
		return before.next(tables, unreachable);
	}

}
