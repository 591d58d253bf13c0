package io.clusterboot.messaging;

import org.jspecify.annotations.Nullable;

/**
 * Handles messages. A {@link HandlerRegistration} gives the handler a name that senders
 * use.
 */
@FunctionalInterface
public interface MessageHandler {

	/**
	 * Handles a message.
	 * @param message the message
	 * @return the answer, a {@link java.util.concurrent.CompletionStage} of the answer,
	 * or null for an empty answer; ignored if the sender expects no answer
	 * @throws Exception if handling fails; the sender of an ask then gets a
	 * {@link HandlerFailedException}
	 */
	@Nullable Object handle(IncomingMessage message) throws Exception;

}
