package io.clusterboot.internal.node;

import io.clusterboot.ClusterId;
import io.clusterboot.Evidence;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.internal.election.Election;
import io.clusterboot.internal.joining.Rejection;
import io.clusterboot.internal.protocol.Disconnect;
import io.clusterboot.internal.protocol.Frame;
import io.clusterboot.internal.protocol.Output;
import io.clusterboot.internal.state.Digest;

/**
 * Dispatches the events of links to the components that handle them. On a link without a
 * completed handshake, only handshake frames are accepted. Times are monotonic ms.
 */
final class FrameDispatcher implements Frame.Visitor<Link> {

	private final Membership membership;

	private final Links links;

	private final Handshakes handshakes;

	private final Gossiper gossiper;

	private final FailureDetector failureDetector;

	private final IndirectProbeResponder probeResponder;

	private final Election election;

	private final PeerDecisions decisions;

	/** The time of the frame that is being handled. */
	private long now;

	FrameDispatcher(Membership membership, Links links, Handshakes handshakes, Gossiper gossiper,
			FailureDetector failureDetector, IndirectProbeResponder probeResponder, Election election,
			PeerDecisions decisions) {
		this.membership = membership;
		this.links = links;
		this.handshakes = handshakes;
		this.gossiper = gossiper;
		this.failureDetector = failureDetector;
		this.probeResponder = probeResponder;
		this.election = election;
		this.decisions = decisions;
	}

	void onFrame(long id, Frame frame, long now) {
		Link link = this.links.get(id);
		if (link == null) {
			onFirstFrame(id, frame, now);
		}
		else if (!link.open) {
			onHelloAnswer(link, frame, now);
		}
		else {
			this.failureDetector.onFrame(link.peer, now);
			this.probeResponder.onFrame(link.peer);
			this.now = now;
			frame.accept(this, link);
		}
	}

	/** Handles the first frame of an inbound link. */
	private void onFirstFrame(long id, Frame frame, long now) {
		if (id > 0) {
			// this node closed the link while the frame was on its way
			return;
		}
		if (frame instanceof Frame.Hello hello && !this.handshakes.isWaiting(id)) {
			Link link = this.handshakes.onHello(id, hello, now);
			if (link != null) {
				onLinkAccepted(link, now);
			}
		}
		else {
			this.handshakes.onLinkClosed(id);
			this.membership.output.accept(new Output.Close(id, "the first frame must be a Hello"));
		}
	}

	/** Handles the answer to the Hello of this node. */
	private void onHelloAnswer(Link link, Frame frame, long now) {
		if (frame instanceof Frame.Accepted accepted && accepted.self().equals(link.peer)) {
			this.links.onLinkOpened(link);
			onLinkOpened(link, now);
		}
		else if (frame instanceof Frame.Rejected refused) {
			this.links.remove(link);
			onRefused(link, refused, now);
		}
		else {
			this.links.close(link, "expected Accepted or Rejected");
			this.links.retry(link, Disconnect.PROTOCOL, false, now);
		}
	}

	private void onRefused(Link link, Frame.Rejected refused, long now) {
		NodeId peer = link.peer;
		boolean gone = refused.reason() == Rejection.WRONG_INCARNATION || refused.reason() == Rejection.FOREIGN_CLUSTER
				|| refused.reason() == Rejection.CLUSTER_NAME;
		if (gone) {
			this.failureDetector.onProof(peer, Evidence.UNREACHABLE, now);
			this.probeResponder.onProof(peer, Evidence.UNREACHABLE);
		}
		this.decisions.onRefused(peer, refused.reason(), refused.message());
		if (refused.reason() == Rejection.NOT_A_MEMBER_YET) {
			this.links.retrySoon(peer, now);
		}
		else {
			this.links.retry(link, Disconnect.REFUSED, false, now);
		}
	}

	/** An inbound link is open: sends the digest of this node at once. */
	void onLinkAccepted(Link link, long now) {
		onLinkOpened(link, now);
		this.links.send(link, new Frame.Probe(0, this.membership.tables().digest()));
	}

	private void onLinkOpened(Link link, long now) {
		this.gossiper.onLinkOpened(link, now);
		this.failureDetector.onFrame(link.peer, now);
		this.probeResponder.onFrame(link.peer);
	}

	@Override
	public void visit(Frame.Gossip gossip, Link link) {
		this.gossiper.onGossip(link, gossip, this.now);
	}

	@Override
	public void visit(Frame.GossipAck ack, Link link) {
		this.gossiper.onGossipAck(link, ack.sequence(), this.now);
	}

