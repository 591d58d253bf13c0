package io.clusterboot.internal.node;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

import io.clusterboot.Evidence;
import io.clusterboot.MemberStatus;
import io.clusterboot.NodeId;
import io.clusterboot.internal.detection.Verdict;
import io.clusterboot.internal.downing.BadLink;
import io.clusterboot.internal.state.MemberRecord;
import io.clusterboot.internal.state.ObservationRow;
import io.clusterboot.internal.state.Tables;
import org.jspecify.annotations.Nullable;

/**
 * The input of the split brain resolver: the unreachable members that are not DOWN yet,
 * with the strongest evidence for each, and the bad links between reachable members.
 * Recomputed when the tables or the verdict change.
 */
final class PartitionView {

	private final Membership membership;

	private @Nullable Tables tables;

	private @Nullable Verdict verdict;

	private Map<NodeId, Evidence> unreachable = Map.of();

	private Set<BadLink> badLinks = Set.of();

	PartitionView(Membership membership) {
		this.membership = membership;
	}

	/** Recomputes the view if necessary. Returns whether it may have changed. */
	boolean update() {
		Tables tables = this.membership.tables();
		Verdict verdict = this.membership.judge.verdict();
		if (tables == this.tables && verdict == this.verdict) {
			return false;
		}
		this.tables = tables;
		this.verdict = verdict;
		this.unreachable = unreachable(tables, verdict);
		this.badLinks = this.membership.settings.downing().downIndirectlyConnected() ? badLinks(tables) : Set.of();
		return true;
	}

	Map<NodeId, Evidence> unreachable() {
		return this.unreachable;
	}

	Set<BadLink> badLinks() {
		return this.badLinks;
	}

	private Map<NodeId, Evidence> unreachable(Tables tables, Verdict verdict) {
		Map<NodeId, Evidence> unreachable = new TreeMap<>();
		for (NodeId id : verdict.unreachable()) {
			if (isPresent(id)) {
				unreachable.put(id, Evidence.UNREACHABLE);
			}
		}
		if (unreachable.isEmpty()) {
			return Map.of();
		}
		for (ObservationRow row : tables.rows()) {
			if (!this.membership.isUnreachable(row.observer())) {
				row.subjects()
					.forEach((subject, evidence) -> unreachable.computeIfPresent(subject,
							(id, found) -> (evidence.compareTo(found) > 0) ? evidence : found));
			}
		}
		return unreachable;
	}

	/**
	 * Whether each unreachable member is accused by more than half of its reachable
	 * observers.
	 */
	boolean isConfirmedByOthers() {
		for (NodeId subject : this.unreachable.keySet()) {
			MemberRecord record = this.membership.get(subject);
			if (record != null) {
				int observers = 0;
				int accusers = 0;
				for (NodeId observer : this.membership.overlay().observersOf(record)) {
					if (isReachable(observer)) {
						observers++;
						accusers += this.membership.tables().row(observer).accuses(subject) ? 1 : 0;
					}
				}
				if (observers > 0 && 2 * accusers <= observers) {
					return false;
				}
			}
		}
		return true;
	}

	/**
	 * A bad link is an accusation between two members that are both considered reachable.
	 */
	private Set<BadLink> badLinks(Tables tables) {
		Set<BadLink> links = new TreeSet<>();
		for (ObservationRow row : tables.rows()) {
			if (isReachable(row.observer())) {
				row.subjects().keySet().stream().filter(this::isReachable).forEach((subject) -> {
					if (!subject.equals(row.observer())) {
						links.add(BadLink.between(row.observer(), subject));
					}
				});
			}
		}
		return links;
	}

	private boolean isReachable(NodeId id) {
		return isPresent(id) && !this.membership.isUnreachable(id);
	}

	private boolean isPresent(NodeId id) {
		MemberRecord record = this.membership.get(id);
		return record != null && record.status() != MemberStatus.DOWN;
	}

}
