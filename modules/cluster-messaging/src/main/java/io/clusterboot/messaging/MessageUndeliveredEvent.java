package io.clusterboot.messaging;

import io.clusterboot.NodeId;
import io.clusterboot.messaging.UndeliveredException.Reason;

/**
 * Published when a message is lost after it was accepted for sending: this node could not
 * send it, or received it and could not handle it. If very many messages are lost at
 * once, some of them have no event, but {@link Messenger#undeliveredCount} counts all of
 * them.
 *
 * @param from the node that sent it
 * @param to the node that it was for; its sender if no member has the handler
 * @param handler the name of the handler that it was for
 * @param type the name of its payload's type
 * @param reason why it was lost
 * @param detail the reason as text
 */
public record MessageUndeliveredEvent(NodeId from, NodeId to, String handler, String type, Reason reason,
		String detail) {
}
