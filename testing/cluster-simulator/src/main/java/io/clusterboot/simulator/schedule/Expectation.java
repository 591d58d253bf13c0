package io.clusterboot.simulator.schedule;

import java.util.Map;

/**
 * A condition that a run must meet. Running nodes are those whose process runs and is not
 * paused.
 */
public sealed interface Expectation permits StateExpectation, IntervalExpectation {

	/**
	 * Returns the name of the expectation in a schedule, by default that of its record.
	 * @return the field that holds the value
	 */
	default String kind() {
		return FieldReader.nameOf(getClass());
	}

	/**
	 * Returns the expected value.
	 * @return a selector, a number or a list
	 */
	Object value();

	/**
	 * Returns the other fields.
	 * @return the values by field
	 */
	default Map<String, Object> details() {
		return Map.of();
	}

}
