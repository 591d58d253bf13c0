package io.clusterboot.internal.logging;

import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * How late this process has recently been itself. A timeout in a process that is short of
 * processor time says nothing about the other side, so a warning asks here before it
 * blames the network, a peer or the database. Threads of the cluster report the delays
 * that they notice during their work, so no timer runs for this. Thread-safe.
 */
public final class Lateness {

	/** The lateness of this JVM, which all its nodes share. */
	public static final Lateness PROCESS = new Lateness(() -> System.nanoTime() / 1_000_000);

	/** A shorter delay does not explain a timeout. */
	private static final long TOLERANCE_MS = 500;

	/** A delay is remembered for one to two such periods. */
	private static final long PERIOD_MS = 10_000;

	private final LongSupplier clock;

	private volatile long lastDelayAt = Long.MIN_VALUE;

	private long periodStart;

	private long longest;

	private long longestBefore;

	/**
	 * Creates a record without delays.
	 * @param clock monotonic ms
	 */
	public Lateness(LongSupplier clock) {
		this.clock = clock;
		this.periodStart = clock.getAsLong();
	}

	/**
	 * Reports that a thread ran later than it was due, although it waited for nothing but
	 * a processor.
	 * @param delayMs the delay in real time
	 */
	public void record(long delayMs) {
		if (delayMs >= TOLERANCE_MS) {
			synchronized (this) {
				forgetOldDelays();
				this.lastDelayAt = this.clock.getAsLong();
				this.longest = Math.max(this.longest, delayMs);
			}
		}
	}

	/**
	 * Returns the longest delay of the last 10 to 20 s in ms; 0 if the process was in
	 * time.
	 */
	public synchronized long recentMs() {
		forgetOldDelays();
		return Math.max(this.longest, this.longestBefore);
	}

	/**
	 * Returns a test of whether a delay was reported in the last 20 s, and after this
	 * call. The test takes no lock.
	 */
	public BooleanSupplier fromNowOn() {
		long since = this.clock.getAsLong();
		return () -> {
			long delayAt = this.lastDelayAt;
			return delayAt > since && this.clock.getAsLong() - delayAt < 2 * PERIOD_MS;
		};
	}

	/**
	 * Returns the last sentences of a warning about a timeout.
	 * @param advice what to check if this process was in time; may be empty
	 * @return the advice, or instead of it that this process was late, without a final
	 * full stop
	 */
	public String explainOr(String advice) {
		long delayMs = recentMs();
		return (delayMs == 0) ? advice : "This process was itself up to " + delayMs
				+ " ms late. Check its processor limit, its load and its garbage collection";
	}

	private void forgetOldDelays() {
		long periods = (this.clock.getAsLong() - this.periodStart) / PERIOD_MS;
		if (periods > 0) {
			this.longestBefore = (periods == 1) ? this.longest : 0;
			this.longest = 0;
			this.periodStart += periods * PERIOD_MS;
		}
	}

}
