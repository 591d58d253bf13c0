package io.clusterboot.benchmarks.events;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * A figure of Cluster Boot divided by that of another system.
 *
 * @param measure the figure
 * @param against the other system
 * @param ratio the quotient, which is rounded to two decimals
 * @param aim what the project aims for, if anything
 * @param met whether the exact quotient meets the aim
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
record Ratio(String measure, EventSystem against, double ratio, @Nullable String aim, @Nullable Boolean met) {

	Ratio {
		ratio = Math.round(ratio * 100) / 100.0;
	}

	static Ratio atLeast(int aim, String measure, EventSystem against, double ratio) {
		return new Ratio(measure, against, ratio, "at least " + aim, ratio >= aim);
	}

	static Ratio atMost(int aim, String measure, EventSystem against, double ratio) {
		return new Ratio(measure, against, ratio, "at most " + aim, ratio <= aim);
	}

	static Ratio withoutAim(String measure, EventSystem against, double ratio) {
		return new Ratio(measure, against, ratio, null, null);
	}

}
