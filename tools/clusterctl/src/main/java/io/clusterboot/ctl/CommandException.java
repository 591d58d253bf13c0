package io.clusterboot.ctl;

import java.util.List;

/** A command has failed, with a message for the operator and an exit code. */
final class CommandException extends RuntimeException {

	/** The node has rejected the command, or the cluster is not in the expected state. */
	static final int FAILED = 1;

	static final int USAGE = 2;

	static final int NO_ANSWER = 3;

	final int exitCode;

	/** The message. A line break within a line is the text of a user. */
	final transient List<String> lines;

	CommandException(int exitCode, String message) {
		this(exitCode, List.of(message));
	}

	CommandException(int exitCode, List<String> lines) {
		super(String.join(". ", lines));
		this.exitCode = exitCode;
		this.lines = List.copyOf(lines);
	}

}
