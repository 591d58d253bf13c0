package io.clusterboot.internal.entities.protocol;

import java.util.Objects;

import org.jspecify.annotations.Nullable;

/** One piece of work of an entity. Turns of one entity never overlap. */
public final class Turn {

	final Lane lane;

	final long startedAt;

	/** See {@link Mailboxes#onPending}. */
	boolean pending;

	private final @Nullable Call call;

	private final Kind kind;

	private final Mailbox mailbox;

	private final int depth;

	private final long token;

	private volatile boolean aborted;

	private @Nullable Runnable interrupt;

	Turn(Kind kind, Mailbox mailbox, @Nullable Call call, int depth, Lane lane, long now) {
		this.startedAt = now;
		this.kind = kind;
		this.mailbox = mailbox;

		this.call = call;
		this.lane = lane;
		this.depth = (kind == Kind.CALL || kind == Kind.ACTIVATE) ? depth : Math.max(depth, Call.PASSIVATION_DEPTH);
		this.token = (kind != Kind.DISCARD) ? mailbox.shard.lock().token() : 0;
	}

	public Kind kind() {
		return this.kind;
	}

	public Mailbox mailbox() {
		return this.mailbox;
	}

	/** Returns the instance, which stays the same until the turn has ended. */
	public Object instance() {
		return Objects.requireNonNull(this.mailbox.instance);
	}

	/** Returns the call to run, or the one that causes the activation. */
	public Call call() {
		return Objects.requireNonNull(this.call);
	}

	/** See {@link Call#depth}. */
	public int depth() {
		return this.depth;
	}

	/** Returns the fencing token under which the turn has started. */
	public long token() {
		return this.token;
	}

	/** Whether the shard was lost during the turn. Any thread may ask. */
	public boolean isAborted() {
		return this.aborted;
	}

	/** Sets what interrupts the work from now on. It runs at once if that is overdue. */
	public void interruptWith(Runnable interrupt) {
		this.interrupt = interrupt;
		if (this.aborted) {
			interrupt.run();
		}
	}

	public long startedAt() {
		return this.startedAt;
	}

	/** Whether the turn has yet to end. Any thread may ask. */
	public boolean isRunning() {
		return equals(this.mailbox.turn);
	}

	/** Whether the thread that has started the turn still runs it. */
	public boolean hasThread() {
		return isRunning() && !this.pending;
	}

	/**
	 * Interrupts that thread. A stage is not cancelled, because its work could continue
	 * during the next turn, with the same token.
	 */
	public void interruptThread() {
		if (hasThread() && this.interrupt != null) {
			this.interrupt.run();
		}
	}

	void abort() {
		this.aborted = true;
		if (this.interrupt != null) {
			this.interrupt.run();
		}
	}

	@Override
	public String toString() {
		return switch (this.kind) {
			case ACTIVATE -> "its activation";
			case CALL -> call().toString();
			case PASSIVATE -> "its passivation";
			case DISCARD -> "its destruction";
		};
	}

	/** What a turn does. */
	public enum Kind {

		/** Creates and activates an instance. */
		ACTIVATE,

		/** Runs a call or a timer. */
		CALL,

		/** Passivates the instance, and destroys it. */
		PASSIVATE,

		/** Only destroys the instance. It is the one kind that needs no lease. */
		DISCARD

	}

}
