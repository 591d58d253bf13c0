package io.clusterboot.internal.gossip;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

import io.clusterboot.Evidence;
import io.clusterboot.MemberStatus;
import io.clusterboot.NodeId;
import io.clusterboot.internal.state.Delta;
import io.clusterboot.internal.state.GroupState;
import io.clusterboot.internal.state.MemberRecord;
import io.clusterboot.internal.state.Some;
import io.clusterboot.internal.state.Tables;

/**
 * Writes random changes to tables, as members do: joins, higher statuses, removals,
 * observations and node data. No version and no incarnation is written twice.
 */
class Writers {

	private final Random random;

	private final int addresses;

	private final Map<NodeId, Long> versions = new TreeMap<>();

	private long incarnations = 1;

	/** Writers in a cluster of the given size, which may grow by a fifth. */
	Writers(int size, Random random) {
		this.addresses = size + size / 5 + 1;
		this.random = random;
	}

	/** Members that are all UP and have published an observation row and node data. */
	static Tables established(int size) {
		Tables tables = Some.tables(Some.up(size));
		for (MemberRecord record : tables.members().live()) {
			tables = tables.merge(about(record.id(), 1)).tables();
		}
		return tables;
	}

	/** An observation row and node data of a node. */
	static Delta about(NodeId id, long version) {
		return new Delta(List.of(), List.of(), 0, List.of(Some.row(id, version, List.of(id), Evidence.LINK)),
				List.of(Some.data(id, version)));
	}

	/** A delta with only a group state. */
	static Delta group(GroupState group) {
		return new Delta(List.of(), List.of(), 0, List.of(), List.of(), group);
	}

	/** A member with these tables writes a change. */
	Tables.Merge write(Tables tables) {
		List<MemberRecord> live = tables.members().live();
		if (live.isEmpty() || this.random.nextInt(4) == 0) {
			NodeId id = Some.node(1 + this.random.nextInt(this.addresses), ++this.incarnations);
			return tables.merge(Some.delta(Some.record(id, MemberStatus.JOINING, 0)));
		}
		MemberRecord record = live.get(this.random.nextInt(live.size()));
		long version = this.versions.merge(record.id(), 2L, Long::sum);
		Delta about = about(record.id(), version);
		return switch (this.random.nextInt(6)) {
			case 0 -> Some.remove(tables, List.of(record.id()));
			case 1 -> tables.merge(new Delta(List.of(), List.of(), 0, about.rows(), List.of()));
			case 2 -> tables.merge(new Delta(List.of(), List.of(), 0, List.of(), about.data()));
			case 3 -> tables.merge(group(tables.members().group().withLeader(record.id(), 0)));
			default -> tables.merge(Some.delta(raised(record)));
		};
	}

	private MemberRecord raised(MemberRecord record) {
		if (record.status().compareTo(MemberStatus.UP) < 0) {
			return record.up(1 + this.random.nextInt(5));
		}
		int next = Math.min(record.status().ordinal() + 1, MemberStatus.DOWN.ordinal());
		return record.withStatus(MemberStatus.values()[next]);
	}

	/** The records that a change added; a row is sent with the record of its member. */
	static Delta changedRecords(Tables.Merge change) {
		Tables.Changes changes = change.changes();
		List<NodeId> members = new ArrayList<>(changes.members());
		members.addAll(changes.rows());
		members.addAll(changes.data());
		return change.tables().select(members, changes.removed(), changes.rows(), changes.data());
	}

}
