package io.clusterboot.benchmarks.local;

import java.time.Duration;
import java.util.Map;

/**
 * A running system in a {@link Comparison}.
 */
public interface Contender {

	/**
	 * Takes one turn. Throws an exception rather than return a figure for wrong results.
	 * @param duration the duration of each measure
	 * @param warmup whether the figures do not count
	 * @return the figures, by the name of their measure
	 * @throws Exception if the system fails
	 */
	Map<String, Long> measure(Duration duration, boolean warmup) throws Exception;

}
