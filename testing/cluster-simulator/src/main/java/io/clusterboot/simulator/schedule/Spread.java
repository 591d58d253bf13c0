package io.clusterboot.simulator.schedule;

import java.util.Map;

/**
 * Spreads an action on several nodes over time.
 *
 * @param millis the period in ms; 0 to act on all nodes at once
 * @param random whether each node has a random time within the period, instead of regular
 * intervals in order
 */
public record Spread(long millis, boolean random) {

	/** Acts on all nodes at once. */
	public static final Spread NONE = new Spread(0, false);

	static Spread read(FieldReader entry) {
		if (entry.has("over") && entry.has("scatter")) {
			throw new InvalidScheduleException(entry.line(), "use either 'over' (in order) or 'scatter' (random)");
		}
		return entry.has("scatter") ? new Spread(entry.nonNegativeMillis("scatter"), true)
				: new Spread(entry.nonNegativeMillis("over", 0), false);
	}

	Map<String, String> details() {
		return (this.millis > 0) ? Map.of(this.random ? "scatter" : "over", Quantities.duration(this.millis))
				: Map.of();
	}

}
