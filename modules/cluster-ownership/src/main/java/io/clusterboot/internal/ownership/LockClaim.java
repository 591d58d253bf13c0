package io.clusterboot.internal.ownership;

import java.util.ConcurrentModificationException;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

import io.clusterboot.internal.health.KeyDelay;
import io.clusterboot.internal.health.WatchedWork;
import io.clusterboot.internal.logging.Printable;
import io.clusterboot.internal.ownership.LockTimeout.Verdict;
import io.clusterboot.internal.ownership.v1.OwnershipGrant;
import io.clusterboot.internal.ownership.v1.OwnershipKey;
import org.jspecify.annotations.Nullable;

/** A lock that this process waits for or holds. */
public final class LockClaim implements ClaimListener {

	private final LockName name;

	private final LockTimeout timeout;

	private final LockSource runtime;

	/** The thread that is interrupted if the lock is lost; null if a handle holds it. */
	private final @Nullable Thread thread;

	private final Runnable onChange;

	private final long begun = System.nanoTime();

	/** Whether work runs under the lock. */
	private boolean working = true;

	private volatile long number;

	private volatile long token;

	private volatile Verdict verdict = Verdict.ACCEPTED;

	/** Whether the leader has answered that the lock has another holder. */
	private volatile boolean waiting;

	private volatile @Nullable OwnershipKey holder;

	private volatile String detail = "";

	private volatile boolean lost;

	private volatile boolean stopped;

	private volatile boolean refused;

	private volatile boolean released;

	private boolean closed;

	/** How many transactions keep the lock. All but one are suspended. */
	private int transactions;

	private @Nullable Runnable afterTransactions;

	private boolean mayBeDeadlocked;

	/** Null until the application has the lock. */
	private volatile @Nullable WatchedHold hold;

	private volatile boolean overdue;

	/** Whether the last answer of {@link #isHeld} was false. */
	private volatile boolean denied;

	private volatile @Nullable Set<LockClaim> doubtful;

	/**
	 * Prepares a claim.
	 * @param onChange runs after an answer or a loss, outside of all monitors, and must
	 * return at once
	 */
	LockClaim(LockName name, LockTimeout timeout, LockSource runtime, @Nullable Thread thread, Runnable onChange) {
		this.name = name;
		this.timeout = timeout;
		this.runtime = runtime;
		this.thread = thread;
		this.onChange = onChange;
	}

	/** Asks the leader for the lock. */
	void start() {
		this.number = this.runtime.claim(ClaimKind.LOCK, this.name.text(), this);
	}

	boolean isPatient() {
		return this.timeout.forHolder() >= LockTimeout.ANSWER_NANOS;
	}

	/** Waits until the attempt has ended. The claim must unpark the current thread. */
	void await(BooleanSupplier inTransaction, long deadlockNanos) throws InterruptedException {
		long heldSince = 0;
		for (long left = nanosLeft(); left > 0; left = nanosLeft()) {
			boolean held = this.waiting && this.runtime.isValid();
			this.mayBeDeadlocked = held && this.timeout.forHolder() > 0 && inTransaction.getAsBoolean();
			if (this.mayBeDeadlocked && this.timeout.forHolder() == Long.MAX_VALUE
					&& waitedNanos() - heldSince >= deadlockNanos) {
				throw LockRefusal.DEADLOCK.toException(this.name, waitedNanos(),
						" (clusterboot.locks.deadlock-timeout)");
			}
			LockSupport.parkNanos(this, Math.min(left, LockTimeout.ANSWER_NANOS));
			heldSince = held ? heldSince : waitedNanos();
			if (Thread.interrupted()) {
				throw new InterruptedException();
			}
		}
	}

	/** Returns how long the attempt continues; 0 or less if it has ended. */
	long nanosLeft() {
		if (this.token != 0 || this.lost) {
			return 0;
		}
		return (isFutile(this.runtime.delay()) ? LockTimeout.FUTILE_NANOS : limit(this.waiting)) - waitedNanos();
	}

