package io.clusterboot.benchmarks.membership;

import java.util.Map;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;

/**
 * A line of the raw results.
 *
 * @param system the system
 * @param nodes the size of the cluster
 * @param figure what was measured
 * @param value a time, or the idle cost of one node in one second
 * @param details further numbers that explain the value
 */
record Sample(Contender system, int nodes, Figure figure, double value,
		@JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY) Map<String, Double> details) {

	/** The detail of a time that is only a lower bound, because the wait was given up. */
	static final String TIMED_OUT = "timedOut";

	/** The detail that counts the reports about members that were running. */
	static final String FALSE_ALARMS = "falseAlarms";

	Sample {
		value = round(value);
	}

	static double round(double value) {
		return Math.round(value * 1000) / 1000.0;
	}

}
