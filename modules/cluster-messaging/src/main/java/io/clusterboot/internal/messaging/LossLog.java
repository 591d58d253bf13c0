package io.clusterboot.internal.messaging;

import io.clusterboot.NodeId;
import io.clusterboot.internal.logging.Notices;
import io.clusterboot.messaging.UndeliveredException;
import io.clusterboot.messaging.UndeliveredException.Reason;
import org.slf4j.event.Level;

/**
 * Logs the one-way messages that this node knows to be lost, limited for each handler and
 * reason. That includes those whose future fails, as few senders look at it.
 *
 * @param notices the notices of the node
 */
public record LossLog(Notices notices) {

	/** Logs a message that this node could not send. */
	public void onNotSent(String handler, UndeliveredException failure) {
		write(handler, failure.reason(), "this member could not send it", String.valueOf(failure.getMessage()));
	}

	/** Logs a message that this node has received, and cannot handle. */
	void onNotHandled(NodeId sender, String handler, Reason reason, String detail) {
		write(handler, reason, "it came from " + sender.address(), detail);
	}

	/** The features of this library repeat their messages, or report what is missing. */
	private void write(String handler, Reason reason, String place, String detail) {
		this.notices.log(InternalHandlers.contains(handler) ? Level.DEBUG : Level.WARN, "messaging.message-lost",
				reason + handler, "A message is lost: handler '" + handler + "', " + place + ". " + reason + ": "
						+ detail + ". Further losses like this are counted in a later line",
				null);
	}

}
