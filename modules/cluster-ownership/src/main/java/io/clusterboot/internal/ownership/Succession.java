package io.clusterboot.internal.ownership;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.internal.Validity;
import io.clusterboot.internal.election.KeyTerm;
import io.clusterboot.internal.time.LeaseTimes;
import org.jspecify.annotations.Nullable;

/**
 * The rule for when a new leader may grant a key of which it knows no owner. Times are
 * monotonic ms.
 * <p>
 * Work under a key ends at most {@link LeaseTimes#end} after the last renewal of its
 * lease, and no other term has renewed a lease since {@link KeyTerm.Past#vacantSince}.
 * <b>So the default is to wait until then.</b> The leader may grant earlier only if it
 * has a list of all processes that can be owners, and each of them is accounted for:
 * <ul>
 * <li>A {@link Handover} is such a list if the votes prove that its term came directly
 * before this one. Its sender had ended that term, and had itself accounted for all
 * earlier owners.</li>
 * <li>The members and the recently removed members are such a list if there is no other
 * group: one machine cannot be split. Without a quorum, nothing is promised for other
 * groups.</li>
 * </ul>
 * A process is accounted for if it has reported its keys in this term, after which it
 * ignores former leaders; if it has announced that it has released all keys for good; or
 * if it has provably ended. Only a refused connection on loopback proves that. An
 * unreachable or removed member, and a newer process at its address, prove nothing.
 * <p>
 * Apart from that, the leader waits for the reports of the reachable members, because
 * they bring the checkpoints.
 */
final class Succession {

	private final ProcessWatch watch;

	private final LeaseTimes lease;

	private KeyTerm term;

	private final List<Handover> handovers = new ArrayList<>();

	private final Set<Long> reportedProcesses = new HashSet<>();

	private final Set<NodeAddress> reportedAddresses = new HashSet<>();

	/** The members at the beginning of the term. Later ones own nothing from before. */
	private final Set<NodeId> members;

	/** Until when removed members may own keys that this node has never seen. */
	private long formerOwnersUntil = Validity.NEVER;

	private boolean complete;

	Succession(KeyTerm term, ProcessWatch watch, LeaseTimes lease) {
		this.lease = lease;
		this.term = term;
		this.watch = watch;
		this.members = new LinkedHashSet<>(watch.all());
	}

	void onRenewed(KeyTerm term) {
		this.term = term;
	}

	void onHandover(Handover handover) {
		if (!this.complete) {
			this.handovers.add(handover);
		}
	}

	/** A process has reported all its keys. */
	void onReport(long process, NodeId member, long formerOwnersUntil) {
		if (!this.complete) {
			this.reportedProcesses.add(process);
			this.reportedAddresses.add(member.address());
			this.formerOwnersUntil = Math.max(this.formerOwnersUntil, formerOwnersUntil);
		}
	}

	/** Whether the leader may grant. That remains true for the rest of its term. */
	boolean mayGrant(long now) {
		if (!this.complete) {
			List<Handover.Owner> unknown = unknownOwners(now);
			this.complete = unknown != null && unknown.isEmpty() && hasCheckpoints(now);
		}
		return this.complete;
	}

	/** Whether all members that can become owners have reported, or have had the time. */
	boolean hasCheckpoints(long now) {
		return this.complete || now >= this.term.since() + this.lease.end()
				|| unheard().stream().noneMatch(this.watch::isAvailable);
	}

	/**
	 * The processes that may own keys of former terms and have not reported them; null if
	 * any process may.
	 */
	@Nullable List<Handover.Owner> unknownOwners(long now) {
		if (this.complete || now >= this.term.past().vacantSince() + this.lease.end() || areMembersAccountedFor(now)) {
			return List.of();
		}
		for (Handover handover : this.handovers) {
			if (this.term.past().mandate().follows(handover.ballots())) {
				return handover.owners()
					.stream()
					.filter((owner) -> !this.reportedProcesses.contains(owner.process())
							&& !hasStopped(owner.member(), now))
					.toList();
			}
		}
		return null;
	}

	/** On one machine, the process that has an address is the only one with it. */
	private boolean areMembersAccountedFor(long now) {
		return this.term.past().onlyMembers() && now >= this.formerOwnersUntil && unheard().stream()
			.allMatch((member) -> hasStopped(member, now) || now >= this.watch.mayOwnUntil(member));
	}

	private boolean hasStopped(NodeId member, long now) {
		return this.watch.hasReleased(member)
				|| (this.term.refusalIsProof() && now - this.lease.bound() >= this.watch.refusedAt(member));
	}

	/** The members whose reports are missing. */
	List<NodeId> unheard() {
		return this.complete ? List.of() : this.members.stream()
			.filter((member) -> !this.reportedAddresses.contains(member.address()) && !this.watch.hasReleased(member))
			.toList();
	}

	/** For how long after its last report a process that has reported keeps its keys. */
	long leaseOf(NodeId member) {
		boolean ended = this.term.refusalIsProof() && this.watch.refusedAt(member) != Long.MAX_VALUE;
		return ended ? this.lease.bound() : this.lease.end();
	}

}
