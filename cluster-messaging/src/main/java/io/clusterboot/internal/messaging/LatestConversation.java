package io.clusterboot.internal.messaging;

import org.jspecify.annotations.Nullable;

/**
 * Keeps the messages of one {@link OutboundPeer} in order across its conversations. A
 * connection that the sender has given up may still deliver frames, when a firewall lets
 * them pass again. They must not follow those of its successor.
 */
final class LatestConversation {

	private @Nullable InboundPeer latest;

	/**
	 * Delivers a frame, unless a later conversation has delivered one. Ends the earlier
	 * conversation.
	 */
	synchronized void deliver(InboundPeer peer, Runnable delivery) {
		InboundPeer known = this.latest;
		if (known != null && known.number > peer.number) {
			peer.onReplaced();
			return;
		}
		if (known != null && known.number < peer.number) {
			known.onReplaced();
		}
		this.latest = peer;
		delivery.run();
	}

}