	private long limit(boolean held) {
		boolean inVain = this.timeout.forFirstLeader() > 0 && !this.runtime.isPrimary();
		return (inVain ? this.timeout.withoutFactor(this.runtime.timing().leasesAtStart()) : this.timeout).limit(held);
	}

	private boolean isFutile(@Nullable KeyDelay delay) {
		return delay != null && !isAnswered()
				&& delay.outlasts(TimeUnit.NANOSECONDS.toMillis(limit(false) - waitedNanos()));
	}

	@Override
	public void onDelay(KeyDelay delay) {
		if (isFutile(delay)) {
			this.runtime.afterSession(this.onChange);
		}
	}

	long waitedNanos() {
		return System.nanoTime() - this.begun;
	}

	/** Ends the attempt, and returns why it has failed; null if it has the lock. */
	@Nullable LockRefusal refusal() {
		if (this.token == 0) {
			this.runtime.withdraw(this.number);
		}
		if (this.stopped) {
			return LockRefusal.STOPPED;
		}
		if (this.refused) {
			return LockRefusal.TOO_MANY;
		}
		if (this.token != 0 && !this.lost) {
			return switch (this.verdict) {
				case ACCEPTED -> null;
				case HELD_MEANWHILE -> LockRefusal.HELD_MEANWHILE;
				case UNPROVEN -> LockRefusal.UNPROVEN;
			};
		}
		if (isDowned()) {
			return LockRefusal.DOWNED;
		}
		// without a lease, the answer of the leader is outdated
		if (this.waiting && this.runtime.isValid()) {
			OwnershipKey holder = this.holder;
			this.detail = (holder != null) ? ". When this attempt began, " + Key.memberOf(holder) + " had held it for "
					+ holder.getAge() / 1000 + " s, with fencing token " + holder.getToken() : "";
			return this.mayBeDeadlocked ? LockRefusal.DEADLOCK : LockRefusal.HELD;
		}
		KeyDelay delay = this.runtime.delay();
		if (delay != null) {
			this.detail = delay.describe();
			return LockRefusal.DELAYED;
		}
		this.detail = this.runtime.dialFailure();
		return LockRefusal.unanswered(this.runtime.state(), this.detail);
	}

	/** Returns what the text of the last {@link #refusal} names. */
	String detail() {
		return this.detail;
	}

	/** Whether a leader has granted the lock, or answered that it is held. */
	boolean isAnswered() {
		return this.token != 0 || this.waiting;
	}

	@Override
	public void onGranted(OwnershipGrant grant) {
		this.verdict = this.timeout.judge(new Vacancy(grant.getVacantFor(), grant.getHeldBefore()), this.waiting,
				waitedNanos());
		this.token = grant.getToken();
		this.runtime.afterSession(this.onChange);
	}

	@Override
	public void onWaiting(@Nullable OwnershipKey owner) {
		this.holder = owner;
		this.waiting = true;
		this.runtime.afterSession(this.onChange);
	}

	@Override
	public synchronized void onLost() {
		this.lost = true;
		boolean held = this.token != 0 && !this.released;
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
		this.runtime.afterSession(this.onChange);
	}

	@Override
	public void repeatLoss() {
		if (this.lost) {
			this.onChange.run();
		}
	}

	@Override
	public synchronized void onRefused() {
		this.refused = true;
		onLost();
	}

	void onAcquired() {
		this.overdue = false;
		this.hold = new WatchedHold(this, this.thread);
		this.runtime.onWork();
	}

	/** Returns the times of a lock that was acquired. */
	public WatchedHold hold() {
		return Objects.requireNonNull(this.hold);
	}

	@Override
	public synchronized @Nullable WatchedWork work() {
		return this.working ? this.hold : null;
	}

	/** Asks the holder to end as after a loss, but keeps the lock until it has. */
	void onOverdue() {
		synchronized (this) {
			if (this.released || !this.working) {
				return;
			}
			this.overdue = true;
			interruptWork();
		}
		this.onChange.run();
	}

	boolean isDowned() {
		return this.runtime.isDowned(ClaimKind.LOCK, this.name.text());
	}

	boolean mustEnd() {
		return this.lost || this.overdue;
	}

