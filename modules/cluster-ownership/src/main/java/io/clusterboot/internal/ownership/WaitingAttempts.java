package io.clusterboot.internal.ownership;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The attempts that wait for a lock when their application stops. A task on standby would
 * delay the stop for all the time that it gets, so they fail. Ordinary contention is
 * running work, so each may wait briefly, and the time begins again whenever this member
 * works under one of these locks. None fails during work under another lock, which may be
 * its own, and delays the stop anyway.
 */
final class WaitingAttempts {

	private static final long POLL_MS = 100;

	private final OwnershipRuntime runtime;

	private final long waitNanos;

	private final List<LockAttempt> waiting;

	private long workedAt;

	WaitingAttempts(OwnershipRuntime runtime, Duration wait) {
		this.runtime = runtime;
		this.waitNanos = wait.toNanos();
		this.waiting = new ArrayList<>(runtime.lockAttempts().filter((attempt) -> !attempt.isGranted()).toList());
		this.workedAt = System.nanoTime() - this.waitNanos;
	}

	/** Fails those whose time has passed, and repeats that until none waits. */
	void failWhenDue() {
		List<LockAttempt> held = this.runtime.lockAttempts()
			.filter((attempt) -> attempt.isGranted() && attempt.isWorking())
			.toList();
		Set<LockName> wanted = this.waiting.stream().map(LockAttempt::name).collect(Collectors.toSet());
		boolean granted = this.waiting.removeIf(LockAttempt::isGranted);
		if (granted || held.stream().map(LockAttempt::name).anyMatch(wanted::contains)) {
			this.workedAt = System.nanoTime();
		}
		else if (held.isEmpty() && System.nanoTime() - this.workedAt >= this.waitNanos) {
			this.waiting.stream()
				.filter((attempt) -> attempt.waitedNanos() >= this.waitNanos)
				.forEach(this.runtime::stopWaiting);
		}
		this.waiting.removeIf((attempt) -> !attempt.isGranted() && attempt.nanosLeft() <= 0);
		if (!this.waiting.isEmpty()) {
			this.runtime.timer.after(POLL_MS, this::failWhenDue);
		}
	}

}
