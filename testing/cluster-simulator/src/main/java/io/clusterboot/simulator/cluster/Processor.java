package io.clusterboot.simulator.cluster;

import java.util.SplittableRandom;

/**
 * The cores on which the threads of one or more nodes run. Threads take turns, each for
 * up to one time slice. Threads of the application that compute without a pause are not
 * simulated one by one: each turn of another thread first waits for a random number of
 * their slices.
 */
public final class Processor {

	/** The time slice of Linux on a machine with few cores. */
	static final long SLICE_MICROS = 3000;

	/** The period over which the load is measured. */
	private static final long PERIOD_MS = 2000;

	private final SimulatedCluster cluster;

	private final Model model;

	private final SplittableRandom random;

	/** The time until which each core is reserved, in µs. */
	private final long[] freeAt;

	private int competitors;

	private long period;

	private long usedMicros;

	private long usedMicrosBefore;

	Processor(SimulatedCluster cluster, Model model, SplittableRandom random) {
		this.cluster = cluster;
		this.model = model;
		this.random = random;
		this.freeAt = new long[model.cores()];
	}

	Model model() {
		return this.model;
	}

	/**
	 * Adds threads of the application that compute without a pause.
	 * @param threads their number; negative to end them
	 */
	public void compete(int threads) {
		this.competitors += threads;
	}

	/**
	 * Returns whether the application leaves the processor alone, and the nodes have
	 * recently used at most half of it.
	 * @return true if there is time to spare
	 */
	public boolean isIdle() {
		advancePeriod();
		return this.competitors == 0 && 2 * this.usedMicrosBefore <= PERIOD_MS * 1000 * this.freeAt.length;
	}

	/**
	 * Draws the ms for which a thread waits for those of the application. The long tail
	 * of the exponential distribution stands for their garbage collections.
	 */
	long drawWaitMillis() {
		if (this.competitors == 0) {
			return 0;
		}
		double meanMillis = this.competitors * (SLICE_MICROS / 1000.0) / this.freeAt.length;
		return Math.round(-meanMillis * StrictMath.log(1 - this.random.nextDouble()));
	}

	/** Reserves the next free core, and returns when the work ends. Times are in µs. */
	long reserve(long notBefore, long micros) {
		int core = 0;
		for (int i = 1; i < this.freeAt.length; i++) {
			core = (this.freeAt[i] < this.freeAt[core]) ? i : core;
		}
		advancePeriod();
		this.usedMicros += micros;
		this.freeAt[core] = Math.max(this.freeAt[core], Math.max(notBefore, this.cluster.now() * 1000)) + micros;
		return this.freeAt[core];
	}

	private void advancePeriod() {
		long present = this.cluster.now() / PERIOD_MS;
		if (present != this.period) {
			this.usedMicrosBefore = (present == this.period + 1) ? this.usedMicros : 0;
			this.usedMicros = 0;
			this.period = present;
		}
	}

	/**
	 * The processors of a cluster, and what the work of a node costs there.
	 *
	 * @param cores the cores of each processor
	 * @param sharedBy the number of consecutive nodes that share a processor
	 * @param frameMicros the time to send a frame, and again to receive it
	 * @param handshakeMicros the time to set up a connection, on each side
	 */
	public record Model(int cores, int sharedBy, long frameMicros, long handshakeMicros) {

	}

}
