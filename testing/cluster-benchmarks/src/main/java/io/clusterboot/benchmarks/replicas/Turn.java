package io.clusterboot.benchmarks.replicas;

import java.time.Duration;

/**
 * What the calling replica is asked to measure.
 *
 * @param measure the measure
 * @param round the number of the round, which is negative during the warm-up
 * @param duration the time after which no further operation begins
 */
record Turn(Measure measure, int round, Duration duration) {

	boolean counts() {
		return this.round >= 0;
	}

	/**
	 * Whether a measure of time runs under load, as it does in every second round of the
	 * warm-up. Single operations are too few for the optimizing compiler.
	 */
	boolean heats() {
		return !counts() && this.round % 2 == 0;
	}

}
