package io.clusterboot.internal.node;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;

import io.clusterboot.ClusterState;
import io.clusterboot.Evidence;
import io.clusterboot.Member;
import io.clusterboot.NodeId;
import io.clusterboot.Unreachability;
import io.clusterboot.internal.agreement.Leader;
import io.clusterboot.internal.state.MemberRecord;
import io.clusterboot.internal.state.NodeData;
import io.clusterboot.internal.state.ObservationRow;
import io.clusterboot.internal.state.Tables;
import org.jspecify.annotations.Nullable;

/**
 * The part of a {@link ClusterState} that is equal at all members with the same tables
 * and verdict. Immutable.
 */
public final class MembershipView {

	static final MembershipView EMPTY = new MembershipView(Tables.EMPTY, Collections.emptySortedSet(), List.of());

	private final Tables tables;

	private final SortedSet<NodeId> unreachable;

	private final List<Member> members;

	private final List<Unreachability> reports;

	private final @Nullable NodeId leader;

	private final @Nullable NodeId oldest;

	private final Map<String, NodeId> roleLeaders;

	private MembershipView(Tables tables, SortedSet<NodeId> unreachable, List<Member> members) {
		this.tables = tables;
		this.unreachable = unreachable;
		this.members = members;
		this.reports = reports(tables);
		this.leader = Leader.of(tables.members(), unreachable);
		this.oldest = Leader.oldest(tables.members());
		this.roleLeaders = Map.copyOf(Leader.byRole(tables.members(), unreachable));
	}

	/**
	 * Creates the view of new tables. Members that did not change are shared with this
	 * view.
	 * @param tables the tables
	 * @param unreachable the members that are considered unreachable
	 * @return the view; this one if nothing changed
	 */
	public MembershipView next(Tables tables, SortedSet<NodeId> unreachable) {
		boolean sameVerdict = this.unreachable.equals(unreachable);
		if (sameVerdict && this.tables == tables) {
			return this;
		}
		boolean sameMembers = sameVerdict && this.tables.members() == tables.members()
				&& this.tables.data().equals(tables.data());
		return new MembershipView(tables, unreachable, sameMembers ? this.members : members(tables, unreachable));
	}

	private List<Member> members(Tables tables, SortedSet<NodeId> unreachable) {
		List<MemberRecord> live = tables.members().live();
		List<Member> next = new ArrayList<>(live.size());
		// all lists are sorted by id
		Cursor<MemberRecord> recordsBefore = new Cursor<>(this.tables.members().live(), MemberRecord::id);
		Cursor<Member> membersBefore = new Cursor<>(this.members, Member::id);
		Cursor<NodeData> dataBefore = new Cursor<>(this.tables.data(), NodeData::id);
		Cursor<NodeData> data = new Cursor<>(tables.data(), NodeData::id);
		for (MemberRecord record : live) {
			NodeId id = record.id();
			NodeData about = data.find(id);
			Member before = membersBefore.find(id);
			boolean reachable = !unreachable.contains(id);
			boolean same = before != null && before.reachable() == reachable
					&& Objects.equals(record, recordsBefore.find(id)) && about == dataBefore.find(id);
			next.add((same && before != null) ? before : member(record, about, reachable));
		}
		return Collections.unmodifiableList(next);
	}

	private static Member member(MemberRecord record, @Nullable NodeData data, boolean reachable) {
		Map<String, String> metadata = (data != null) ? data.metadata() : Map.of();
		return Member.builder(record.id())
			.status(record.status())
			.reachable(reachable)
			.roles(record.roles())
			.upNumber(record.upNumber())
			.appVersion(record.appVersion())
			.metadata(Announcement.removeFrom(metadata))
			.capabilities(Announcement.read(metadata))
			.load((data != null) ? data.load() : null)
			.build();
	}

	private static List<Unreachability> reports(Tables tables) {
		Map<NodeId, SortedSet<NodeId>> observers = new TreeMap<>();
		Map<NodeId, Evidence> evidence = new TreeMap<>();
		for (ObservationRow row : tables.rows()) {
			row.subjects().forEach((subject, found) -> {
				if (tables.members().indexOf(subject) >= 0) {
					observers.computeIfAbsent(subject, (key) -> new TreeSet<>()).add(row.observer());
					evidence.merge(subject, found, (first, second) -> (first.compareTo(second) >= 0) ? first : second);
				}
			});
		}
		List<Unreachability> reports = new ArrayList<>();
		observers.forEach((subject, by) -> reports
			.add(new Unreachability(subject, List.copyOf(by), evidence.getOrDefault(subject, Evidence.LINK))));
		return reports;
	}

	/** Begins the state of a member with the part that this view has. */
	ClusterState.Builder toStateBuilder(String name, NodeId self) {
		// the other accused members are still considered reachable
		Predicate<Unreachability> confirmed = (report) -> this.unreachable.contains(report.member());
		return ClusterState.builder(name, self)
			.members(this.members)
			.unreachable(this.reports.stream().filter(confirmed).toList())
			.suspected(this.reports.stream().filter(confirmed.negate()).toList())
			.leader(this.leader)
			.oldest(this.oldest)
			.roleLeaders(this.roleLeaders);
	}

	/** Finds entries of a list that is sorted by node id, in one pass. */
	private static final class Cursor<T> {

		private final List<T> sorted;

		private final Function<T, NodeId> key;

		private int index;

		Cursor(List<T> sorted, Function<T, NodeId> key) {
			this.sorted = sorted;
			this.key = key;
		}

		/** The entry of a node. Calls must come in the order of the ids. */
		@Nullable T find(NodeId id) {
			while (this.index < this.sorted.size()) {
				T candidate = this.sorted.get(this.index);
				NodeId found = this.key.apply(candidate);
				int order = (found == id) ? 0 : found.compareTo(id);
				if (order >= 0) {
					return (order == 0) ? candidate : null;
				}
				this.index++;
			}
			return null;
		}

	}

}
