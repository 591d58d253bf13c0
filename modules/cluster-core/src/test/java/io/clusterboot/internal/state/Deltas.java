package io.clusterboot.internal.state;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

import io.clusterboot.Evidence;
import io.clusterboot.GroupSettings;
import io.clusterboot.MemberStatus;
import io.clusterboot.NodeId;
import io.clusterboot.QuorumMode;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.Provide;
import net.jqwik.api.domains.DomainContextBase;

/**
 * Generates records with few addresses, incarnations and versions, so that records of the
 * same node often meet. Values that have a single writer (the roles of an incarnation,
 * the content of a version) are the same wherever they appear. A row is always sent with
 * a record of its member, as on a link.
 */
class Deltas extends DomainContextBase {

	private static final int ADDRESSES = 4;

	private static final int INCARNATIONS = 3;

	private static final List<MemberStatus> LIVE = List.of(MemberStatus.JOINING, MemberStatus.WEAKLY_UP,
			MemberStatus.UP, MemberStatus.LEAVING, MemberStatus.EXITING, MemberStatus.DOWN);

	@Provide
	Arbitrary<NodeId> ids() {
		return Combinators
			.combine(Arbitraries.integers().between(1, ADDRESSES), Arbitraries.longs().between(1, INCARNATIONS))
			.as(Some::node)
			.withoutEdgeCases();
	}

	@Provide
	Arbitrary<MemberRecord> members() {
		return Combinators.combine(ids(), Arbitraries.of(LIVE), Arbitraries.integers().between(0, 3))
			.as(Some::record)
			.withoutEdgeCases();
	}

	@Provide
	Arbitrary<ObservationRow> rows() {
		return Combinators.combine(ids(), Arbitraries.longs().between(1, 3)).as(Deltas::row);
	}

	@Provide
	Arbitrary<NodeData> data() {
		return Combinators.combine(ids(), Arbitraries.longs().between(1, 3)).as(Some::data);
	}

	@Provide
	Arbitrary<GroupState> groups() {
		Arbitrary<VoterSet> voters = Arbitraries.integers()
			.between(1, ADDRESSES)
			.map((number) -> new VoterSet(QuorumMode.SEEDS, List.of(Some.address(number))));
		return Combinators
			.combine(Arbitraries.longs().between(0, 3), ids().injectNull(0.5), voters, voters.injectNull(0.5),
					Arbitraries.integers().between(9, 10))
			.as((version, leader, now, before, observers) -> new GroupState(version, leader, now, before,
					new GroupSettings(observers, QuorumMode.SEEDS, now.addresses())))
			.withoutEdgeCases();
	}

	@Provide
	Arbitrary<Delta> deltas() {
		return Combinators
			.combine(members().list().ofMaxSize(4), ids().set().ofMaxSize(2), Arbitraries.longs().between(0, 5),
					rows().list().ofMaxSize(3), data().list().ofMaxSize(3), groups().injectNull(0.5))
			.as(Deltas::delta)
			.withoutEdgeCases();
	}

	private static ObservationRow row(NodeId observer, long version) {
		TreeMap<NodeId, Evidence> subjects = new TreeMap<>();
		subjects.put(Some.node(1 + (int) (observer.hashCode() + version & 3)), Evidence.UNREACHABLE);
		return new ObservationRow(observer, version, subjects);
	}

	private static Delta delta(List<MemberRecord> members, Set<NodeId> tombstones, long removals,
			List<ObservationRow> rows, List<NodeData> data, GroupState group) {
		List<MemberRecord> all = new ArrayList<>(members);
		TreeSet<NodeId> owners = new TreeSet<>();
		rows.forEach((row) -> owners.add(row.observer()));
		data.forEach((row) -> owners.add(row.id()));
		owners.forEach((id) -> all.add(Some.record(id, MemberStatus.JOINING, 0)));
		return new Delta(all, List.copyOf(tombstones), removals, rows, data, group);
	}

}
