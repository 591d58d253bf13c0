package io.clusterboot.internal.ownership;

import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

import io.clusterboot.internal.health.KeyDelay;
import io.clusterboot.internal.health.WatchedWork;
import io.clusterboot.internal.ownership.LockOutcome.Refused;
import io.clusterboot.internal.ownership.LockTimeout.Verdict;
import io.clusterboot.internal.ownership.v1.OwnershipGrant;
import io.clusterboot.internal.ownership.v1.OwnershipKey;
import org.jspecify.annotations.Nullable;

/**
 * One attempt to acquire a lock, which ends with a {@link LockOutcome}. The attempt
 * remains the listener of its claim after the grant, and passes later news on to the
 * {@link HeldLock}.
 * <p>
 * Only the methods of the listener change the state. The {@link LockSource} calls them
 * one at a time, so they need no monitor.
 */
final class LockAttempt implements ClaimListener {

	private final LockName name;

	private final LockTimeout timeout;

	private final LockSource runtime;

	/** The thread that will hold the lock; null if a handle will. */
	private final @Nullable Thread thread;

	private final Runnable onChange;

	private final long begun = System.nanoTime();

	private volatile long number;

	private volatile State state = State.PENDING;

	/** Null until the leader has answered that the lock has another holder. */
	private volatile @Nullable OtherHolder otherHolder;

	/** Null until the grant. It is set before the state becomes {@link State#GRANTED}. */
	private volatile @Nullable HeldLock lock;

	/** Whether the attempt uses its grant. It is set before the state too. */
	private Verdict verdict = Verdict.ACCEPTED;

	/** Used by the thread that waits only. */
	private boolean mayBeDeadlocked;

	/**
	 * Prepares an attempt.
	 * @param onChange runs after an answer or a loss, outside of all monitors, and must
	 * return at once
	 */
	LockAttempt(LockName name, LockTimeout timeout, LockSource runtime, @Nullable Thread thread, Runnable onChange) {
		this.name = name;
		this.timeout = timeout;
		this.runtime = runtime;
		this.thread = thread;
		this.onChange = onChange;
	}

	LockName name() {
		return this.name;
	}

	/** Asks the leader for the lock. */
	void start() {
		this.number = this.runtime.claim(ClaimKind.LOCK, this.name.text(), this);
	}

	boolean isPatient() {
		return this.timeout.forHolder() >= LockTimeout.ANSWER_NANOS;
	}

	/** Waits until the attempt can end. Each change must unpark the current thread. */
	void await(BooleanSupplier inTransaction, long deadlockNanos) throws InterruptedException {
		long heldSince = 0;
		for (long left = nanosLeft(); left > 0; left = nanosLeft()) {
			boolean held = hasMetHolder() && this.runtime.isValid();
			this.mayBeDeadlocked = held && this.timeout.forHolder() > 0 && inTransaction.getAsBoolean();
			if (this.mayBeDeadlocked && this.timeout.forHolder() == Long.MAX_VALUE
					&& waitedNanos() - heldSince >= deadlockNanos) {
				throw refused(LockRefusal.DEADLOCK, " (clusterboot.locks.deadlock-timeout)").toException();
			}
			LockSupport.parkNanos(this, Math.min(left, LockTimeout.ANSWER_NANOS));
			heldSince = held ? heldSince : waitedNanos();
			if (Thread.interrupted()) {
				throw new InterruptedException();
			}
		}
	}

	/** Returns how long the attempt continues; 0 or less if it can end. */
	long nanosLeft() {
		if (this.state != State.PENDING) {
			return 0;
		}
		return (isFutile(this.runtime.delay()) ? LockTimeout.FUTILE_NANOS : limit(hasMetHolder())) - waitedNanos();
	}

	private long limit(boolean held) {
		boolean inVain = this.timeout.forFirstLeader() > 0 && !this.runtime.isPrimary();
		return (inVain ? this.timeout.withoutFactor(this.runtime.timing().leasesAtStart()) : this.timeout).limit(held);
	}

	private boolean isFutile(@Nullable KeyDelay delay) {
		return delay != null && !isAnswered()
				&& delay.outlasts(TimeUnit.NANOSECONDS.toMillis(limit(false) - waitedNanos()));
	}

	long waitedNanos() {
		return System.nanoTime() - this.begun;
	}

	/** Whether the attempt has got the lock, which may be lost or released by now. */
	boolean isGranted() {
		return this.lock != null;
	}

	private boolean hasMetHolder() {
		return this.otherHolder != null;
	}

	/** Whether a leader has granted the lock, or answered that it is held. */
	boolean isAnswered() {
		return isGranted() || hasMetHolder();
	}

