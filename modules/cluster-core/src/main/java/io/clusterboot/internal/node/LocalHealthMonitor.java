package io.clusterboot.internal.node;

import io.clusterboot.internal.detection.LocalHealth;
import io.clusterboot.internal.detection.PauseGuard;
import io.clusterboot.internal.time.Timing;
import io.clusterboot.settings.FailureDetectorSettings;

/**
 * Measures how reliably this node receives. After delays or unanswered inquiries, it
 * suspects other members later (the local health of Lifeguard: Dadgar, Phillips, Currey,
 * 2018). {@code failure-detector.local-health=false} switches this off. Times are
 * monotonic ms.
 */
final class LocalHealthMonitor {

	private final FailureDetectorSettings settings;

	private final Timing timing;

	private final PauseGuard pauseGuard;

	private final LocalHealth health = new LocalHealth();

	/** When the health last changed or was checked for an improvement. */
	private long changedAt;

	private long unansweredAt = Long.MIN_VALUE / 2;

	LocalHealthMonitor(FailureDetectorSettings settings, Timing timing, long now) {
		this.settings = settings;
		this.timing = timing;
		this.pauseGuard = new PauseGuard(settings.heartbeatInterval().toMillis(), now);
		this.changedAt = now;
	}

	/** Returns how long this node was paused since it was due, in ms. */
	long onWakeUp(long now, long due) {
		return this.pauseGuard.onWakeUp(now, due);
	}

	/** Returns the pause that results from delayed event loops, in ms. */
	long onNetworkDelay(long millis, long now) {
		return this.pauseGuard.onDelay(now, millis);
	}

	/**
	 * No member has answered an inquiry. This counts once in each heartbeat interval, as
	 * a node that has lost most of its neighbours inquires about all of them at once.
	 */
	void onUnansweredInquiry(long now) {
		if (this.settings.localHealth() && now - this.unansweredAt >= interval()) {
			this.unansweredAt = now;
			this.changedAt = now;
			this.health.worsen();
		}
	}

	void tick(long now) {
		if (now - this.changedAt >= interval()) {
			this.changedAt = now;
			this.health.improve();
		}
	}

	long deadline() {
		return (this.health.score() > 0) ? this.changedAt + interval() : Long.MAX_VALUE;
	}

	/** Whether this node may accuse a member that no other one accuses. */
	boolean mayStartAccusation() {
		return this.health.mayStartAccusation();
	}

	/** Until when this node suspects no member after a pause. */
	long quietUntil() {
		return this.settings.localHealth() ? this.pauseGuard.quietUntil() : Long.MIN_VALUE;
	}

	/** See {@link PauseGuard#caughtUpAt}. */
	long caughtUpAt() {
		return this.settings.localHealth() ? this.pauseGuard.caughtUpAt() : Long.MIN_VALUE;
	}

	/**
	 * How long a subject may be silent, in ms. Unlike other waits, it also rises with
	 * unanswered inquiries, which each split causes.
	 */
	long acceptablePause() {
		long pause = this.settings.acceptablePause().toMillis();
		return Math.max(this.timing.stretch(pause), this.health.stretch(this.timing.configured(pause)));
	}

	private long interval() {
		return this.settings.heartbeatInterval().toMillis();
	}

}
