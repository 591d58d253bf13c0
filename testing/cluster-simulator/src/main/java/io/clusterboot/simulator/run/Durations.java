package io.clusterboot.simulator.run;

import java.util.Map;
import java.util.TreeMap;

/**
 * Collects durations of one kind.
 */
final class Durations {

	/** The longest duration by start time. */
	private final TreeMap<Long, Long> longest = new TreeMap<>();

	void add(long from, long to) {
		this.longest.merge(from, to - from, Math::max);
	}

	/** Returns the longest duration that started in a period, or 0. */
	long longest(long from, long until) {
		long longestOfAll = 0;
		for (Map.Entry<Long, Long> entry : this.longest.tailMap(from).entrySet()) {
			if (entry.getKey() <= until) {
				longestOfAll = Math.max(longestOfAll, entry.getValue());
			}
		}
		return longestOfAll;
	}

}
