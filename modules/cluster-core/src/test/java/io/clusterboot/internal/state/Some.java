package io.clusterboot.internal.state;

import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

import io.clusterboot.Evidence;
import io.clusterboot.GroupSettings;
import io.clusterboot.MemberStatus;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.QuorumMode;

/**
 * Creates nodes, records and tables for tests. The node with the lower number has the
 * lower address. Roles and version of a record follow from its incarnation.
 */
public final class Some {

	private Some() {
	}

	public static NodeAddress address(int number) {
		return new NodeAddress("node", 1000 + number);
	}

	/** The first incarnation of a node. */
	public static NodeId node(int number) {
		return node(number, 1);
	}

	public static NodeId node(int number, long incarnation) {
		return new NodeId(address(number), incarnation);
	}

	public static List<NodeId> nodes(int... numbers) {
		return Arrays.stream(numbers).mapToObj(Some::node).toList();
	}

	/** A member whose up number is its node number, or 0 if it was never UP. */
	public static MemberRecord member(int number, MemberStatus status, String... roles) {
		boolean wasUp = status.compareTo(MemberStatus.UP) >= 0;
		return MemberRecord.of(node(number), status, wasUp ? number : 0, Set.of(roles), "");
	}

	public static MemberRecord record(NodeId id, MemberStatus status, int upNumber) {
		return MemberRecord.of(id, status, upNumber, Set.of("role" + id.incarnation()), "1." + id.incarnation());
	}

	/** A group with a leader whose voters are the given seed nodes. */
	public static GroupState group(int leader, int... seedNodes) {
		return group(QuorumMode.SEEDS, leader, seedNodes);
	}

	/** A group with a leader in which the seed nodes, and perhaps a witness, vote. */
	public static GroupState group(QuorumMode mode, int leader, int... seedNodes) {
		List<NodeAddress> seeds = Arrays.stream(seedNodes).mapToObj(Some::address).toList();
		return new GroupState(1, node(leader), new VoterSet(mode, seeds), null, new GroupSettings(10, mode, seeds));
	}

	/** Members of a group. */
	public static MemberTable table(GroupState group, MemberRecord... members) {
		return table(members).withGroup(group);
	}

	/** Members with the numbers 1 to n, all UP. */
	public static MemberTable up(int count) {
		return table(IntStream.rangeClosed(1, count)
			.mapToObj((number) -> member(number, MemberStatus.UP))
			.toArray(MemberRecord[]::new));
	}

	public static MemberTable table(MemberRecord... members) {
		return MemberTable.EMPTY.merge(List.of(members), List.of(), 0).table();
	}

	public static Tables tables(MemberTable members, ObservationRow... rows) {
		return Tables.EMPTY
			.merge(new Delta(members.live(), List.copyOf(members.tombstones()), members.removals(), List.of(rows),
					List.of(), members.group()))
			.tables();
	}

	public static Delta delta(MemberRecord... members) {
		return new Delta(List.of(members), List.of(), 0, List.of(), List.of());
	}

	/** The first version of a row that accuses some subjects. */
	public static ObservationRow accuses(NodeId observer, NodeId... subjects) {
		return row(observer, 1, List.of(subjects), Evidence.UNREACHABLE);
	}

	public static ObservationRow row(NodeId observer, long version, Collection<NodeId> subjects, Evidence evidence) {
		TreeMap<NodeId, Evidence> found = new TreeMap<>();
		subjects.forEach((subject) -> found.put(subject, evidence));
		return new ObservationRow(observer, version, found);
	}

	public static NodeData data(NodeId id, long version) {
		return NodeData.of(id, version, Map.of("version", String.valueOf(version)));
	}

	/** Removes live members, as the leader does. */
	public static Tables.Merge remove(Tables tables, Collection<NodeId> ids) {
		return tables.merge(new Delta(List.of(), List.copyOf(ids), tables.members().removalsAfter(ids.size()),
				List.of(), List.of()));
	}

	/** A seen set with the members at the given places. */
	public static SeenSet seen(MemberTable members, int... places) {
		SeenSet seen = SeenSet.single(members.fingerprint(), members.size(), -1);
		for (int place : places) {
			seen = seen.merge(SeenSet.single(members.fingerprint(), members.size(), place), members.size());
		}
		return seen;
	}

}
