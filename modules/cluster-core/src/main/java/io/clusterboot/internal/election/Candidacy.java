package io.clusterboot.internal.election;

import java.util.Set;

import io.clusterboot.MemberStatus;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.QuorumMode;
import io.clusterboot.internal.agreement.Leader;
import io.clusterboot.internal.detection.Verdict;
import io.clusterboot.internal.state.MemberRecord;
import io.clusterboot.internal.state.MemberTable;
import io.clusterboot.internal.state.Tables;
import org.jspecify.annotations.Nullable;

/**
 * Determines which member the voters of a group vote for. That is the candidate, which is
 * the leader for as long as it is UP and reachable. When the leader no longer renews its
 * votes, they also vote for a challenger, without waiting for the failure detection.
 */
final class Candidacy {

	private final LocalMembership membership;

	private @Nullable Tables lastTables;

	private Verdict lastVerdict = Verdict.ALL_REACHABLE;

	private boolean candidate;

	private @Nullable NodeId challenger;

	Candidacy(LocalMembership membership) {
		this.membership = membership;
	}

	/** Whether this node is the candidate of its group. */
	boolean isCandidate() {
		update();
		return this.candidate;
	}

	/**
	 * The member that replaces a silent leader: the first other voter, because only
	 * voters notice that their votes lapse. Null if there is none, or no leader.
	 */
	@Nullable NodeId challenger() {
		update();
		return this.challenger;
	}

	@SuppressWarnings("ReferenceEquality") // both are immutable, and replaced on each
											// change
	private void update() {
		Tables tables = this.membership.tables();
		Verdict verdict = this.membership.verdict();
		if (tables != this.lastTables || verdict != this.lastVerdict) {
			this.lastTables = tables;
			this.lastVerdict = verdict;
			this.candidate = this.membership.self().equals(preferredCandidate());
			NodeId leader = Leader.of(tables.members(), verdict.unreachable());
			// without a quorum, one bad link would be enough to replace the leader
			boolean counts = tables.members().group().voters().mode() != QuorumMode.NONE;
			this.challenger = (counts && leader != null && leader.equals(candidate()))
					? firstVoterExcept(Set.of(leader)) : null;
		}
	}

	/** Whether this node votes for a member, unless it is bound to another one. */
	boolean accepts(NodeId member) {
		return member.equals(preferredCandidate()) || member.equals(candidate());
	}

	private @Nullable NodeId candidate() {
		return Leader.candidate(this.membership.tables().members(), this.membership.verdict().unreachable());
	}

	private boolean hasLeader() {
		return Leader.of(this.membership.tables().members(), this.membership.verdict().unreachable()) != null;
	}

	/**
	 * The member that this node votes for. A vote needs a direct link: without a leader
	 * and without a direct link to the candidate, it is the first voter with a direct
	 * link.
	 */
	private @Nullable NodeId preferredCandidate() {
		NodeId candidate = candidate();
		Set<NodeId> badLinks = this.membership.tables().row(this.membership.self()).subjects().keySet();
		if (candidate == null || !badLinks.contains(candidate) || hasLeader()) {
			return candidate;
		}
		NodeId voter = firstVoterExcept(badLinks);
		return (voter != null) ? voter : candidate;
	}

	private @Nullable NodeId firstVoterExcept(Set<NodeId> excluded) {
		MemberTable members = this.membership.tables().members();
		NodeId first = null;
		for (NodeAddress voter : members.group().allVoters()) {
			MemberRecord record = members.at(voter);
			if (record != null && record.status() == MemberStatus.UP && !this.membership.isUnreachable(record.id())
					&& !excluded.contains(record.id()) && (first == null || record.id().compareTo(first) < 0)) {
				first = record.id();
			}
		}
		return first;
	}

	/**
	 * The candidate that this node observes as a voter while there is no leader, to find
	 * out whether it can vote for it; null if there is none.
	 */
	@Nullable NodeId candidateToObserve() {
		boolean votes = this.membership.group().allVoters().contains(this.membership.self().address()) && !hasLeader();
		NodeId candidate = votes ? candidate() : null;
		return this.membership.self().equals(candidate) ? null : candidate;
	}

}
