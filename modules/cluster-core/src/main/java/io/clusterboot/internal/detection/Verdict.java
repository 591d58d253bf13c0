package io.clusterboot.internal.detection;

import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

import io.clusterboot.MemberStatus;
import io.clusterboot.NodeId;
import io.clusterboot.internal.overlay.Overlay;
import io.clusterboot.internal.state.MemberRecord;
import io.clusterboot.internal.state.MemberTable;
import io.clusterboot.internal.state.ObservationRow;
import io.clusterboot.internal.state.Tables;

/**
 * The members that are unreachable according to the reports of all observers (after the
 * cut detection of Rapid: Suresh et al., USENIX ATC 2018, section 4.2). A subject is
 * unreachable if at least the share H of its observers accuse it, and unstable between L
 * and H. Fewer accusations are noise. Reports of unreachable observers do not count, and
 * an unreachable member is reachable again once fewer than L accuse it.
 *
 * @param unreachable the unreachable members
 * @param unstable the members that the observers do not agree about yet
 */
public record Verdict(SortedSet<NodeId> unreachable, SortedSet<NodeId> unstable) {

	/** All members are reachable. */
	public static final Verdict ALL_REACHABLE = new Verdict(Collections.emptySortedSet(), Collections.emptySortedSet());

	private static final double LOW = 0.3;

	private static final double HIGH = 0.8;

	/**
	 * Derives the verdict of a node from its tables.
	 * @param tables the tables with members and observations
	 * @param overlay the observers of each member
	 * @param self the judging node, which is never unreachable for itself
	 * @param single whether a single accusation is enough: by configuration, or as the
	 * node considers itself cut off
	 * @param before the last verdict of this node
	 * @return the verdict
	 */
	public static Verdict of(Tables tables, Overlay overlay, NodeId self, boolean single, Verdict before) {
		SortedMap<NodeId, SortedSet<NodeId>> accusers = accusers(tables, self);
		if (accusers.isEmpty()) {
			return ALL_REACHABLE;
		}
		TreeSet<NodeId> excluded = new TreeSet<>(before.unreachable);
		excluded.removeIf((id) -> tables.members().get(id) == null);
		TreeSet<NodeId> unreachable = new TreeSet<>();
		for (NodeId subject : excluded) {
			Tally tally = tally(tables.members(), overlay, subject, accusers, excluded, Set.of(), single);
			if (tally.accusations >= tally.low) {
				unreachable.add(subject);
			}
		}
		if (single) {
			// A node that judges alone trusts its own observations first. A report from a
			// member that it cannot reach must not count at the same time.
			accusers.forEach((subject, accusing) -> {
				if (accusing.contains(self) && excluded.add(subject)) {
					unreachable.add(subject);
				}
			});
		}
		TreeSet<NodeId> unstable = new TreeSet<>();
		boolean grown = true;
		while (grown) {
			unstable.clear();
			TreeSet<NodeId> entering = entering(tables.members(), overlay, accusers, excluded, unstable, single);
			excluded.addAll(entering);
			unreachable.addAll(entering);
			grown = !entering.isEmpty();
		}
		return new Verdict(Collections.unmodifiableSortedSet(unreachable), Collections.unmodifiableSortedSet(unstable));
	}

	/**
	 * Returns the members that become unreachable in one round, and collects the unstable
	 * ones.
	 */
	private static TreeSet<NodeId> entering(MemberTable members, Overlay overlay,
			SortedMap<NodeId, SortedSet<NodeId>> accusers, Set<NodeId> excluded, TreeSet<NodeId> unstable,
			boolean single) {
		TreeSet<NodeId> entering = new TreeSet<>();
		for (NodeId subject : accusers.keySet()) {
			if (!excluded.contains(subject)) {
				Tally tally = tally(members, overlay, subject, accusers, excluded, Set.of(), single);
				if (tally.accusations >= tally.high) {
					entering.add(subject);
				}
				else if (tally.accusations >= tally.low) {
					unstable.add(subject);
				}
			}
		}
		if (entering.isEmpty() && unstable.size() > 1) {
			// an unstable observer that is silent may have failed together with its
			// subjects
			Set<NodeId> silent = silent(unstable, accusers);
			for (NodeId subject : unstable) {
				Tally tally = tally(members, overlay, subject, accusers, excluded, silent, single);
				if (tally.accusations >= tally.high) {
					entering.add(subject);
				}
			}
		}
		return entering;
	}

	/**
	 * Returns the unstable members that accuse no other unstable one. An observer that
	 * accuses another member is alive, and would also have reported its remaining
	 * subjects if it could not reach them.
	 */
	private static Set<NodeId> silent(Set<NodeId> unstable, SortedMap<NodeId, SortedSet<NodeId>> accusers) {
		Set<NodeId> silent = new TreeSet<>(unstable);
		unstable.forEach((subject) -> silent.removeAll(accusers.getOrDefault(subject, Collections.emptySortedSet())));
		return silent;
	}

	private static Tally tally(MemberTable members, Overlay overlay, NodeId subject,
			SortedMap<NodeId, SortedSet<NodeId>> accusers, Set<NodeId> excluded, Set<NodeId> doubtful, boolean single) {
		Set<NodeId> accusing = accusers.getOrDefault(subject, Collections.emptySortedSet());
		int accusations = 0;
		for (NodeId observer : accusing) {
			accusations += excluded.contains(observer) ? 0 : 1;
		}
		MemberRecord record = members.get(subject);
		if (single || record == null) {
			return new Tally(accusations, 1, 1);
		}
		// an unreachable observer is not replaced: its successor on the ring may have
		// just started to observe
		int observers = 0;
		for (NodeId observer : overlay.observersOf(record)) {
			if (!excluded.contains(observer)) {
				observers++;
				accusations += (doubtful.contains(observer) && !accusing.contains(observer)) ? 1 : 0;
			}
		}
		double low = Math.max(1, LOW * observers);
		return new Tally(accusations, low, Math.max(low, HIGH * observers));
	}

	private static SortedMap<NodeId, SortedSet<NodeId>> accusers(Tables tables, NodeId self) {
		SortedMap<NodeId, SortedSet<NodeId>> accusers = new TreeMap<>();
		for (ObservationRow row : tables.rows()) {
			if (isDown(tables.members(), row.observer())) {
				continue;
			}
			for (Map.Entry<NodeId, ?> entry : row.subjects().entrySet()) {
				NodeId subject = entry.getKey();
				if (row.accuses(subject) && !subject.equals(self) && tables.members().get(subject) != null) {
					accusers.computeIfAbsent(subject, (key) -> new TreeSet<>()).add(row.observer());
				}
			}
		}
		return accusers;
	}

	private static boolean isDown(MemberTable members, NodeId id) {
		MemberRecord record = members.get(id);
		return record == null || record.status() == MemberStatus.DOWN;
	}

	/** The number of accusations of a subject, and the thresholds L and H. */
	private record Tally(int accusations, double low, double high) {
	}

}
