package io.clusterboot.benchmarks.statistics;

import java.util.List;

import org.openjdk.jmh.util.ListStatistics;

/**
 * The ratio of two series that were measured in the same rounds. Dividing within each
 * round removes changes in the speed of the machine.
 *
 * @param low the lower limit of the 95 % confidence interval
 * @param mean the geometric mean of the ratios of the rounds
 * @param high the upper limit of the 95 % confidence interval
 */
public record PairedRatio(double low, double mean, double high) {

	/** The number of rounds that JMH needs for a confidence interval. */
	public static final int MIN_ROUNDS = 3;

	private static final double CONFIDENCE = 0.95;

	/**
	 * Divides a series by another one.
	 * @param values the value of each round, at least {@link #MIN_ROUNDS}
	 * @param baseline the value of the baseline in each round
	 * @return the ratio, with three decimals
	 */
	public static PairedRatio of(List<Long> values, List<Long> baseline) {
		ListStatistics logarithms = new ListStatistics();
		for (int round = 0; round < values.size(); round++) {
			logarithms.addValue(Math.log((double) values.get(round) / baseline.get(round)));
		}
		double[] interval = logarithms.getConfidenceIntervalAt(CONFIDENCE);
		return new PairedRatio(ratio(interval[0]), ratio(logarithms.getMean()), ratio(interval[1]));
	}

	private static double ratio(double logarithm) {
		return Math.round(Math.exp(logarithm) * 1000) / 1000.0;
	}

}
