package io.clusterboot.messaging;

import io.clusterboot.ClusterException;
import io.clusterboot.NodeId;
import io.clusterboot.internal.logging.Printable;

/**
 * The handler of an ask threw an exception. Its stack trace is in the log of the member.
 */
public final class HandlerFailedException extends ClusterException {

	private final NodeId member;

	private final String handler;

	private final String failureType;

	private final String failureMessage;

	/**
	 * Creates the exception.
	 * @param member the member that handled the ask
	 * @param handler the name of its handler
	 * @param failureType the simple class name of the exception that the handler threw
	 * @param failureMessage its message
	 */
	public HandlerFailedException(NodeId member, String handler, String failureType, String failureMessage) {
		super(Printable.of("Handler '" + handler + "' at " + member.address() + " failed with " + failureType + ": "
				+ failureMessage));
		this.member = member;
		this.handler = handler;
		this.failureType = failureType;
		this.failureMessage = failureMessage;
	}

	/**
	 * Returns the member that handled the ask.
	 * @return its id
	 */
	public NodeId member() {
		return this.member;
	}

	/**
	 * Returns the handler that failed.
	 * @return its name
	 */
	public String handler() {
		return this.handler;
	}

	/**
	 * Returns the type of the exception that the handler threw.
	 * @return the simple class name
	 */
	public String failureType() {
		return this.failureType;
	}

	/**
	 * Returns the message of the exception that the handler threw.
	 * @return the message, {@code "null"} if there was none
	 */
	public String failureMessage() {
		return this.failureMessage;
	}

}
