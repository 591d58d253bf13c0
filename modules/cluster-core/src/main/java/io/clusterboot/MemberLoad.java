package io.clusterboot;

/**
 * The load of a member, smoothed over time. The values are integers, so that they are
 * exactly equal on all members.
 *
 * @param heapPermille used part of the maximum heap, in thousandths
 * @param processCpuPermille part of all processors that the process uses, in thousandths
 * @param systemCpuPermille part of all processors that the machine uses, in thousandths
 * @param queueDelayMicros how long a message waits on the member until its handler
 * begins, in microseconds
 */
public record MemberLoad(int heapPermille, int processCpuPermille, int systemCpuPermille, int queueDelayMicros) {

	/** The maximum queue delay: one minute. */
	public static final int MAX_QUEUE_DELAY_MICROS = 60_000_000;

	private static final int WHOLE = 1000;

	/** The queue delay at which a node counts as fully loaded: 100 ms. */
	private static final double FULL_DELAY_MICROS = 100_000;

	/**
	 * Creates a sample.
	 * @throws IllegalArgumentException if a value is out of range
	 */
	public MemberLoad {
		if (!isPart(heapPermille) || !isPart(processCpuPermille) || !isPart(systemCpuPermille) || queueDelayMicros < 0
				|| queueDelayMicros > MAX_QUEUE_DELAY_MICROS) {
			throw new IllegalArgumentException("Load out of range: " + heapPermille + ", " + processCpuPermille + ", "
					+ systemCpuPermille + ", " + queueDelayMicros);
		}
	}

	private static boolean isPart(int permille) {
		return permille >= 0 && permille <= WHOLE;
	}

	/**
	 * Creates a sample from fractions.
	 * @param heap used part of the heap, 0 to 1
	 * @param processCpu part of the processors that the process uses, 0 to 1
	 * @param systemCpu part of the processors that the machine uses, 0 to 1
	 * @param queueDelayMicros how long a message waits, in microseconds
	 * @return the sample; values out of range are replaced by the nearest valid ones
	 */
	public static MemberLoad of(double heap, double processCpu, double systemCpu, double queueDelayMicros) {
		return new MemberLoad(permille(heap), permille(processCpu), permille(systemCpu),
				(int) Math.min(MAX_QUEUE_DELAY_MICROS, Math.max(0, queueDelayMicros)));
	}

	private static int permille(double part) {
		return (int) Math.round(WHOLE * Math.min(1, Math.max(0, part)));
	}

	/**
	 * Returns the free capacity: the mean of the unused fractions of the heap, the
	 * processors and the message queue. The queue counts as fully used at a delay of 100
	 * ms.
	 * @return 0 to 1
	 */
	public double spare() {
		double queue = Math.min(1, this.queueDelayMicros / FULL_DELAY_MICROS);
		double busy = (double) (this.heapPermille + Math.max(this.processCpuPermille, this.systemCpuPermille)) / WHOLE;
		return Math.max(0, 1 - (busy + queue) / 3);
	}

	/**
	 * Returns whether the difference to another sample is worth publishing.
	 * @param other the other sample
	 * @return true if the use of the heap or of the processors differs by at least 5
	 * percentage points, or if the longer queue delay exceeds a millisecond and is at
	 * least twice the shorter delay
	 */
	public boolean differsFrom(MemberLoad other) {
		int step = WHOLE / 20;
		int longer = Math.max(this.queueDelayMicros, other.queueDelayMicros);
		int shorter = Math.min(this.queueDelayMicros, other.queueDelayMicros);
		return Math.abs(this.heapPermille - other.heapPermille) >= step
				|| Math.abs(this.processCpuPermille - other.processCpuPermille) >= step
				|| Math.abs(this.systemCpuPermille - other.systemCpuPermille) >= step
				|| (longer > 1000 && longer >= 2L * shorter);
	}

}
