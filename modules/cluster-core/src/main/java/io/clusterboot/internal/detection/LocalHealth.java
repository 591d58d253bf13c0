package io.clusterboot.internal.detection;

/**
 * The health score of an observer, from 0 (healthy) to 8 (the local health multiplier of
 * Lifeguard: Dadgar, Phillips, Currey, DSN 2018, section IV.A). Inquiries without any
 * answer raise it, as the observer may be the one that is cut off; quiet periods lower
 * it.
 */
public final class LocalHealth {

	/**
	 * From this score on, a node only confirms accusations of other members and starts
	 * none.
	 */
	public static final int CONFIRM_ONLY = 4;

	/** The worst score. */
	public static final int WORST = 8;

	private int score;

	/**
	 * Raises the score after an event that speaks against the observer itself.
	 */
	public void worsen() {
		this.score = Math.min(WORST, this.score + 1);
	}

	/** Lowers the score after a quiet period. */
	public void improve() {
		this.score = Math.max(0, this.score - 1);
	}

	/**
	 * Returns the score.
	 * @return 0 to {@link #WORST}
	 */
	public int score() {
		return this.score;
	}

	/**
	 * Extends a timeout by the score: unchanged when healthy, three times as long at the
	 * worst score.
	 * @param millis the timeout in ms
	 * @return the extended timeout in ms
	 */
	public long stretch(long millis) {
		return millis + millis * this.score / CONFIRM_ONLY;
	}

	/**
	 * Returns whether the observer may accuse a member that no other one accuses.
	 * @return true below {@link #CONFIRM_ONLY}
	 */
	public boolean mayStartAccusation() {
		return this.score < CONFIRM_ONLY;
	}

}
