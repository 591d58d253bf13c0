package io.clusterboot.internal.topics.protocol;

/**
 * Decides when the messages of a log may be sent. Each one is sent at once, unless many
 * are published without a pause. They then wait for a full segment or the next flush,
 * because a frame costs far more than a message.
 */
final class Batching {

	/**
	 * The number of messages without a pause, or between two flushes, that is no burst.
	 * It exceeds the events of a usual transaction, which must not wait for a timer.
	 */
	private static final int SINGLE_MESSAGES = 64;

	private final TopicLog log;

	private boolean collecting;

	private int count;

	private long released;

	Batching(TopicLog log) {
		this.log = log;
	}

	/** Called after a message was appended; returns whether it may allow a batch. */
	boolean onAppended(boolean afterPause) {
		if (!this.collecting && afterPause) {
			this.count = 0;
		}
		this.count++;
		this.collecting |= this.count > SINGLE_MESSAGES;
		long before = this.released;
		this.released = this.collecting ? Math.max(before, this.log.startOfLatest()) : this.log.end();
		return this.released > before;
	}

	/** Releases all messages, and goes on collecting if the burst lasts. */
	void flush() {
		this.released = this.log.end();
		this.collecting &= this.count > SINGLE_MESSAGES;
		this.count = 0;
	}

	/** Returns whether it needs a flush. */
	boolean isCollecting() {
		return this.collecting;
	}

	/** Returns the position from which on no batch begins yet. */
	long released() {
		return this.released;
	}

}
