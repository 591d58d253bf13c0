package io.clusterboot.internal.node;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

import io.clusterboot.Evidence;
import io.clusterboot.NodeId;
import io.clusterboot.internal.protocol.Frame;
import io.clusterboot.internal.time.PeerWait;

/**
 * Probes subjects on behalf of other members. Times are monotonic ms.
 */
final class IndirectProbeResponder {

	/** Timeout of the subject: shorter than that of the inquiry. */
	private static final PeerWait TIMEOUT = PeerWait.INDIRECT_PROBE;

	/** Requests beyond this number are ignored. */
	private static final int MAX_PENDING = 1000;

	private final Membership membership;

	private final Links links;

	private final FailureDetector failureDetector;

	private final List<PendingProbe> pending = new ArrayList<>();

	IndirectProbeResponder(Membership membership, Links links, FailureDetector failureDetector) {
		this.membership = membership;
		this.links = links;
		this.failureDetector = failureDetector;
	}

	void onRequest(Link from, Frame.IndirectProbeRequest request, long now) {
		NodeId subject = request.subject();
		boolean removed = this.membership.tables().members().isRemoved(subject);
		Evidence proof = removed ? Evidence.UNREACHABLE : this.failureDetector.proofAbout(subject);
		if (proof != null) {
			reply(from, request.inquiry(), subject, outcome(proof));
			return;
		}
		if (!this.membership.isLive(subject) || this.pending.size() >= MAX_PENDING
				|| subject.equals(this.membership.self)) {
			return;
		}
		boolean underWay = isPending(subject);
		long timeout = this.membership.timing.onBehalf(TIMEOUT);
		this.pending.add(new PendingProbe(from, request.inquiry(), subject, now + timeout));
		Link link = this.links.openTo(subject);
		if (link == null) {
			this.links.dial(subject, now + this.membership.timing.of(PeerWait.DIAL), now);
		}
		else if (!underWay) {
			this.links.send(link, new Frame.Probe(0, this.membership.tables().digest()));
		}
	}

	private boolean isPending(NodeId subject) {
		return this.pending.stream().anyMatch((probe) -> probe.subject.equals(subject));
	}

	void onFrame(NodeId peer) {
		replyAll(peer, Frame.IndirectProbeOutcome.REACHED);
	}

	/** See {@link FailureDetector#onProof}. */
	void onProof(NodeId peer, Evidence proof) {
		replyAll(peer, outcome(proof));
	}

	private static Frame.IndirectProbeOutcome outcome(Evidence proof) {
		return (proof == Evidence.CRASHED) ? Frame.IndirectProbeOutcome.REFUSED : Frame.IndirectProbeOutcome.SILENT;
	}

	/** The link to a subject broke: dials it again to find out whether it is alive. */
	void onLinkBroken(NodeId peer, long now) {
		if (isPending(peer) && this.links.to(peer) == null) {
			this.links.dial(peer, now + this.membership.timing.of(PeerWait.DIAL), now);
		}
	}

	/** Does what is due. */
	void tick(long now) {
		if (!this.pending.isEmpty()) {
			replyIf((probe) -> probe.deadline <= now, Frame.IndirectProbeOutcome.SILENT);
		}
	}

	/** When something is due next; {@link Long#MAX_VALUE} for never. */
	long deadline() {
		long deadline = Long.MAX_VALUE;
		for (PendingProbe probe : this.pending) {
			deadline = Math.min(deadline, probe.deadline);
		}
		return deadline;
	}

	private void replyAll(NodeId peer, Frame.IndirectProbeOutcome outcome) {
		if (!this.pending.isEmpty()) {
			replyIf((probe) -> probe.subject.equals(peer), outcome);
		}
	}

	private void replyIf(Predicate<PendingProbe> decided, Frame.IndirectProbeOutcome outcome) {
		this.pending.stream()
			.filter(decided)
			.forEach((probe) -> reply(probe.from, probe.inquiry, probe.subject, outcome));
		this.pending.removeIf(decided);
	}

	private void reply(Link to, long inquiry, NodeId subject, Frame.IndirectProbeOutcome outcome) {
		if (this.links.get(to.id) == to) {
			this.links.send(to, new Frame.IndirectProbeReply(inquiry, subject, outcome));
		}
	}

	private record PendingProbe(Link from, long inquiry, NodeId subject, long deadline) {
	}

}
