package io.clusterboot.internal.messaging;

import java.util.function.LongSupplier;

/**
 * Decides whether a sender may write its message itself. Each write is a call of the
 * kernel, so the event loops take over the rest of a burst: many messages to one member
 * then share frames, and a message to many members does not hold up its sender. The
 * decision is only a hint, so an update that another thread overwrites does no harm.
 */
final class Burst {

	/** For all conversations, which also share their event loops. */
	static final Burst OF_JVM = new Burst(System::nanoTime);

	/** A message that follows a write within this time belongs to its burst. */
	private static final long GAP_NS = 100_000;

	/** The same after a large frame, whose work keeps threads from their processors. */
	private static final long GAP_UNDER_LOAD_NS = 2_000_000;

	/** As in the release of a lock and the request for the next one. */
	private static final int DIRECT_WRITES = 2;

	/** Monotonic ns. */
	private final LongSupplier clock;

	private volatile long lastWriteAt;

	private volatile int length;

	private volatile long gapNs = GAP_NS;

	Burst(LongSupplier clock) {
		this.clock = clock;
		this.lastWriteAt = clock.getAsLong();
	}

	/** Counts a message, and returns whether its sender may write it. */
	boolean allowsDirectWrite() {
		int earlier = (this.clock.getAsLong() - this.lastWriteAt < this.gapNs) ? this.length : 0;
		this.length = Math.min(earlier + 1, DIRECT_WRITES);
		return earlier < DIRECT_WRITES;
	}

	/**
	 * A frame with a number of messages has arrived. A single one ends the burst, because
	 * calls that wait for each other's answers cannot share a frame, however quick they
	 * are. Several begin a burst of answers or further calls.
	 */
	void onReceived(int messages) {
		this.length = (messages == 1) ? 0 : DIRECT_WRITES;
		this.gapNs = (messages > OutboundPeer.FEW_ASKS) ? GAP_UNDER_LOAD_NS : GAP_NS;
		onWritten();
	}

	/** A message was written, or left to an event loop. */
	void onWritten() {
		this.lastWriteAt = this.clock.getAsLong();
	}

}
