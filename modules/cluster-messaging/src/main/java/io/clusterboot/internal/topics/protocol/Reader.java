package io.clusterboot.internal.topics.protocol;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.LongSupplier;

import io.clusterboot.internal.topics.protocol.TopicFrame.Batch;
import io.clusterboot.internal.topics.protocol.TopicFrame.Poll;
import io.clusterboot.internal.topics.protocol.TopicFrame.Status;

/**
 * What a publisher knows of one subscription to one of its logs. It sends batches while
 * the window of the subscription has room.
 */
final class Reader {

	final Peer peer;

	final long subscription;

	private final String topic;

	private final TopicLog log;

	private final int windowBytes;

	private final LongSupplier version;

	/** Nothing before this position is meant for the subscription. */
	private final long start;

	private final Deque<Sent> unacknowledged = new ArrayDeque<>();

	private long unacknowledgedBytes;

	private long sent;

	private long handled;

	/** Whether publishers have given up waiting for it. */
	private boolean lagging;

	Reader(Peer peer, Poll first, TopicLog log, int windowBytes, LongSupplier version) {
		this.version = version;
		this.peer = peer;
		this.subscription = first.subscription();
		this.topic = first.topic();
		this.log = log;
		this.windowBytes = windowBytes;
		this.start = (first.received() == TopicFrame.AT_END) ? log.end() : 0;
		this.sent = this.start;
		this.handled = this.start;
	}

	void onPoll(Poll poll, boolean last) {
		this.sent = Math.max(this.sent, Math.min(poll.received(), this.log.end()));
		onAck(poll.handled());
		sendStatus(poll.sentAt(), last);
	}

	void onAck(long position) {
		this.handled = Math.max(this.handled, Math.min(position, this.log.end()));
		while (!this.unacknowledged.isEmpty() && this.unacknowledged.getFirst().end() <= this.handled) {
			this.unacknowledgedBytes -= this.unacknowledged.removeFirst().bytes();
		}
		this.lagging &= this.log.end() - this.handled > this.windowBytes;
	}

	void onResend(long received) {
		this.sent = Math.min(this.sent, Math.max(received, this.handled));
		while (!this.unacknowledged.isEmpty() && this.unacknowledged.getLast().end() > this.sent) {
			this.unacknowledgedBytes -= this.unacknowledged.removeLast().bytes();
		}
	}

	/**
	 * Sends what the window allows. A process that leaves cannot wait for listeners, so
	 * it sends all messages, and then the end mark.
	 */
	void push(long released, boolean last) {
		while (Math.max(this.sent, oldest()) < released && ((last && !this.lagging) || hasRoom())) {
			long position = Math.max(this.sent, oldest());
			ByteBuffer messages = this.log.read(position);
			this.sent = position + messages.remaining();
			this.unacknowledged.add(new Sent(this.sent, messages.remaining()));
			this.unacknowledgedBytes += messages.remaining();
			this.peer.send(new Batch(this.topic, this.subscription, oldest(), position, messages));
			if (last && this.sent == this.log.end()) {
				sendStatus(TopicFrame.UNASKED, true);
			}
		}
	}

	private boolean hasRoom() {
		return this.unacknowledgedBytes < this.windowBytes && this.unacknowledged.size() < TopicLimits.WINDOW_BATCHES;
	}

	void sendStatus(long polledAt, boolean last) {
		this.peer.send(new Status(this.topic, this.subscription, polledAt, oldest(), this.sent, this.log.end(), last,
				this.version.getAsLong()));
	}

	private long oldest() {
		return Math.max(this.start, this.log.oldest());
	}

	/** Returns whether it is worth waiting until it has handled a position. */
	boolean isAwaited(long position) {
		return this.handled < position && !this.lagging && this.peer.reachable;
	}

	void disregard() {
		this.lagging = true;
	}

	boolean isLagging() {
		return this.lagging;
	}

	private record Sent(long end, int bytes) {
	}

}
