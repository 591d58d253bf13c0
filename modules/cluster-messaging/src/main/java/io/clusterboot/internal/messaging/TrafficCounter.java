package io.clusterboot.internal.messaging;

import java.util.List;
import java.util.concurrent.atomic.LongAdder;

import io.clusterboot.NodeId;
import io.clusterboot.internal.transport.Envelope;
import io.clusterboot.messaging.MessageTraffic;
import org.jspecify.annotations.Nullable;

/**
 * Counts the messages between this node and one incarnation of another member, or all of
 * them. The counters are updated once per frame, so the cost per message is negligible.
 */
final class TrafficCounter {

	private final LongAdder sent = new LongAdder();

	private final LongAdder sentBytes = new LongAdder();

	private final LongAdder received = new LongAdder();

	private final LongAdder receivedBytes = new LongAdder();

	/** The counter that includes this one; null if there is none. */
	private volatile @Nullable TrafficCounter total;

	TrafficCounter(@Nullable TrafficCounter total) {
		this.total = total;
	}

	/** Excludes further messages from the total. */
	void detach() {
		this.total = null;
	}

	void onSent(List<Envelope> frame) {
		long bytes = payloadBytes(frame);
		for (TrafficCounter counter = this; counter != null; counter = counter.total) {
			counter.sent.add(frame.size());
			counter.sentBytes.add(bytes);
		}
	}

	void onReceived(List<Envelope> frame) {
		long bytes = payloadBytes(frame);
		for (TrafficCounter counter = this; counter != null; counter = counter.total) {
			counter.received.add(frame.size());
			counter.receivedBytes.add(bytes);
		}
	}

	private static long payloadBytes(List<Envelope> frame) {
		long bytes = 0;
		for (Envelope envelope : frame) {
			bytes += envelope.size();
		}
		return bytes;
	}

	MessageTraffic snapshot(NodeId peer) {
		return new MessageTraffic(peer, this.sent.sum(), this.sentBytes.sum(), this.received.sum(),
				this.receivedBytes.sum());
	}

}
