package io.clusterboot.internal.ownership;

import java.util.ConcurrentModificationException;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import io.clusterboot.internal.health.WatchedWork;
import io.clusterboot.internal.logging.Printable;
import io.clusterboot.internal.ownership.v1.OwnershipGrant;
import org.jspecify.annotations.Nullable;

/**
 * A lock that a {@link LockAttempt} has got. Its users are its holder, which is a thread
 * or a handle, and each transaction in which the holder has closed it. The last user
 * releases the lock, but a lost lock does not wait for transactions.
 * <p>
 * The monitor guards the users and each change of the state. The session takes it under
 * its own lock, so no other caller may use the session under the monitor.
 */
public final class HeldLock implements LockOutcome {

	private final LockName name;

	/** The number of the claim. */
	private final long number;

	private final long token;

	private final LockSource runtime;

	/** The thread that is interrupted if the lock is lost; null if a handle holds it. */
	private final @Nullable Thread thread;

	/** Notifies the holder, outside of all monitors. */
	private final Runnable onChange;

	private volatile State state = State.HELD;

	private Holder holder = Holder.WORKING;

	/** How many transactions keep the lock. All but one are suspended. */
	private int transactions;

	private @Nullable Runnable afterTransactions;

	/** Null until the application has the lock. */
	private volatile @Nullable WatchedHold hold;

	/** Whether the last answer of {@link #isHeld} was false. */
	private volatile boolean denied;

	private volatile @Nullable Set<HeldLock> doubtful;

	HeldLock(LockName name, OwnershipGrant grant, LockSource runtime, @Nullable Thread thread, Runnable onChange) {
		this.name = name;
		this.number = grant.getNumber();
		this.token = grant.getToken();
		this.runtime = runtime;
		this.thread = thread;
		this.onChange = onChange;
	}

	LockName name() {
		return this.name;
	}

	/** Returns the fencing token. */
	public long token() {
		return this.token;
	}

	boolean belongsToCurrentThread() {
		return this.thread == Thread.currentThread();
	}

	/** Begins a hold with new times. */
	void onAcquired() {
		if (this.state == State.OVERDUE) {
			endOverdue();
		}
		this.hold = new WatchedHold(this, this.thread);
		this.runtime.onWork();
	}

	private synchronized void endOverdue() {
		if (this.state == State.OVERDUE) {
			this.state = State.HELD;
		}
	}

	/** Returns the times of a lock that was acquired. */
	public WatchedHold hold() {
		return Objects.requireNonNull(this.hold);
	}

	/** See {@link ClaimListener#work}. */
	public synchronized @Nullable WatchedWork work() {
		return this.holder.works() ? this.hold : null;
	}

	/** See {@link ClaimListener#isWorking}. */
	public synchronized boolean isWorking() {
		return this.holder.works() || this.transactions > 0;
	}

	/** Asks the holder to end as after a loss, but keeps the lock until it has. */
	void onOverdue() {
		synchronized (this) {
			if (this.state.isReleased() || !this.holder.works()) {
				return;
			}
			if (this.state == State.HELD) {
				this.state = State.OVERDUE;
			}
			interruptWork();
		}
		this.onChange.run();
	}

	synchronized void onLost() {
		this.state = this.state.afterLoss();
		boolean held = !this.state.isReleased();
		// first, as a full heap can end this method at each later step
		if (held) {
			interruptWork();
		}
		reportDoubt();
		if (held) {
			this.runtime.notices()
				.warn("ownership.lock-lost",
						"Lock '" + this.name + "' is lost, because "
								+ this.runtime.causeOfLoss(ClaimKind.LOCK, this.name.text())
								+ ". Check whether the work under the lock is complete, and "
								+ "whether it has overlapped with the next holder");
		}
	}

	synchronized void onStopped() {
		boolean held = !this.state.hasEnded();
		this.state = this.state.afterLoss();
		if (held && !belongsToCurrentThread()) {
			interruptWork();
		}
		reportDoubt();
	}

	private void interruptWork() {
		if (this.holder.works() && this.thread != null) {
			this.thread.interrupt();
		}
	}

	/** Returns whether this process certainly holds the lock at this moment. */
	public boolean isHeld() {
		hold().onChecked();
		boolean held = this.runtime.isValid() && this.state == State.HELD;
		this.denied = !held;
		reportDoubt();
		return held;
	}

	/** Returns whether another process may have acquired the lock in the meantime. */
	public boolean isLost() {
		return this.state.isLost();
	}

	boolean mustEnd() {
		State state = this.state;
		return state.isLost() || state == State.OVERDUE;
	}

	boolean isDowned() {
		return this.runtime.isDowned(ClaimKind.LOCK, this.name.text());
	}

