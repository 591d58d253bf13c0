package io.clusterboot.internal.transport.grpc;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

import io.clusterboot.internal.transport.Envelope;

/**
 * What the side that dialled a conversation still waits for: any frame after its last
 * one, and an answer to each ask. Both sides keep this account. Each notes a frame before
 * it writes it, so the accepting side never rests while the other one waits. Thread-safe.
 */
final class Unanswered {

	private final AtomicInteger asks = new AtomicInteger();

	private volatile boolean frame;

	/** A frame of the accepting side is due. */
	void expectFrame() {
		this.frame = true;
	}

	/** Notes a frame of the side that dialled. */
	void onRequests(List<Envelope> envelopes) {
		this.asks.addAndGet(countAsksAndAnswers(envelopes));
		expectFrame();
	}

	/** Notes a frame of the accepting side. */
	void onAnswers(List<Envelope> envelopes) {
		this.asks.addAndGet(-countAsksAndAnswers(envelopes));
		this.frame = false;
	}

	boolean isEmpty() {
		return !this.frame && this.asks.get() <= 0;
	}

	private static int countAsksAndAnswers(List<Envelope> envelopes) {
		int count = 0;
		for (Envelope envelope : envelopes) {
			// heartbeats have no correlation
			if (envelope.kind() != Envelope.Kind.TELL && envelope.kind() != Envelope.Kind.CREDIT
					&& envelope.correlation() != 0) {
				count++;
			}
		}
		return count;
	}

}
