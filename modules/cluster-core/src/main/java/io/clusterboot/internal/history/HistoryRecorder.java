package io.clusterboot.internal.history;

import java.util.List;
import java.util.function.Consumer;

import io.clusterboot.ClusterEvent;
import io.clusterboot.ClusterState;
import io.clusterboot.DowningDecidedEvent;
import io.clusterboot.ForeignClusterDetectedEvent;
import io.clusterboot.LeaderChangedEvent;
import io.clusterboot.Member;
import io.clusterboot.MemberEvent;
import io.clusterboot.MemberReachableEvent;
import io.clusterboot.MemberStatus;
import io.clusterboot.MemberUnreachableEvent;
import io.clusterboot.MembershipEndedEvent;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.PrimaryGainedEvent;
import io.clusterboot.PrimaryLostEvent;
import io.clusterboot.Unreachability;
import io.clusterboot.Voter;
import io.clusterboot.internal.logging.EvidenceText;

/** Records the events of a node in its {@link History}. Used by the event thread. */
public final class HistoryRecorder implements Consumer<ClusterEvent> {

	private static final int MAX_OBSERVERS = 10;

	private final History history;

	/** The first state of the membership; -1 outside a cluster. */
	private long joinedView = -1;

	public HistoryRecorder(History history) {
		this.history = history;
	}

	@Override
	public void accept(ClusterEvent event) {
		ClusterState state = event.state();
		if (event instanceof MembershipEndedEvent || state.clusterId() == null) {
			this.joinedView = -1;
			return;
		}
		if (this.joinedView < 0) {
			this.joinedView = state.view();
		}
		if (event instanceof DowningDecidedEvent decided) {
			decided.decision()
				.down()
				.forEach((member) -> this.history.recordDecision(HistoryEntryType.DOWNED, member.address(),
						member.address() + " was declared DOWN by the leader " + state.self().address() + ": "
								+ decided.decision().reason()));
		}
		else if (event instanceof ForeignClusterDetectedEvent found) {
			this.history.recordDecision(HistoryEntryType.FOREIGN_CLUSTER, found.contact(),
					found.contact() + " is in another cluster of the same name, with id " + found.foreignId());
		}
		// the first state contains the members that were there before
		else if (state.view() != this.joinedView || state.members().size() == 1
				|| (event instanceof MemberEvent change && change.isSelf())) {
			onChange(event, state.self().address());
		}
	}

	private void onChange(ClusterEvent event, NodeAddress self) {
		if (event instanceof MemberEvent change) {
			onStatus(change);
		}
		else if (event instanceof MemberUnreachableEvent change) {
			Unreachability report = change.unreachability();
			record(HistoryEntryType.UNREACHABLE, change.member().address(),
					"is unreachable: " + EvidenceText.of(report.evidence().name(),
							report.observedBy().stream().limit(MAX_OBSERVERS).map(NodeId::address).toList()));
		}
		else if (event instanceof MemberReachableEvent change) {
			record(HistoryEntryType.REACHABLE, change.member().address(), "is reachable again");
		}
		else if (event instanceof LeaderChangedEvent change && change.leader() != null) {
			record(HistoryEntryType.LEADER, change.leader().address(), "is the leader");
		}
		else if (event instanceof PrimaryLostEvent) {
			List<NodeAddress> missing = event.state().group().missingVoters().stream().map(Voter::address).toList();
			record(HistoryEntryType.PRIMARY_LOST, self, "is no longer in the primary group"
					+ (missing.isEmpty() ? "" : ": the votes of " + missing + " are missing"));
		}
		else if (event instanceof PrimaryGainedEvent) {
			List<NodeAddress> expired = event.state().expiredVoters().stream().map(Voter::address).toList();
			record(HistoryEntryType.PRIMARY_GAINED, self, "is in the primary group"
					+ (expired.isEmpty() ? "" : ": the votes of " + expired + " have expired"));
		}
	}

	private void onStatus(MemberEvent change) {
		Member member = change.member();
		MemberStatus previous = change.previousStatus();
		if (previous == null) {
			record(HistoryEntryType.JOINED, member.address(),
					"joined" + (member.appVersion().isEmpty() ? "" : " with version " + member.appVersion()));
		}
		HistoryEntryType type = switch (change.status()) {
			// the entries JOINED and DOWNED state these, with the version or the reason
			case JOINING, DOWN -> null;
			case WEAKLY_UP -> HistoryEntryType.WEAKLY_UP;
			case UP -> HistoryEntryType.UP;
			case LEAVING -> HistoryEntryType.LEAVING;
			case EXITING -> HistoryEntryType.EXITING;
			case REMOVED -> HistoryEntryType.REMOVED;
		};
		if (type != null) {
			record(type, member.address(),
					"is " + change.status() + ((type == HistoryEntryType.REMOVED) ? ": " + removalReason(change) : ""));
		}
	}

	private static String removalReason(MemberEvent removal) {
		if (removal.previousStatus() == MemberStatus.EXITING) {
			return "it left the cluster";
		}
		return removal.state().member(removal.member().address()).isPresent()
				? "a new incarnation joined at its address" : "it was declared DOWN";
	}

	private void record(HistoryEntryType type, NodeAddress node, String predicate) {
		this.history.recordChange(type, node, node + " " + predicate);
	}

}
