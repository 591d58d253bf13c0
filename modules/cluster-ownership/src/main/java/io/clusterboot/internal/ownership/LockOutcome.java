package io.clusterboot.internal.ownership;

import io.clusterboot.ownership.LockNotAcquiredException;

/** How a {@link LockAttempt} has ended: with the lock, or refused. */
sealed interface LockOutcome permits HeldLock, LockOutcome.Refused {

	/**
	 * An attempt that has ended without its lock.
	 *
	 * @param detail what the text of the reason names
	 */
	record Refused(LockName name, LockRefusal reason, long waitedNanos, String detail) implements LockOutcome {

		String describe() {
			return this.reason.describe(this.name, this.waitedNanos, this.detail);
		}

		LockNotAcquiredException toException() {
			return this.reason.toException(this.name, this.waitedNanos, this.detail);
		}

	}

}