	private void interruptWork() {
		if (this.working && this.thread != null) {
			this.thread.interrupt();
		}
	}

	@Override
	public synchronized void onStopped() {
		boolean held = this.token != 0 && !this.lost && !this.released;
		this.stopped = true;
		this.lost = true;
		if (held && this.working && this.thread != null && this.thread != Thread.currentThread()) {
			this.thread.interrupt();
		}
		reportDoubt();
		this.runtime.afterSession(this.onChange);
	}

	LockName name() {
		return this.name;
	}

	/** Returns the fencing token. */
	public long token() {
		return this.token;
	}

	/** Returns whether this process certainly holds the lock at this moment. */
	public boolean isHeld() {
		hold().onChecked();
		boolean held = this.runtime.isValid() && !mustEnd() && !this.released;
		this.denied = !held;
		reportDoubt();
		return held;
	}

	/**
	 * Returns whether the holder was notified of a loss, or has last found the lock not
	 * held.
	 */
	public boolean isGivenUp() {
		return this.lost || this.denied;
	}

	/**
	 * Sets or removes the set to which this lock adds itself if it is given up or
	 * released.
	 */
	public void reportDoubtTo(@Nullable Set<LockClaim> doubtful) {
		this.doubtful = doubtful;
		reportDoubt();
	}

	private void reportDoubt() {
		Set<LockClaim> doubtful = this.doubtful;
		if (doubtful != null && (isGivenUp() || this.released)) {
			doubtful.add(this);
		}
	}

	/**
	 * Keeps the lock although the work under it has ended. It ends with this process at
	 * the latest.
	 */
	public void keep() {
		synchronized (this) {
			this.working = false;
		}
		this.runtime.finishUnlessWorking();
	}

	@Override
	public synchronized boolean isWorking() {
		return this.working || this.transactions > 0;
	}

	/** Returns whether another process may have acquired the lock in the meantime. */
	public boolean isLost() {
		return this.lost;
	}

	boolean belongsToCurrentThread() {
		return this.thread == Thread.currentThread();
	}

	/** Undoes {@link #close}, if a transaction still keeps the lock. */
	synchronized boolean reopen() {
		boolean usable = this.closed && this.transactions > 0 && !this.released && !this.lost;
		this.closed &= !usable;
		this.working |= usable;
		return usable;
	}

	synchronized void onKeptByTransaction(Runnable afterTransactions) {
		if (this.transactions++ == 0) {
			this.runtime.keptLocks.incrementAndGet();
		}
		this.afterTransactions = afterTransactions;
	}

	public void onTransactionEnded() {
		synchronized (this) {
			if (--this.transactions == 0) {
				this.runtime.keptLocks.decrementAndGet();
				Objects.requireNonNull(this.afterTransactions).run();
			}
		}
		releaseIfUnused();
	}

	/** Releases the lock as soon as no transaction keeps it. */
	public void close() {
		synchronized (this) {
			this.closed = true;
		}
		releaseIfUnused();
	}

	private void releaseIfUnused() {
		Runnable next;
		synchronized (this) {
			boolean unused = this.closed && (this.transactions == 0 || this.lost);
			next = unused ? this::release : this.runtime::finishUnlessWorking;
		}
		next.run();
	}

	/** Waits while the lease is in doubt, and fails a commit if the lock is lost. */
	public void confirm() {
		while (!this.runtime.isValid() && !this.lost && !this.released) {
			// unlike parking, this also pauses a thread that is interrupted
			new CompletableFuture<>().completeOnTimeout(this, LockTimeout.FUTILE_NANOS, TimeUnit.NANOSECONDS).join();
		}
		if (this.lost || this.released) {
			throw new ConcurrentModificationException(
					Printable.of("Lock '" + this.name + "' was lost before the commit, so the transaction rolls back"));
		}
	}

	/** Releases the lock. Does nothing if it was released before. */
	public void release() {
		synchronized (this) {
			if (this.released) {
				return;
			}
			this.released = true;
			reportDoubt();
		}
		this.runtime.release(this.number, null);
	}

}
