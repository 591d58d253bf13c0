package io.clusterboot.internal.messaging;

import java.util.HashMap;
import java.util.Map;

import org.jspecify.annotations.Nullable;

/**
 * Divides a limited resource, such as the bytes of a queue, among handlers, so that those
 * that block cannot use up what the others need. Not thread-safe.
 * <p>
 * A handler may use as much as then remains free of twice the limit (the dynamic
 * threshold of Choudhury and Hahne, 1998). So one handler gets the limit, and leaves half
 * of it to the next. As that halves with each handler that blocks, a small reserve is
 * always granted, up to a ceiling for all handlers together.
 */
final class Shares {

	/** The reserve of each handler is the limit divided by this. */
	private static final int RESERVE_DIVISOR = 64;

	/** The ceiling of a queue or of open asks, as a multiple of the limit. */
	private static final int QUEUE_CEILING = 4;

	/** Higher, as each blocked handler may hold a message of the largest size. */
	private static final int WINDOW_CEILING = 16;

	private final Map<String, Share> byHandler = new HashMap<>();

	private final long limit;

	private final long ceiling;

	private long total;

	private Shares(long limit, long ceiling) {
		this.limit = limit;
		this.ceiling = ceiling;
	}

	/** Creates the shares of what waits at a sender. */
	static Shares ofQueue(long limit) {
		return new Shares(limit, QUEUE_CEILING * limit);
	}

	/** Creates the shares of what was sent to a member and is not handled yet. */
	static Shares ofWindow(long window, long largestPayload) {
		return new Shares(window, ceilingOfWindow(window, largestPayload));
	}

	static long ceilingOfWindow(long window, long largestPayload) {
		return WINDOW_CEILING * Math.max(window, largestPayload);
	}

	/** Returns what each handler may use in any case, unless the ceiling is reached. */
	static long reserve(long limit) {
		return Math.max(1, limit / RESERVE_DIVISOR);
	}

	/** Returns what each handler may use while all together use a total. */
	static long threshold(long limit, long total) {
		return 2 * limit - total;
	}

	/** Returns whether a handler may use an amount more. */
	boolean hasRoom(String handler, long amount) {
		Share share = this.byHandler.get(handler);
		return fits((share != null) ? share.used : 0, amount);
	}

	/** Adds to the share of a handler; returns false if there is no room for that. */
	boolean tryAdd(String handler, long amount) {
		Share share = this.byHandler.get(handler);
		if (!fits((share != null) ? share.used : 0, amount)) {
			return false;
		}
		add(handler, share, amount);
		return true;
	}

	private boolean fits(long used, long amount) {
		return used + amount <= threshold(this.limit, this.total + amount)
				|| (used < reserve(this.limit) && this.total < this.ceiling);
	}

	/** Adds to the share of a handler, whether there is room or not. */
	void add(String handler, long amount) {
		add(handler, this.byHandler.get(handler), amount);
	}

	private void add(String handler, @Nullable Share known, long amount) {
		Share share = known;
		if (share == null) {
			share = new Share();
			this.byHandler.put(handler, share);
		}
		share.used += amount;
		this.total += amount;
	}

	/** Takes an amount from the share of a handler, but no more than it uses. */
	void remove(String handler, long amount) {
		Share share = this.byHandler.get(handler);
		if (share != null && amount > 0) {
			long removed = Math.min(amount, share.used);
			share.used -= removed;
			this.total -= removed;
			if (share.used == 0) {
				this.byHandler.remove(handler);
			}
		}
	}

	long total() {
		return this.total;
	}

	private static final class Share {

		private long used;

	}

}
