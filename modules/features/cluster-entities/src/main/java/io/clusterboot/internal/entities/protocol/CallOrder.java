package io.clusterboot.internal.entities.protocol;

import java.util.HashMap;
import java.util.Map;

import io.clusterboot.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the open calls of each sender to each entity in order. Each attempt names that of
 * the open call before it, and {@link Mailboxes} admit it only after that one. This alone
 * proves the order; {@link #maySend} only saves attempts. Safe for use by many threads.
 *
 * @param <T> a call
 */
public final class CallOrder<T> {

	private final Map<Object, Place<T>> last = new HashMap<>();

	private long number;

	/** Takes a random number, which keeps the tickets of different callers apart. */
	public CallOrder(long random) {
		this.number = random >>> 2;
	}

	public synchronized Place<T> add(Object senderAndEntity, T call) {
		Place<T> place = new Place<>(senderAndEntity, call);
		place.before = this.last.put(senderAndEntity, place);
		if (place.before != null) {
			place.before.after = place;
		}
		return place;
	}

	/**
	 * Whether a call is the first one, or follows an attempt that is newer than its own.
	 */
	public synchronized boolean maySend(Place<T> place, @Nullable NodeId host) {
		Place<T> before = place.before;
		return before == null || (before.sent > place.number && host != null && host.equals(before.host));
	}

	public synchronized Ticket onSending(Place<T> place, NodeId host) {
		place.host = host;
		place.sent = 0;
		place.number = ++this.number;
		return new Ticket(place.number, (place.before != null) ? place.before.number : 0);
	}

	/** Returns the next call, which may have waited for this. */
	public synchronized @Nullable T onSent(Place<T> place) {
		place.sent = place.number;
		return (place.after != null) ? place.after.call : null;
	}

	/** The later calls will be redirected too, so no new one follows them. */
	public synchronized void onRedirect(Place<T> place) {
		for (Place<T> next = place; next != null && next.host != null; next = next.after) {
			next.host = null;
		}
	}

	/** Returns the next call, which may have waited for this. */
	public synchronized @Nullable T onEnded(Place<T> place) {
		if (place.before != null) {
			place.before.after = place.after;
		}
		if (place.after == null) {
			this.last.compute(place.key, (key, ended) -> place.before);
			return null;
		}
		place.after.before = place.before;
		return place.after.call;
	}

	/** The place of an open call. */
	public static final class Place<T> {

		private final Object key;

		private final T call;

		private @Nullable Place<T> before;

		private @Nullable Place<T> after;

		/** Null unless the latest attempt can still be admitted. */
		private @Nullable NodeId host;

		private long number;

		/** The number, once a later message can no longer overtake the attempt. */
		private long sent;

		private Place(Object key, T call) {
			this.key = key;
			this.call = call;
		}

	}

}
