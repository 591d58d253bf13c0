package io.clusterboot.internal.entities.protocol;

import java.util.Map;

/** A call or a timer in a mailbox. */
public interface Call {

	/** The depth of a passivation. Calls that do not stem from one are less deep. */
	int PASSIVATION_DEPTH = 16;

	/** The highest depth. */
	int MAX_DEPTH = 2 * PASSIVATION_DEPTH - 1;

	/**
	 * Returns 0 for a call from outside, and otherwise one more than the depth of the
	 * turn that has made it.
	 */
	int depth();

	/** Returns the memory that the call needs; 0 if it has no caller. */
	int bytes();

	/** Returns the time from which the call must not start. */
	long deadline();

	/** Whether it belongs to the present instance, and ends with it. */
	boolean isTimer();

	/** Whether it keeps its instance from becoming idle. */
	default boolean isActivity() {
		return !isTimer();
	}

	default Ticket ticket() {
		return Ticket.NONE;
	}

	/** Returns what travels with the call, such as its user. */
	default Map<String, String> context() {
		return Map.of();
	}

	/** The call will not run. Must return at once. */
	void refuse(Reply reply);

}
