package io.clusterboot.routing;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BooleanSupplier;

import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.messaging.UndeliveredException;
import io.clusterboot.messaging.UndeliveredException.Reason;
import org.jspecify.annotations.Nullable;

/**
 * Holds messages in order until there is a routee, with a limit on their number, size and
 * time. A message stays in the queue until it was sent, so a sender that finds the queue
 * empty overtakes no message.
 */
final class WaitingRoom {

	/** The maximum number of waiting messages. */
	static final int MAX_MESSAGES = 10_000;

	/** The maximum number of bytes that they take, encoded. */
	static final long MAX_BYTES = 8 * 1024 * 1024;

	private final RouterSettings settings;

	private final DelayedTasks delayedTasks;

	private final CoalescingTask sending;

	private final BooleanSupplier roleUnknown;

	private final Deque<Waiting> queue = new ArrayDeque<>();

	private long bytes;

	private volatile boolean empty = true;

	private volatile boolean closed;

	/**
	 * Whether a message has timed out before any member had the role. From then on,
	 * messages do not wait until there is such a member.
	 */
	private volatile boolean roleMissed;

	/**
	 * Creates an empty room.
	 * @param roleUnknown whether no member has had the role of the routees
	 */
	WaitingRoom(RouterSettings settings, RouterEnvironment environment, BooleanSupplier roleUnknown) {
		this.settings = settings;
		this.roleUnknown = roleUnknown;
		this.delayedTasks = environment.delayedTasks();
		this.sending = new CoalescingTask(environment.executor(), this::sendAll);
	}

	boolean isEmpty() {
		return this.empty;
	}

	/**
	 * Adds a message.
	 * @param send sends it
	 * @param weight the bytes that it takes
	 * @param most the maximum time to wait, if the settings do not contain a shorter one
	 * @throws UndeliveredException if there is no room, or the router does not wait
	 */
	void enter(PendingSend<?> send, int weight, Duration most) {
		Duration awaitMembers = this.settings.awaitMembers();
		Duration timeout = (most.compareTo(awaitMembers) < 0) ? most : awaitMembers;
		if (awaitMembers.isZero() || (this.roleMissed && this.roleUnknown.getAsBoolean())) {
			throw noRoutee(Duration.ZERO);
		}
		Waiting added = new Waiting(send, weight, timeout);
		synchronized (this) {
			if (this.closed) {
				throw stopped();
			}
			if (this.queue.size() >= MAX_MESSAGES || this.bytes + weight > MAX_BYTES) {
				throw new UndeliveredException(Reason.QUEUE_FULL, "router '" + this.settings.name() + "' has no "
						+ wanted() + " and " + this.queue.size() + " messages already wait for one");
			}
			this.queue.add(added);
			this.bytes += weight;
			this.empty = false;
		}
		added.timeoutTask = this.delayedTasks.after(timeout, () -> onTimeout(added));
	}

	/** Sends the messages that wait, now that there are routees. */
	void open() {
		if (this.empty) {
			return;
		}
		try {
			this.sending.request();
		}
		catch (RejectedExecutionException ex) {
			// the application stops, and no thread is left to send the messages
			close();
		}
	}

	private void sendAll() {
		Waiting next = first();
		while (next != null && next.send.sendAfterWaiting()) {
			remove(next);
			next.timeoutTask.cancel();
			next = first();
		}
		if (next != null && isOver(next)) {
			next.send.result.completeExceptionally(this.closed ? stopped() : noRoutee(next.timeout));
			open();
		}
	}

	private synchronized @Nullable Waiting first() {
		Waiting first = this.queue.peek();
		if (first != null) {
			first.sending = true;
		}
		return first;
	}

	/**
	 * Ends an attempt without a routee; returns whether the message timed out during it.
	 */
	private synchronized boolean isOver(Waiting waiting) {
		waiting.sending = false;
		boolean over = waiting.overdue || this.closed;
		if (over) {
			remove(waiting);
		}
		return over;
	}

	private void onTimeout(Waiting waiting) {
		synchronized (this) {
			waiting.overdue = true;
			if (waiting.sending || !remove(waiting)) {
				return;
			}
		}
		if (!this.roleMissed && this.roleUnknown.getAsBoolean()) {
			this.roleMissed = true;
			Loggers.MESSAGING.warn(
					"No member has had the role '{}' of router '{}'. It may be misspelt. "
							+ "Messages to it fail at once until there is such a member",
					this.settings.role(), this.settings.name());
		}
		waiting.send.result.completeExceptionally(noRoutee(waiting.timeout));
	}

	private synchronized boolean remove(Waiting waiting) {
		boolean removed = this.queue.remove(waiting);
		if (removed) {
			this.bytes -= waiting.weight;
			this.empty = this.queue.isEmpty();
		}
		return removed;
	}

	/** Fails all messages, except one that is being sent. */
	void close() {
		List<Waiting> all;
		synchronized (this) {
			this.closed = true;
			all = this.queue.stream().filter((waiting) -> !waiting.sending).toList();
			all.forEach(this::remove);
		}
		all.forEach((waiting) -> {
			waiting.timeoutTask.cancel();
			waiting.send.result.completeExceptionally(stopped());
		});
	}

	private UndeliveredException noRoutee(Duration waited) {
		return new UndeliveredException(Reason.NO_ROUTEE,
				"router '" + this.settings.name() + "' found no " + wanted() + " within " + waited.toMillis() + " ms"
						+ (this.roleUnknown.getAsBoolean() ? ", and no member has had this role" : ""));
	}

	UndeliveredException stopped() {
		return new UndeliveredException(Reason.STOPPED, "router '" + this.settings.name() + "' is closed", false);
	}

	private String wanted() {
		return "reachable UP or WEAKLY_UP member" + where()
				+ ((this.settings.role() != null) ? " with role '" + this.settings.role() + "'" : "");
	}

	private String where() {
		return switch (this.settings.locality()) {
			case ANY -> "";
			case LOCAL -> " at this node";
			case REMOTE -> " at another node";
		};
	}

	private static final class Waiting {

		private final PendingSend<?> send;

		private final int weight;

		private final Duration timeout;

		private volatile DelayedTasks.Handle timeoutTask = DelayedTasks.Handle.NONE;

		private boolean sending;

		private boolean overdue;

		private Waiting(PendingSend<?> send, int weight, Duration timeout) {
			this.send = send;
			this.weight = weight;
			this.timeout = timeout;
		}

	}

}
