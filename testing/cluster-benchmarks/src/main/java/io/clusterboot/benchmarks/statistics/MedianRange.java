package io.clusterboot.benchmarks.statistics;

import java.util.Arrays;
import java.util.List;

/**
 * The minimum, the median and the maximum of several values.
 *
 * @param min the minimum
 * @param median the median; for an even number of values the rounded mean of the two
 * middle ones
 * @param max the maximum
 */
public record MedianRange(long min, long median, long max) {

	/**
	 * Computes the range of values.
	 * @param figures the values, at least one
	 * @return the range
	 */
	public static MedianRange of(List<Long> figures) {
		long[] sorted = figures.stream().mapToLong(Long::longValue).toArray();
		Arrays.sort(sorted);
		int last = sorted.length - 1;
		long median = Math.round((sorted[last / 2] + sorted[(last + 1) / 2]) / 2.0);
		return new MedianRange(sorted[0], median, sorted[last]);
	}

}
