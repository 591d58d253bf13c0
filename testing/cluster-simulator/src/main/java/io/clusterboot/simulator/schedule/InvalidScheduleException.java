package io.clusterboot.simulator.schedule;

/**
 * Thrown when a schedule is invalid.
 */
public final class InvalidScheduleException extends IllegalArgumentException {

	private final int line;

	/**
	 * Creates the exception.
	 * @param message what is wrong and what is accepted instead
	 */
	public InvalidScheduleException(String message) {
		super(message);
		this.line = 0;
	}

	InvalidScheduleException(int line, String message) {
		super("line " + line + ": " + message);
		this.line = line;
	}

	/**
	 * Returns the line of the mistake.
	 * @return the line, starting at 1, or 0 if the mistake belongs to no line
	 */
	public int line() {
		return this.line;
	}

	InvalidScheduleException at(int where) {
		return (this.line > 0) ? this : new InvalidScheduleException(where, String.valueOf(getMessage()));
	}

}
