package io.clusterboot.internal;

/**
 * Computes the pauses between attempts. Each is twice as long as the one before, up to a
 * limit.
 */
public final class ExponentialBackoff {

	private final long firstMs;

	private long nextMs;

	public ExponentialBackoff(long firstMs) {
		this.firstMs = firstMs;
		this.nextMs = firstMs;
	}

	/**
	 * Returns the next pause.
	 * @param longestMs the limit, which may differ from call to call
	 * @return the pause in ms
	 */
	public long next(long longestMs) {
		long pause = Math.min(longestMs, this.nextMs);
		this.nextMs = Math.min(longestMs, 2 * pause);
		return pause;
	}

	/** Restarts with the first pause. */
	public void reset() {
		this.nextMs = this.firstMs;
	}

}