	/**
	 * Returns whether the holder was notified of a loss, or has last found the lock not
	 * held.
	 */
	public boolean isGivenUp() {
		return isLost() || this.denied;
	}

	/**
	 * Sets or removes the set to which this lock adds itself if it is given up or
	 * released.
	 */
	public void reportDoubtTo(@Nullable Set<HeldLock> doubtful) {
		this.doubtful = doubtful;
		reportDoubt();
	}

	private void reportDoubt() {
		Set<HeldLock> doubtful = this.doubtful;
		if (doubtful != null && (this.state.hasEnded() || this.denied)) {
			doubtful.add(this);
		}
	}

	/** Waits while the lease is in doubt, and fails a commit if the lock is lost. */
	public void confirm() {
		while (!this.runtime.isValid() && !this.state.hasEnded()) {
			// unlike parking, this also pauses a thread that is interrupted
			new CompletableFuture<>().completeOnTimeout(this, LockTimeout.FUTILE_NANOS, TimeUnit.NANOSECONDS).join();
		}
		if (this.state.hasEnded()) {
			throw new ConcurrentModificationException(
					Printable.of("Lock '" + this.name + "' was lost before the commit, so the transaction rolls back"));
		}
	}

	/**
	 * Keeps the lock although the work under it has ended. It ends with this process at
	 * the latest.
	 */
	public void keep() {
		synchronized (this) {
			this.holder = this.holder.afterWork();
		}
		this.runtime.finishUnlessWorking();
	}

	/** Releases the lock as soon as no transaction keeps it. */
	public void close() {
		synchronized (this) {
			this.holder = this.holder.afterClose();
		}
		releaseIfUnused();
	}

	/** Undoes {@link #close}, if a transaction still keeps the lock. */
	synchronized boolean reopen() {
		boolean usable = this.holder.hasClosed() && this.transactions > 0 && !this.state.hasEnded();
		if (usable) {
			this.holder = Holder.WORKING;
		}
		return usable;
	}

	synchronized void onKeptByTransaction(Runnable afterTransactions) {
		if (this.transactions++ == 0) {
			this.runtime.keptLocks.incrementAndGet();
		}
		this.afterTransactions = afterTransactions;
	}

	void onTransactionEnded() {
		synchronized (this) {
			if (--this.transactions == 0) {
				this.runtime.keptLocks.decrementAndGet();
				Objects.requireNonNull(this.afterTransactions).run();
			}
		}
		releaseIfUnused();
	}

	private void releaseIfUnused() {
		if (isUnused()) {
			release();
		}
		else {
			this.runtime.finishUnlessWorking();
		}
	}

	private synchronized boolean isUnused() {
		return this.holder.hasClosed() && (this.transactions == 0 || isLost());
	}

	/** Releases the lock. Does nothing if it was released before. */
	public void release() {
		synchronized (this) {
			if (this.state.isReleased()) {
				return;
			}
			this.state = this.state.afterRelease();
			reportDoubt();
		}
		this.runtime.release(this.number, null);
	}

	/** Whether this process still has the lock. */
	private enum State {

		HELD,

		/** The hold has exceeded its longest time. The next hold begins as HELD. */
		OVERDUE,

		/** Another process may get the lock, but the leader may await the release. */
		LOST,

		RELEASED,

		/** Both in either order. The holder may ask for the loss after its release. */
		LOST_AND_RELEASED;

		boolean isLost() {
			return this == LOST || this == LOST_AND_RELEASED;
		}

		boolean isReleased() {
			return this == RELEASED || this == LOST_AND_RELEASED;
		}

		boolean hasEnded() {
			return isLost() || isReleased();
		}

		State afterLoss() {
			return isReleased() ? LOST_AND_RELEASED : LOST;
		}

		State afterRelease() {
			return isLost() ? LOST_AND_RELEASED : RELEASED;
		}

	}

	/** What the holder does with the lock. */
	private enum Holder {

		WORKING,

		/** The work has ended, and the holder keeps the lock for a minimum time. */
		IDLE,

		/** The holder has closed the lock, and its work continues in a transaction. */
		CLOSED,

		/** The holder has closed the lock after its minimum time. */
		IDLE_AND_CLOSED;

		boolean works() {
			return this == WORKING || this == CLOSED;
		}

		boolean hasClosed() {
			return this == CLOSED || this == IDLE_AND_CLOSED;
		}

		Holder afterWork() {
			return hasClosed() ? IDLE_AND_CLOSED : IDLE;
		}

		Holder afterClose() {
			return works() ? CLOSED : IDLE_AND_CLOSED;
		}

	}

}
