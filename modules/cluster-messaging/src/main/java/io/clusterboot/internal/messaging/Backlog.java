package io.clusterboot.internal.messaging;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

import io.clusterboot.internal.transport.Envelope;
import org.jspecify.annotations.Nullable;

/**
 * The messages that wait for one conversation, and the sender's half of flow control.
 * They leave in the order of their arrival, except that those for a handler whose window
 * is full are held back until the receiver's {@link Credits} report progress. Not
 * thread-safe.
 */
final class Backlog {

	/** A frame of this weight accepts no further message. */
	static final int FULL_FRAME_BYTES = 64 * 1024;

	private final Deque<QueuedMessage> arrivals = new ArrayDeque<>();

	/** By handler. They are older than its arrivals, and no queue is empty. */
	private final Map<String, Deque<QueuedMessage>> held = new LinkedHashMap<>();

	/** The messages of the last frame, which count as queued until it is sent. */
	private final List<QueuedMessage> taken = new ArrayList<>();

	private final Shares queued;

	/** What was sent without credit so far; null without flow control. */
	private @Nullable Shares window;

	private int payloadBytes = Integer.MAX_VALUE;

	Backlog(long queueBytes) {
		this.queued = Shares.ofQueue(queueBytes);
	}

	/**
	 * Starts a conversation, in which nothing has been sent yet.
	 * @param windowBytes its window; 0 for no flow control
	 * @param payloadBytes the largest payload that the other side accepts
	 */
	void open(int windowBytes, int payloadBytes) {
		this.window = (windowBytes > 0) ? Shares.ofWindow(windowBytes, payloadBytes) : null;
		this.payloadBytes = payloadBytes;
	}

	/** Adds a message; returns false if its handler has no room for it. */
	boolean offer(QueuedMessage message) {
		return this.queued.tryAdd(message.envelope.handler(), message.weight) && this.arrivals.add(message);
	}

	boolean hasRoom(QueuedMessage message) {
		return this.queued.hasRoom(message.envelope.handler(), message.weight);
	}

	/** Adds a message, whether there is room or not. */
	void force(QueuedMessage message) {
		this.queued.add(message.envelope.handler(), message.weight);
		this.arrivals.add(message);
	}

	/**
	 * Lets a message pass without waiting, and counts it in the window.
	 * @return false if it would overtake another one, or cannot be sent now
	 */
	boolean pass(QueuedMessage message) {
		Envelope envelope = message.envelope;
		boolean passes = isEmpty() && this.taken.isEmpty() && isOpen(envelope.handler())
				&& envelope.size() <= this.payloadBytes && message.isWanted();
		if (passes && this.window != null) {
			this.window.add(envelope.handler(), message.weight);
		}
		return passes;
	}

	/** The receiver has handled messages of a weight. */
	void onCredit(String handler, long weight) {
		if (this.window != null) {
			this.window.remove(handler, weight);
		}
	}

	/**
	 * Removes the messages of the next frame.
	 * @param tooLarge receives the messages that the other side would not accept
	 * @return the frame; empty if no message can be sent now
	 */
	List<Envelope> nextFrame(List<QueuedMessage> tooLarge) {
		onSent();
		List<Envelope> frame = new ArrayList<>();
		long weight = this.held.isEmpty() ? 0 : takeHeld(frame, tooLarge);
		while (weight < FULL_FRAME_BYTES && !this.arrivals.isEmpty()) {
			QueuedMessage next = this.arrivals.remove();
			String handler = next.envelope.handler();
			Deque<QueuedMessage> older = this.held.get(handler);
			if (older != null) {
				older.add(next);
			}
			else if (isOpen(handler)) {
				weight += take(next, frame, tooLarge);
			}
			else {
				this.held.put(handler, new ArrayDeque<>(List.of(next)));
			}
		}
		return frame;
	}

	/** The connection has taken the last frame, so that its room is free. */
	void onSent() {
		this.taken.forEach(this::free);
		this.taken.clear();
	}

	private void free(QueuedMessage message) {
		this.queued.remove(message.envelope.handler(), message.weight);
	}

	private long takeHeld(List<Envelope> frame, List<QueuedMessage> tooLarge) {
		long weight = 0;
		Iterator<Map.Entry<String, Deque<QueuedMessage>>> handlers = this.held.entrySet().iterator();
		while (weight < FULL_FRAME_BYTES && handlers.hasNext()) {
			Map.Entry<String, Deque<QueuedMessage>> handler = handlers.next();
			Deque<QueuedMessage> messages = handler.getValue();
			while (weight < FULL_FRAME_BYTES && !messages.isEmpty() && isOpen(handler.getKey())) {
				weight += take(messages.remove(), frame, tooLarge);
			}
			if (messages.isEmpty()) {
				handlers.remove();
			}
		}
		return weight;
	}

	private boolean isOpen(String handler) {
		return this.window == null || this.window.hasRoom(handler, 1);
	}

	/** Returns the weight that a message adds to a frame. */
	private int take(QueuedMessage message, List<Envelope> frame, List<QueuedMessage> tooLarge) {
		Envelope envelope = message.envelope;
		this.taken.add(message);
		if (envelope.size() > this.payloadBytes) {
			tooLarge.add(message);
			return 0;
		}
		if (!message.isWanted()) {
			return 0;
		}
		// as the receiver will compute it, even if the sender has changed its headers
		int weight = envelope.weight();
		if (this.window != null) {
			this.window.add(envelope.handler(), weight);
		}
		message.onSending();
		frame.add(envelope);
		return weight;
	}

	/** Removes and returns the messages that meet a condition. */
	List<QueuedMessage> removeIf(Predicate<QueuedMessage> condition) {
		List<QueuedMessage> removed = new ArrayList<>();
		Predicate<QueuedMessage> moves = condition.and(removed::add);
		this.held.values().forEach((messages) -> messages.removeIf(moves));
		this.held.values().removeIf(Deque::isEmpty);
		this.arrivals.removeIf(moves);
		removed.forEach(this::free);
		return removed;
	}

	boolean isEmpty() {
		return this.arrivals.isEmpty() && this.held.isEmpty();
	}

}
