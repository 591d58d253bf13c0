package io.clusterboot.internal.ownership;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The attempts that wait for a lock when their application stops. A task on standby would
 * delay the stop for all the time that it gets, so they fail. Ordinary contention is
 * running work, so each may wait briefly, and the time begins again whenever this member
 * works under a lock: that work may be ahead of it in the queue, or be its own.
 */
final class WaitingAttempts {

	private static final long POLL_MS = 100;

	private final OwnershipRuntime runtime;

	private final long waitNanos;

	private final List<LockClaim> waiting;

	private long workedAt;

	WaitingAttempts(OwnershipRuntime runtime, Duration wait) {
		this.runtime = runtime;
		this.waitNanos = wait.toNanos();
		this.waiting = new ArrayList<>(runtime.lockClaims().filter((claim) -> claim.token() == 0).toList());
		this.workedAt = System.nanoTime() - this.waitNanos;
	}

	/** Fails those whose time has passed, and repeats that until none waits. */
	void failWhenDue() {
		boolean granted = this.waiting.removeIf((claim) -> claim.token() != 0);
		if (granted || this.runtime.lockClaims().anyMatch((claim) -> claim.token() != 0 && claim.isWorking())) {
			this.workedAt = System.nanoTime();
		}
		else if (System.nanoTime() - this.workedAt >= this.waitNanos) {
			this.waiting.stream()
				.filter((claim) -> claim.waitedNanos() >= this.waitNanos)
				.forEach(this.runtime::stopWaiting);
		}
		this.waiting.removeIf((claim) -> claim.token() == 0 && claim.nanosLeft() <= 0);
		if (!this.waiting.isEmpty()) {
			this.runtime.timer.after(POLL_MS, this::failWhenDue);
		}
	}

}
