package io.clusterboot.internal.gossip;

import java.util.Iterator;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;

import io.clusterboot.NodeId;
import io.clusterboot.internal.state.EncodedSizes;
import io.clusterboot.internal.state.MemberRecord;
import io.clusterboot.internal.state.NodeData;
import io.clusterboot.internal.state.Tables;
import org.jspecify.annotations.Nullable;

/**
 * Splits changes that do not fit into one frame. A row or data of a member is never sent
 * before its member record, as the receiver would ignore it.
 */
final class ChangesSplit {

	private final Tables.Changes first;

	private final Tables.Changes rest;

	private int room;

	private boolean empty = true;

	/**
	 * Splits changes.
	 * @param changes the nodes whose records changed
	 * @param tables the tables with the records
	 * @param maxBytes the maximum size of the records in the first frame
	 */
	ChangesSplit(Tables.Changes changes, Tables tables, int maxBytes) {
		this.room = maxBytes;
		this.rest = new Tables.Changes(new TreeSet<>(changes.members()), new TreeSet<>(changes.removed()),
				new TreeSet<>(changes.rows()), new TreeSet<>(changes.data()), false);
		Set<NodeId> members = take(this.rest.members(), (id) -> weight(tables.members().get(id)), (id) -> true);
		Predicate<NodeId> known = (id) -> !this.rest.members().contains(id);
		this.first = new Tables.Changes(members, take(this.rest.removed(), EncodedSizes::of, (id) -> true),
				take(this.rest.rows(), (id) -> tables.row(id).maxBytes(), known),
				take(this.rest.data(), (id) -> weight(tables.data(id)), known), changes.group());
	}

	private static int weight(@Nullable MemberRecord record) {
		return (record != null) ? record.maxBytes() : 0;
	}

	private static int weight(@Nullable NodeData data) {
		return (data != null) ? data.maxBytes() : 0;
	}

	private Set<NodeId> take(Set<NodeId> ids, ToIntFunction<NodeId> weight, Predicate<NodeId> which) {
		Set<NodeId> taken = new TreeSet<>();
		Iterator<NodeId> left = ids.iterator();
		while (left.hasNext()) {
			NodeId id = left.next();
			if (which.test(id)) {
				this.room -= weight.applyAsInt(id);
				// a record that is too large for any frame is sent alone
				if (this.room < 0 && !this.empty) {
					break;
				}
				this.empty = false;
				taken.add(id);
				left.remove();
			}
		}
		return taken;
	}

	Tables.Changes first() {
		return this.first;
	}

	Tables.Changes rest() {
		return this.rest;
	}

}
