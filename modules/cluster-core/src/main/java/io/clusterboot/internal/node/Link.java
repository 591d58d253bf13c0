package io.clusterboot.internal.node;

import io.clusterboot.NodeId;
import io.clusterboot.internal.gossip.DigestComparison;
import io.clusterboot.internal.gossip.Outbox;

/**
 * A connection to one incarnation of another node. Times are monotonic ms.
 */
final class Link {

	final long id;

	final NodeId peer;

	final boolean outbound;

	final long createdAt;

	final Outbox outbox = new Outbox();

	final DigestComparison digests = new DigestComparison();

	/** Whether the handshake is complete. */
	boolean open;

	/** The link is kept at least until then, even if the overlay does not need it. */
	long keepUntil;

	/** When the peer last sent a probe. */
	long probedAt = Long.MIN_VALUE / 2;

	/** Since when the overlay has not needed the link; MAX_VALUE while it does. */
	long unwantedSince = Long.MAX_VALUE;

	/**
	 * Since when the digests have called for a reconciliation; MAX_VALUE if they do not.
	 */
	long differsSince = Long.MAX_VALUE;

	/** When a reconciliation last started on this link. */
	long reconciledAt = Long.MIN_VALUE / 2;

	Link(long id, NodeId peer, boolean outbound, long now) {
		this.id = id;
		this.peer = peer;
		this.outbound = outbound;
		this.createdAt = now;
		this.keepUntil = now;
	}

}
