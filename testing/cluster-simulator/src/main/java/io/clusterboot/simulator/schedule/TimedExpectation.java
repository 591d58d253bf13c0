package io.clusterboot.simulator.schedule;

/**
 * An expectation and the time at which it must be met, in virtual ms.
 *
 * @param expectation the expectation
 * @param at when the expectation must be met, or the start of the period; {@link #END}
 * for the end of the run
 * @param within how much later it may be met; 0 for immediately
 * @param until the end of the period; {@link #END} for the end of the run
 */
public record TimedExpectation(Expectation expectation, long at, long within, long until) {

	/** The end of the run. */
	public static final long END = Long.MAX_VALUE;

	/**
	 * Creates an expectation that must be met at a time, or soon after it.
	 * @param expectation the expectation
	 * @param at the time in ms
	 * @param within how much later it may be met, in ms
	 * @return the timed expectation
	 */
	public static TimedExpectation at(StateExpectation expectation, long at, long within) {
		return new TimedExpectation(expectation, at, within, END);
	}

	/**
	 * Creates an expectation that must hold during the whole run.
	 * @param expectation the expectation
	 * @return the timed expectation
	 */
	public static TimedExpectation always(IntervalExpectation expectation) {
		return new TimedExpectation(expectation, 0, 0, END);
	}

	/**
	 * Returns the expectation as in a schedule.
	 * @return one line of YAML
	 */
	@Override
	public String toString() {
		return ExpectationFormat.write(this).toString();
	}

}
