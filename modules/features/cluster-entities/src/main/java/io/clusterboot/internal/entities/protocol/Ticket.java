package io.clusterboot.internal.entities.protocol;

/**
 * Names one attempt of a call, for {@link CallOrder}.
 *
 * @param previous the attempt that the host must have admitted first; 0 for none
 */
public record Ticket(long number, long previous) {

	/** The ticket of what has no order, such as a timer. */
	public static final Ticket NONE = new Ticket(0, 0);

}
