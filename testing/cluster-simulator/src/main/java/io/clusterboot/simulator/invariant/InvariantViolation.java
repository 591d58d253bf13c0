package io.clusterboot.simulator.invariant;

import java.io.Serial;

/**
 * Thrown when an invariant is violated. {@code docs/internals/simulator.md} lists the
 * invariants by number.
 */
public final class InvariantViolation extends RuntimeException {

	@Serial
	private static final long serialVersionUID = 1L;

	private final int number;

	/**
	 * Creates the violation.
	 * @param number the number of the invariant
	 * @param message the details
	 */
	public InvariantViolation(int number, String message) {
		super("Invariant " + number + ": " + message);
		this.number = number;
	}

	/**
	 * Returns the number of the invariant.
	 * @return the number
	 */
	public int number() {
		return this.number;
	}

}
