package io.clusterboot.messaging;

import io.clusterboot.NodeId;
import io.clusterboot.messaging.UndeliveredException.Reason;

/**
 * Published when a message is lost after it was accepted for sending: this member could
 * not send it, or received it and could not handle it. If very many messages are lost at
 * once, some of them have no event, but {@link Messenger#undeliveredCount} counts all of
 * them.
 *
 * @param from the member that sent the message
 * @param to the member to which the message was addressed; the sender itself if no member
 * has the handler
 * @param handler the name of the handler to which the message was addressed
 * @param type the name of the payload's type
 * @param reason why the message was lost
 * @param detail the reason as text
 */
public record MessageUndeliveredEvent(NodeId from, NodeId to, String handler, String type, Reason reason,
		String detail) {
}