	/** Ends the attempt. The caller must {@link #abandon} one that is refused. */
	LockOutcome end() {
		if (this.state != State.GRANTED) {
			// a grant may still come first, so the state is read again
			this.runtime.withdraw(this.number);
		}
		return switch (this.state) {
			case GRANTED -> judge(Objects.requireNonNull(this.lock));
			case PENDING, REVOKED -> explain();
			case NO_ROOM -> refused(LockRefusal.TOO_MANY, "");
			case STOPPED -> refused(LockRefusal.STOPPED, "");
		};
	}

	private LockOutcome judge(HeldLock lock) {
		if (lock.isLost()) {
			return explain();
		}
		return switch (this.verdict) {
			case ACCEPTED -> lock;
			case HELD_MEANWHILE -> refused(LockRefusal.HELD_MEANWHILE, "");
			case UNPROVEN -> refused(LockRefusal.UNPROVEN, "");
		};
	}

	/** Finds out why the attempt has got no lock, or has lost it already. */
	private Refused explain() {
		if (this.runtime.isDowned(ClaimKind.LOCK, this.name.text())) {
			return refused(LockRefusal.DOWNED, "");
		}
		OtherHolder holder = this.otherHolder;
		// without a lease, the answer of the leader is outdated
		if (holder != null && this.runtime.isValid()) {
			return refused(this.mayBeDeadlocked ? LockRefusal.DEADLOCK : LockRefusal.HELD, holder.describe());
		}
		KeyDelay delay = this.runtime.delay();
		if (delay != null) {
			return refused(LockRefusal.DELAYED, delay.describe());
		}
		String dialFailure = this.runtime.dialFailure();
		return refused(LockRefusal.unanswered(this.runtime.state(), dialFailure), dialFailure);
	}

	private Refused refused(LockRefusal reason, String detail) {
		return new Refused(this.name, reason, waitedNanos(), detail);
	}

	/**
	 * Ends the claim of an attempt that does not use its lock. A grant that arrives
	 * meanwhile ends with the claim, as both have the same number.
	 */
	void abandon() {
		HeldLock lock = this.lock;
		if (lock != null) {
			lock.release();
		}
		else {
			this.runtime.release(this.number, null);
		}
	}

	@Override
	public void onDelay(KeyDelay delay) {
		if (isFutile(delay)) {
			this.runtime.afterSession(this.onChange);
		}
	}

	@Override
	public void onWaiting(@Nullable OwnershipKey owner) {
		this.otherHolder = new OtherHolder(owner);
		this.runtime.afterSession(this.onChange);
	}

	@Override
	public void onGranted(OwnershipGrant grant) {
		// an attempt that was stopped keeps its claim until it is abandoned
		if (this.state == State.PENDING) {
			this.verdict = this.timeout.judge(new Vacancy(grant.getVacantFor(), grant.getHeldBefore()), hasMetHolder(),
					waitedNanos());
			this.lock = new HeldLock(this.name, grant, this.runtime, this.thread, this.onChange);
			this.state = State.GRANTED;
		}
		this.runtime.afterSession(this.onChange);
	}

	@Override
	public void onLost() {
		HeldLock lock = this.lock;
		if (lock != null) {
			lock.onLost();
		}
		else if (this.state == State.PENDING) {
			this.state = State.REVOKED;
		}
		this.runtime.afterSession(this.onChange);
	}

	@Override
	public void repeatLoss() {
		State state = this.state;
		HeldLock lock = this.lock;
		if ((lock != null) ? lock.isLost() : state != State.PENDING) {
			this.onChange.run();
		}
	}

	@Override
	public void onRefused() {
		if (this.state != State.STOPPED) {
			this.state = State.NO_ROOM;
		}
		onLost();
	}

	@Override
	public void onStopped() {
		// first, so that an attempt that ends meanwhile reports the stop, not a loss
		this.state = State.STOPPED;
		HeldLock lock = this.lock;
		if (lock != null) {
			lock.onStopped();
		}
		this.runtime.afterSession(this.onChange);
	}

	@Override
	public boolean isWorking() {
		HeldLock lock = this.lock;
		return lock == null || lock.isWorking();
	}

	@Override
	public @Nullable WatchedWork work() {
		HeldLock lock = this.lock;
		return (lock != null) ? lock.work() : null;
	}

	private enum State {

		/** The attempt waits for the leader, or for another holder. */
		PENDING,

		/** The attempt has a {@link HeldLock}, which records a later loss itself. */
		GRANTED,

		/** The session has ended the claim before a grant. */
		REVOKED,

		/** This process or the leader has no room for the lock. */
		NO_ROOM,

		/** This node stops. This state can follow each other one, and is the last. */
		STOPPED

	}

	/**
	 * The holder at the begin of the attempt.
	 *
	 * @param key null if the leader has not named it
	 */
	private record OtherHolder(@Nullable OwnershipKey key) {

		String describe() {
			return (this.key != null) ? ". When this attempt began, " + Key.memberOf(this.key) + " had held it for "
					+ this.key.getAge() / 1000 + " s, with fencing token " + this.key.getToken() : "";
		}

	}

}
