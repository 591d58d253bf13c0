package io.clusterboot.internal.messaging;

import java.util.List;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/**
 * Keeps the messages of one {@link OutboundPeer} in order across its conversations. A
 * connection that the sender has given up may still deliver frames, when a firewall lets
 * them pass again. They must not follow those of its successor. What an earlier
 * conversation has delivered still takes memory, so it counts for the latest one too.
 */
final class LatestConversation {

	private volatile @Nullable InboundPeer latest;

	/**
	 * The earlier conversations whose messages still waited when the latest one began.
	 */
	private volatile List<InboundPeer> earlier = List.of();

	/**
	 * Delivers a frame, unless a later conversation has delivered one. Ends the earlier
	 * conversation.
	 * @return whether it has delivered the frame
	 */
	synchronized boolean deliver(InboundPeer peer, Runnable delivery) {
		InboundPeer known = this.latest;
		if (known != null && known.number > peer.number) {
			peer.onReplaced();
			return false;
		}
		if (known != null && known.number < peer.number) {
			known.onReplaced();
			this.earlier = Stream.concat(this.earlier.stream(), Stream.of(known))
				.filter((replaced) -> replaced.unhandled() > 0)
				.toList();
		}
		this.latest = peer;
		delivery.run();
		return true;
	}

	/** Returns the weight of the messages of earlier conversations that still wait. */
	long unhandledEarlier() {
		long weight = 0;
		for (InboundPeer peer : this.earlier) {
			weight += peer.unhandled();
		}
		return weight;
	}

	/** A message of an earlier conversation was handled. */
	void onEarlierProgress() {
		InboundPeer known = this.latest;
		if (known != null) {
			known.readMore();
		}
	}

}
