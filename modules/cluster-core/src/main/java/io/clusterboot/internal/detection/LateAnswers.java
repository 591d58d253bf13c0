package io.clusterboot.internal.detection;

import io.clusterboot.internal.time.Pacing;
import io.clusterboot.internal.time.PeerWait;

/**
 * What an observer learns from the late answers of its subjects, for those that send it
 * no heartbeats. A subject that has stalled will probably do so again, and so will others
 * under the same load. Times are monotonic ms.
 */
public final class LateAnswers {

	private long longest;

	private long forgetAt;

	/** A subject has answered after a delay. */
	public void onAnswer(long delay, long now) {
		if (now >= this.forgetAt) {
			this.longest = 0;
		}
		if (delay >= PeerWait.PROBE.baseMs()) {
			this.longest = Math.max(this.longest, delay);
			this.forgetAt = now + Pacing.MEMORY.ms();
		}
	}

	public boolean any() {
		return this.longest > 0;
	}

	/** Adds twice the longest delay to a wait, which at most doubles. */
	public long extend(long millis) {
		return millis + Math.min(millis, 2 * this.longest);
	}

}
