package io.clusterboot.messaging;

import org.jspecify.annotations.Nullable;

/**
 * Handles messages. A {@link HandlerRegistration} gives it a name that senders use.
 */
@FunctionalInterface
public interface MessageHandler {

	/**
	 * Handles a message.
	 * @param message the message
	 * @return the answer, a {@link java.util.concurrent.CompletionStage} of it, or null
	 * for an empty one; ignored if the sender expects none
	 * @throws Exception reported to the sender of an ask
	 */
	@Nullable Object handle(IncomingMessage message) throws Exception;

}
