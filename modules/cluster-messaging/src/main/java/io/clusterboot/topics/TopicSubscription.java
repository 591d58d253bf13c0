package io.clusterboot.topics;

import java.util.concurrent.CompletableFuture;

/**
 * The subscription of a {@link TopicListener} to a {@link Topic}.
 */
public interface TopicSubscription extends AutoCloseable {

	/**
	 * Returns a future that completes when the subscription is ready. From then on, the
	 * listener is notified of a gap whenever a message is lost. A Spring application
	 * waits up to 5 s for its subscriptions before it reports that it is ready.
	 * @return a future that completes when this node is a member, and all reachable
	 * members that use topics have confirmed the subscription. The future fails if the
	 * subscription is closed first. A stage that you add without {@code Async} may run on
	 * the listeners' thread, and then delays this topic's messages
	 */
	CompletableFuture<Void> ready();

	/** Ends the subscription; a message that is being delivered may still arrive. */
	@Override
	void close();

}
