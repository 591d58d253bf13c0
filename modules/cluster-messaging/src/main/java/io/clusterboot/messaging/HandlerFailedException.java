package io.clusterboot.messaging;

import java.util.List;
import java.util.Map;

import io.clusterboot.ClusterException;
import io.clusterboot.NodeId;
import io.clusterboot.internal.logging.Printable;

/**
 * Thrown when the handler of an ask has thrown an exception. The stack trace of that
 * exception is in the log of the member that ran the handler.
 */
public final class HandlerFailedException extends ClusterException {

	private final NodeId member;

	private final String handler;

	private final String failureType;

	private final String failureMessage;

	private final List<String> failureSuperclasses;

	private final Map<String, String> failureDetails;

	/**
	 * Creates the exception.
	 * @param member the member that handled the ask
	 * @param handler the name of the handler
	 * @param failureType the simple class name of the exception that the handler threw
	 * @param failureMessage the message of that exception
	 */
	public HandlerFailedException(NodeId member, String handler, String failureType, String failureMessage) {
		this(member, handler, failureType, failureMessage, List.of());
	}

	/**
	 * Creates the exception for a failure whose superclasses are known.
	 * @param member the member that handled the ask
	 * @param handler the name of the handler
	 * @param failureType the simple class name of the exception that the handler threw
	 * @param failureMessage the message of that exception
	 * @param failureSuperclasses the simple names of that exception's superclasses, the
	 * closest first
	 */
	public HandlerFailedException(NodeId member, String handler, String failureType, String failureMessage,
			List<String> failureSuperclasses) {
		this(member, handler, failureType, failureMessage, failureSuperclasses, Map.of());
	}

	/**
	 * Creates the exception for the failure of an exchange method or an entity.
	 * @param member the member that handled the ask
	 * @param handler the name of the handler
	 * @param failureType the simple class name of the exception that the handler threw
	 * @param failureMessage the message of that exception
	 * @param failureSuperclasses the simple names of that exception's superclasses, the
	 * closest first
	 * @param failureDetails what a client needs to recreate that exception
	 */
	public HandlerFailedException(NodeId member, String handler, String failureType, String failureMessage,
			List<String> failureSuperclasses, Map<String, String> failureDetails) {
		super(Printable.of("Handler '" + handler + "' at " + member.address() + " failed with " + failureType + ": "
				+ failureMessage));
		this.member = member;
		this.handler = handler;
		this.failureType = failureType;
		this.failureMessage = failureMessage;
		this.failureSuperclasses = List.copyOf(failureSuperclasses);
		this.failureDetails = Map.copyOf(failureDetails);
	}

	/**
	 * Returns the member that handled the ask.
	 * @return the member's id
	 */
	public NodeId member() {
		return this.member;
	}

	/**
	 * Returns the handler that failed.
	 * @return the handler's name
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
	 * Returns the superclasses of the exception that the handler threw.
	 * @return their simple names, the closest first; empty if they are unknown, as for an
	 * entity
	 */
	public List<String> failureSuperclasses() {
		return this.failureSuperclasses;
	}

	/**
	 * Returns the message of the exception that the handler threw.
	 * @return the message, {@code "null"} if there was none. The message is truncated
	 * after 1,024 characters, or 8,192 for an entity
	 */
	public String failureMessage() {
		return this.failureMessage;
	}

	/**
	 * Returns what the client of an exchange interface or an entity needs to recreate a
	 * declared exception. The entries are not part of the API, and may change with each
	 * version.
	 * @return the details; empty if the handler has sent none
	 */
	public Map<String, String> failureDetails() {
		return this.failureDetails;
	}

}
