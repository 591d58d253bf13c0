package io.clusterboot.simulator.run;

import java.util.Locale;

/**
 * A violated invariant or expectation.
 *
 * @param at the time of detection in virtual ms
 * @param kind the violated invariant or expectation
 * @param message the details
 */
public record Violation(long at, String kind, String message) {

	/**
	 * Returns a description.
	 * @return the time, kind and message
	 */
	@Override
	public String toString() {
		return String.format(Locale.ROOT, "%.3f s: %s: %s", this.at / 1000.0, this.kind, this.message);
	}

}
