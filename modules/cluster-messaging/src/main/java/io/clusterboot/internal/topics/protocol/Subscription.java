package io.clusterboot.internal.topics.protocol;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import io.clusterboot.NodeId;
import io.clusterboot.internal.Validity;
import io.clusterboot.internal.topics.protocol.Delivery.Cause;
import io.clusterboot.internal.topics.protocol.TopicFrame.Batch;
import io.clusterboot.internal.topics.protocol.TopicFrame.Cancel;
import io.clusterboot.internal.topics.protocol.TopicFrame.Status;
import io.clusterboot.internal.topics.protocol.TopicFrame.Summary;
import io.clusterboot.internal.topics.protocol.TopicFrame.ToSubscriber;

/**
 * The subscription of this process to one topic, with a {@link Cursor} for each
 * publisher. Until it is ready, it starts at the ends of their logs. Afterwards, it reads
 * each further log from its beginning. It polls a publisher only while that has messages
 * for it, and otherwise relies on the summaries of a {@link Hub}.
 */
final class Subscription {

	/**
	 * The number of former members whose positions are kept, so that a process that
	 * returns delivers nothing twice. Far fewer depart while a log retains a message.
	 */
	private static final int FORMER_CURSORS = 256;

	/** How long a publisher may lack in summaries before this subscription is ready. */
	private static final long FIRST_PATIENCE_MS = 500;

	final long number;

	private final long subscribedAt;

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
		this.subscribedAt = now;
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
		if (peer.endsEmpty) {
			cursor.onEndedEmpty();
		}
	}

	void onEndedEmpty(Peer peer) {
		Cursor cursor = this.cursors.get(peer.process);
		if (cursor != null) {
			cursor.onEndedEmpty();
		}
	}

	/** Polls a publisher that has asked for it, unless its end mark has arrived. */
	void poll(Peer peer, long now) {
		Cursor cursor = this.cursors.get(peer.process);
		if (cursor != null && !cursor.hasEnded()) {
			cursor.poll(now);
		}
	}

	/**
	 * Takes a summary. It polls a publisher that the hub does not seem to reach. The
	 * other entries are the measure for that, so that a late summary causes no polls.
	 * @param patienceMs by how much a publisher may lag behind the others
	 */
	void onSummary(Summary summary, long patienceMs, long now) {
		long newest = Validity.NEVER;
		for (Summary.Entry entry : summary.entries()) {
			newest = Math.max(newest, entry.asOf());
			Cursor cursor = this.cursors.get(entry.process());
			if (cursor != null) {
				cursor.onSummary(entry, entry.asOf() >= this.subscribedAt, now);
			}
		}
		for (Cursor cursor : this.cursors.values()) {
			long patience = (this.ready || cursor.isConfirmed()) ? patienceMs : FIRST_PATIENCE_MS;
			if (cursor.peer.reachable && cursor.currentAsOf() < newest - patience) {
				cursor.pollUnlessJustPolled(now);
			}
		}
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

	/** Polls the publishers for which no summary suffices. */
	void poll(long now) {
		for (Cursor cursor : this.cursors.values()) {
			if (cursor.isUnsettled()) {
				cursor.pollUnlessJustPolled(now);
			}
		}
	}

	boolean needsPolls() {
		return this.cursors.values().stream().anyMatch(Cursor::isUnsettled);
	}

	/** Repeats the polls whose first answer is missing; returns whether there are any. */
	boolean pollUnconfirmed(long now) {
		List<Cursor> waiting = unconfirmed().filter(Cursor::isUnsettled).toList();
		waiting.forEach((cursor) -> cursor.poll(now));
		return !waiting.isEmpty();
	}

	/** Returns whether it lacks a summary to become ready. */
	boolean needsRound() {
		return !this.ready && unconfirmed().anyMatch((cursor) -> !cursor.isUnsettled());
	}

	private Stream<Cursor> unconfirmed() {
		return this.cursors.values().stream().filter((cursor) -> !cursor.isConfirmed() && cursor.peer.reachable);
	}

	/**
	 * Reports that the subscription is ready or more current, on a node that is a member.
	 * @param completeAsOf the last time at which no publisher can have been unknown
	 */
	void report(long completeAsOf) {
		if (!this.ready) {
			if (unconfirmed().findAny().isPresent()) {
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
