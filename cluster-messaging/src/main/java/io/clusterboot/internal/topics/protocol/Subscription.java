package io.clusterboot.internal.topics.protocol;

import java.util.LinkedHashMap;
import java.util.Map;

import io.clusterboot.NodeId;
import io.clusterboot.internal.topics.protocol.Delivery.Cause;
import io.clusterboot.internal.topics.protocol.TopicFrame.Batch;
import io.clusterboot.internal.topics.protocol.TopicFrame.Cancel;
import io.clusterboot.internal.topics.protocol.TopicFrame.Status;
import io.clusterboot.internal.topics.protocol.TopicFrame.ToSubscriber;

/**
 * The subscription of this process to one topic, with a {@link Cursor} for each
 * publisher. Until it is ready, it starts at the ends of their logs. Afterwards, it reads
 * each further log from its beginning.
 */
final class Subscription {

	/**
	 * The number of former members whose positions are kept, so that a process that
	 * returns delivers nothing twice. Far fewer depart while a log retains a message.
	 */
	private static final int FORMER_CURSORS = 256;

	final long number;

	private final String topic;

	private final TopicLimits limits;

	private final TopicOutput output;

	private final Map<Long, Cursor> cursors = new LinkedHashMap<>();

	private final Map<Long, Cursor> former = new LinkedHashMap<>();

	/** Windows do not bound this, because it includes the messages of former members. */
	private long unhandledBytes;

	private boolean ready;

	private long currentAsOf;

	Subscription(String topic, long number, TopicLimits limits, TopicOutput output, long now) {
		this.topic = topic;
		this.number = number;
		this.limits = limits;
		this.output = output;
		this.currentAsOf = now;
	}

	void onAppeared(Peer peer, long now) {
		Cursor cursor = this.former.remove(peer.process);
		if (cursor == null) {
			cursor = new Cursor(this.topic, this.number, peer, this.limits.windowBytes(), this::deliver);
		}
		else {
			deliver(new Delivery.Gap(peer.id, Cause.RETURNED));
		}
		cursor.attach(peer, this.currentAsOf);
		if (this.ready) {
			cursor.startAtBeginning();
		}
		this.cursors.put(peer.process, cursor);
		cursor.poll(now);
	}

	/** Removes the cursor of a peer, and returns whether messages may be missing. */
	boolean onGone(Peer peer) {
		Cursor cursor = this.cursors.remove(peer.process);
		if (cursor == null || !cursor.hasStarted()) {
			return false;
		}
		this.former.put(peer.process, cursor);
		if (this.former.size() > FORMER_CURSORS) {
			this.former.remove(this.former.keySet().iterator().next());
		}
		return !cursor.hasEnded();
	}

	void onRemoved(NodeId publisher) {
		deliver(new Delivery.Gap(publisher, Cause.REMOVED));
	}

	/** Reports a loss for which there is no cursor, once something is promised. */
	void onUnknownLoss(NodeId publisher, Cause cause) {
		if (this.ready) {
			deliver(new Delivery.Gap(publisher, cause));
		}
	}

	void onFrame(Peer peer, ToSubscriber frame, long now) {
		Cursor cursor = this.cursors.get(peer.process);
		boolean hasRoom = this.unhandledBytes < this.limits.totalBytes();
		if (cursor != null && hasRoom && frame instanceof Batch batch) {
			cursor.onBatch(batch);
		}
		else if (cursor != null && frame instanceof Status status) {
			cursor.onStatus(status, hasRoom, now);
		}
	}

	void onHandled(Delivery.Messages messages) {
		this.unhandledBytes -= messages.messages().remaining();
		Cursor cursor = this.cursors.get(messages.process());
		cursor = (cursor != null) ? cursor : this.former.get(messages.process());
		if (cursor != null) {
			cursor.onHandled(messages);
		}
	}

	/** Polls all publishers, or only those whose first answer is missing. */
	void poll(boolean all, long now) {
		for (Cursor cursor : this.cursors.values()) {
			if (all || (!cursor.isConfirmed() && cursor.peer.reachable)) {
				cursor.poll(now);
			}
		}
	}

	/**
	 * Reports that the subscription is ready or more current, on a node that is a member.
	 * @param completeAsOf the last time at which no publisher can have been unknown
	 */
	void report(long completeAsOf) {
		if (!this.ready) {
			if (this.cursors.values().stream().anyMatch((cursor) -> !cursor.isConfirmed() && cursor.peer.reachable)) {
				return;
			}
			this.ready = true;
			this.cursors.values().forEach(Cursor::startAtBeginning);
			deliver(new Delivery.Ready());
		}
		long asOf = completeAsOf;
		for (Cursor cursor : this.cursors.values()) {
			asOf = Math.min(asOf, cursor.currentAsOf());
		}
		if (asOf > this.currentAsOf) {
			this.currentAsOf = asOf;
			deliver(new Delivery.Current(asOf));
		}
	}

	boolean hasEnded(Peer peer) {
		Cursor cursor = this.cursors.get(peer.process);
		return cursor == null || cursor.hasEnded();
	}

	void cancel() {
		this.cursors.values().forEach((cursor) -> cursor.peer.send(new Cancel(this.topic, this.number)));
	}

	private void deliver(Delivery delivery) {
		if (delivery instanceof Delivery.Messages messages) {
			this.unhandledBytes += messages.messages().remaining();
		}
		this.output.deliver(this.topic, this.number, delivery);
	}

}
