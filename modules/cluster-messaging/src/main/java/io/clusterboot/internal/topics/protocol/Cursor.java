package io.clusterboot.internal.topics.protocol;

import java.nio.ByteBuffer;
import java.util.function.Consumer;

import io.clusterboot.internal.Validity;
import io.clusterboot.internal.topics.protocol.Delivery.Cause;
import io.clusterboot.internal.topics.protocol.TopicFrame.Ack;
import io.clusterboot.internal.topics.protocol.TopicFrame.Batch;
import io.clusterboot.internal.topics.protocol.TopicFrame.Poll;
import io.clusterboot.internal.topics.protocol.TopicFrame.Resend;
import io.clusterboot.internal.topics.protocol.TopicFrame.Status;
import io.clusterboot.internal.topics.protocol.TopicFrame.Summary;

/**
 * The position of a subscription in the log of one publisher. It only moves forward: over
 * the messages that it delivers, or over discarded ones, for which it delivers a gap.
 */
final class Cursor {

	private static final long UNKNOWN = Long.MAX_VALUE;

	/** A summary and a tick may both ask for a poll. */
	private static final long POLL_PAUSE_MS = 500;

	private final String topic;

	private final long subscription;

	private final int windowBytes;

	private final Consumer<Delivery> listeners;

	Peer peer;

	private long received = TopicFrame.AT_END;

	private long handled = TopicFrame.AT_END;

	private long unhandledBytes;

	private long unacknowledgedBytes;

	private int unacknowledgedBatches;

	/** The position of the end mark. */
	private long last = UNKNOWN;

	/** Whether the publisher has answered since it became a member. */
	private boolean confirmed;

	/** All that was published before this time has been delivered. */
	private long currentAsOf;

	/** The end of the log at an earlier poll, which this cursor has yet to reach. */
	private long goal = UNKNOWN;

	private long goalPolledAt;

	private long goalVersion;

	/** All messages of the publisher up to this version have been delivered. */
	private long version;

	private long polledAt = Validity.NEVER;

	/** What the last poll has reported as handled. */
	private long polledHandled;

	/** Whether the log may have more than the publisher knows to be handled. */
	private boolean unsettled;

	Cursor(String topic, long subscription, Peer peer, int windowBytes, Consumer<Delivery> listeners) {
		this.topic = topic;
		this.subscription = subscription;
		this.peer = peer;
		this.windowBytes = windowBytes;
		this.listeners = listeners;
	}

	/** Begins or continues to read from a member. */
	void attach(Peer member, long asOf) {
		this.peer = member;
		this.confirmed = false;
		this.currentAsOf = asOf;
	}

	/** Asks for the whole log, unless it has a position already. */
	void startAtBeginning() {
		startAt(0);
	}

	private void startAt(long position) {
		if (!hasStarted()) {
			this.received = position;
			this.handled = position;
		}
	}

	void poll(long now) {
		this.unsettled = true;
		this.polledAt = now;
		this.polledHandled = this.handled;
		this.peer.send(new Poll(this.topic, this.subscription, now, this.received, this.handled));
	}

	void pollUnlessJustPolled(long now) {
		if (now - this.polledAt >= POLL_PAUSE_MS) {
			poll(now);
		}
	}

	/**
	 * Takes what a {@link Hub} knows of the publisher.
	 * @param afterSubscribing whether the statement is later than the subscription
	 */
	void onSummary(Summary.Entry entry, boolean afterSubscribing, long now) {
		// the answer to a poll names the start, which may be after a first message
		if (entry.version() == 0 && afterSubscribing && !this.unsettled) {
			startAt(0);
			this.confirmed = true;
		}
		if (entry.version() > this.version) {
			this.unsettled = true;
			pollUnlessJustPolled(now);
		}
		else if (hasStarted()) {
			this.currentAsOf = Math.max(this.currentAsOf, Math.min(entry.asOf(), now));
		}
	}

	/** The publisher has ended without any message. */
	void onEndedEmpty() {
		startAt(0);
		this.confirmed = true;
		this.unsettled = false;
		this.last = 0;
	}

	/** After the batch that is due, the next summary asks for the poll. */
	void onBatch(Batch batch) {
		this.unsettled |= batch.position() != this.received;
		skipTo(batch.oldest());
		long end = batch.position() + batch.messages().remaining();
		if (batch.position() <= this.received && this.received < end) {
			ByteBuffer messages = batch.messages().duplicate();
			messages.position(messages.limit() - (int) (end - this.received));
			this.received = end;
			this.unhandledBytes += messages.remaining();
			this.listeners.accept(new Delivery.Messages(this.peer.id, this.peer.process, messages, end));
		}
		checkGoal();
	}

	void onStatus(Status status, boolean hasRoom, long now) {
		this.confirmed = true;
		// gaps must not pile up in front of a listener that is blocked
		if (this.unhandledBytes == 0) {
			skipTo(status.oldest());
			this.handled = this.received;
		}
		if (status.last()) {
			this.last = status.end();
		}
		if (this.received < status.sent() && hasRoom) {
			this.peer.send(new Resend(this.topic, this.subscription, this.received));
		}
		// the earlier goal stays, or a cursor that is always slightly behind reaches none
		if (this.goal == UNKNOWN || this.received >= status.end()) {
			this.goal = status.end();
			this.goalPolledAt = Math.min(status.polledAt(), now);
			this.goalVersion = status.version();
		}
		checkGoal();
		this.unsettled = this.received < status.end() || Math.max(this.polledHandled, status.oldest()) < this.received;
	}

	private void skipTo(long oldest) {
		startAt(oldest);
		if (this.received < oldest) {
			this.received = oldest;
			this.listeners.accept(new Delivery.Gap(this.peer.id, Cause.DISCARDED));
		}
	}

	private void checkGoal() {
		if (this.received >= this.goal) {
			this.currentAsOf = Math.max(this.currentAsOf, this.goalPolledAt);
			this.version = Math.max(this.version, this.goalVersion);
			this.goal = UNKNOWN;
		}
	}

	/** Acknowledges before the window is full, but not each batch. */
	void onHandled(Delivery.Messages messages) {
		int bytes = messages.messages().remaining();
		this.handled = Math.max(this.handled, messages.end());
		this.unhandledBytes -= bytes;
		this.unacknowledgedBytes += bytes;
		this.unacknowledgedBatches++;
		if (this.unacknowledgedBytes >= this.windowBytes / 4
				|| this.unacknowledgedBatches >= TopicLimits.WINDOW_BATCHES / 2) {
			this.unacknowledgedBytes = 0;
			this.unacknowledgedBatches = 0;
			this.peer.send(new Ack(this.topic, this.subscription, this.handled));
		}
	}

	boolean hasStarted() {
		return this.received != TopicFrame.AT_END;
	}

	boolean isUnsettled() {
		return this.unsettled;
	}

	boolean isConfirmed() {
		return this.confirmed;
	}

	/** Returns whether it has reached the end mark. */
	boolean hasEnded() {
		return this.received >= this.last;
	}

	long currentAsOf() {
		return hasEnded() ? Long.MAX_VALUE : this.currentAsOf;
	}

}
