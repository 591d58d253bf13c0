package io.clusterboot.internal.stores.jdbc;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

import org.jspecify.annotations.Nullable;

/**
 * The connections that stay open between calls. A login costs far more than a statement,
 * and calls overlap most when the process is slow. So a call waits briefly for a
 * connection that is in use, and one that it has opened instead stays while it is needed.
 * Thread-safe.
 *
 * @param <C> a connection
 */
final class KeptConnections<C> {

	/** After this time without use, all but one connection are closed. */
	static final Duration SPARE_TIME = Duration.ofSeconds(30);

	/** The first one was used last. */
	private final Deque<Idle<C>> idle = new ArrayDeque<>();

	private final Consumer<C> discard;

	private final LongSupplier nanoTime;

	private int calls;

	private boolean closed;

	KeptConnections(Consumer<C> discard, LongSupplier nanoTime) {
		this.discard = discard;
		this.nanoTime = nanoTime;
	}

	/**
	 * Begins a call, which must {@link #end}.
	 * @param patience how long it waits for the connection of another call
	 * @return null if the call has to open a connection
	 */
	synchronized @Nullable C begin(Duration patience) throws InterruptedException {
		long start = this.nanoTime.getAsLong();
		long left = patience.toNanos();
		while (this.idle.isEmpty() && this.calls > 0 && left > 0) {
			TimeUnit.NANOSECONDS.timedWait(this, left);
			left = patience.toNanos() - (this.nanoTime.getAsLong() - start);
		}
		this.calls++;
		return this.idle.isEmpty() ? null : this.idle.removeFirst().connection();
	}

	/**
	 * Ends a call.
	 * @param connection the connection to keep; null if the call has none that works
	 */
	void end(@Nullable C connection) {
		synchronized (this) {
			this.calls--;
			if (connection != null) {
				this.idle.addFirst(new Idle<>(connection, this.nanoTime.getAsLong()));
			}
			notifyAll();
		}
		discardIdle(false);
	}

	/** Closes the idle connections, which probably share the fate of a failed one. */
	void clear() {
		discardIdle(true);
	}

	/** Keeps no connection from now on. */
	void close() {
		synchronized (this) {
			this.closed = true;
		}
		clear();
	}

	private void discardIdle(boolean all) {
		List<C> removed = new ArrayList<>();
		synchronized (this) {
			long now = this.nanoTime.getAsLong();
			while (!this.idle.isEmpty()
					&& (all || this.closed || now - this.idle.getLast().since() >= SPARE_TIME.toNanos())) {
				removed.add(this.idle.removeLast().connection());
			}
		}
		removed.forEach(this.discard);
	}

	private record Idle<C>(C connection, long since) {
	}

}
