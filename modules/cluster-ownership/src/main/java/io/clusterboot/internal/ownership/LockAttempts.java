package io.clusterboot.internal.ownership;

import java.time.Duration;
import java.util.concurrent.atomic.LongAdder;

import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.ownership.LockOutcome.Refused;
import io.clusterboot.ownership.LockNotAcquiredException;
import org.jspecify.annotations.Nullable;

/**
 * Begins and ends the attempts of a node to acquire locks, whether they block or not. It
 * counts them, and logs why they fail.
 */
final class LockAttempts {

	private final LockSource runtime;

	private final NodeStart start;

	private final LongAdder count = new LongAdder();

	private final LongAdder waitNanos = new LongAdder();

	LockAttempts(LockSource runtime, NodeStart start) {
		this.runtime = runtime;
		this.start = start;
	}

	/**
	 * Returns an attempt that has not started yet; see {@link LockAttempt} and
	 * {@link LockTimeout}.
	 * @throws LockNotAcquiredException if the current thread has yet to start the node
	 */
	LockAttempt prepare(LockName name, Duration timeout, Duration overdue, @Nullable Thread thread, Runnable onChange) {
		if (this.start.needsCurrentThread()) {
			throw LockRefusal.NOT_STARTED.toException(name, 0, "");
		}
		return new LockAttempt(name, LockTimeout.of(timeout, this.start.firstLeaderWait(), overdue), this.runtime,
				thread, onChange);
	}

	/** Ends an attempt whose time is over or that has its answer. */
	LockOutcome end(LockAttempt attempt) {
		LockOutcome outcome = attempt.end();
		if (outcome instanceof Refused refused) {
			abandon(attempt);
			log(refused);
		}
		else {
			((HeldLock) outcome).onAcquired();
			record(attempt);
		}
		return outcome;
	}

	private void log(Refused refused) {
		LockRefusal refusal = refused.reason();
		if (Loggers.OWNERSHIP.isEnabledForLevel(refusal.level())) {
			String lateness = (refusal == LockRefusal.NO_LEADER) ? this.runtime.timing().lateness().explainOr("") : "";
			this.runtime.notices()
				.log(refusal.level(), "ownership.lock-refused", refusal.name(),
						refused.describe() + (lateness.isEmpty() ? "" : ". " + lateness), null);
		}
	}

	/** Ends an attempt without its lock. */
	void abandon(LockAttempt attempt) {
		attempt.abandon();
		record(attempt);
	}

	private void record(LockAttempt attempt) {
		if (attempt.isAnswered()) {
			this.start.onAnswer();
		}
		this.count.increment();
		this.waitNanos.add(attempt.waitedNanos());
	}

	long count() {
		return this.count.sum();
	}

	long waitNanos() {
		return this.waitNanos.sum();
	}

}
