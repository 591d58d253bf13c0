package io.clusterboot.ctl;

/** A command has failed, with a message for the operator and an exit code. */
final class CommandException extends RuntimeException {

	/** The node has rejected the command, or the cluster is not in the expected state. */
	static final int FAILED = 1;

	static final int USAGE = 2;

	static final int NO_ANSWER = 3;

	final int exitCode;

	CommandException(int exitCode, String message) {
		super(message);
		this.exitCode = exitCode;
	}

}