	@Override
	public void visit(Frame.Probe probe, Link link) {
		if (probe.sequence() != 0) {
			link.probedAt = this.now;
			this.failureDetector.onProbe(link.peer, this.now);
		}
		this.links.send(link, new Frame.ProbeAck(probe.sequence(), this.membership.tables().digest()));
		this.gossiper.onDigest(link, probe.digest(), this.now);
	}

	@Override
	public void visit(Frame.ProbeAck ack, Link link) {
		Digest digest = this.membership.tables().digest();
		if (ack.digest().members().equals(digest.members())
				&& ack.digest().observations().equals(digest.observations())) {
			this.failureDetector.awaitedSince(link.peer, ack.sequence()).ifPresent(this.membership::onConfirmed);
		}
		this.failureDetector.onProbeAck(link.peer, ack.sequence(), this.now);
		this.gossiper.onDigest(link, ack.digest(), this.now);
	}

	@Override
	public void visit(Frame.VoteRequest request, Link link) {
		this.failureDetector.onVote(link.peer, this.now);
		this.links.send(link, this.election.onVoteRequest(link.peer, request, this.now));
	}

	@Override
	public void visit(Frame.Vote vote, Link link) {
		this.failureDetector.onVote(link.peer, this.now);
		this.election.onVote(link.peer, vote, this.now);
	}

	@Override
	public void visit(Frame.VoteRelease release, Link link) {
		this.election.onVoteRelease(link.peer, this.now);
	}

	@Override
	public void visit(Frame.TakeOver takeOver, Link link) {
		this.decisions.onTakeOver();
	}

	@Override
	public void visit(Frame.IndirectProbeRequest request, Link link) {
		this.probeResponder.onRequest(link, request, this.now);
	}

	@Override
	public void visit(Frame.IndirectProbeReply reply, Link link) {
		this.failureDetector.onIndirectProbeReply(link.peer, reply, this.now);
	}

	@Override
	public void visit(Frame.ReconcileSums sums, Link link) {
		this.gossiper.onReconcileSums(link, sums);
	}

	@Override
	public void visit(Frame.ReconcileHashes hashes, Link link) {
		this.gossiper.onReconcileHashes(link, hashes);
	}

	@Override
	public void visit(Frame.ReconcileRecords records, Link link) {
		this.gossiper.onReconcileRecords(link, records, this.now);
	}

	@Override
	public void visit(Frame.Dissolve dissolve, Link link) {
		this.decisions.dissolve(dissolve.into(), dissolve.contact());
	}

	@Override
	public void visit(Frame.Hello hello, Link link) {
		onSecondHandshake(link);
	}

	@Override
	public void visit(Frame.Accepted accepted, Link link) {
		onSecondHandshake(link);
	}

	@Override
	public void visit(Frame.Rejected rejected, Link link) {
		onSecondHandshake(link);
	}

	private void onSecondHandshake(Link link) {
		this.links.close(link, "unexpected handshake frame");
		this.links.retry(link, Disconnect.PROTOCOL, false, this.now);
	}

	/** A link has ended or could not be opened. */
	void onLinkClosed(long id, Disconnect reason, String detail, long now) {
		this.handshakes.onLinkClosed(id);
		Link link = this.links.get(id);
		if (link == null) {
			return;
		}
		boolean wasOpen = link.open;
		this.links.remove(link);
		if (wasOpen) {
			this.failureDetector.onLinkBroken(link.peer, now);
		}
		Link other = this.links.to(link.peer);
		if (other != null || !this.membership.isLive(link.peer)) {
			return;
		}
		if (!wasOpen && reason == Disconnect.REFUSED) {
			this.failureDetector.onProof(link.peer, Evidence.CRASHED, now);
			this.probeResponder.onProof(link.peer, Evidence.CRASHED);
		}
		if (reason == Disconnect.SECURITY || reason == Disconnect.PROTOCOL) {
			this.membership.notice(Output.Severity.WARN, "link",
					"Connection to " + link.peer.address() + " failed: " + detail + ". Retrying. "
							+ "If this repeats, compare the TLS settings and the releases of the two members");
		}
		this.links.retry(link, reason, wasOpen, now);
		if (wasOpen) {
			this.probeResponder.onLinkBroken(link.peer, now);
		}
	}

	/** Handles decisions of peers that concern this node as a whole. */
	interface PeerDecisions {

		/**
		 * A peer rejected a link.
		 * @param peer the peer
		 * @param reason the reason
		 * @param message the reason as text
		 */
		void onRefused(NodeId peer, Rejection reason, String message);

		/**
		 * The cluster of this node merges into another one.
		 * @param dissolve the other cluster
		 */
		void dissolve(ClusterId into, NodeAddress contact);

		/** A peer has passed on the take-over command of an operator. */
		void onTakeOver();

	}

}
