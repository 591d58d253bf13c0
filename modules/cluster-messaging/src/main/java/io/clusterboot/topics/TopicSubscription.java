package io.clusterboot.topics;

import java.util.concurrent.CompletableFuture;

/**
 * The subscription of a {@link TopicListener} to a {@link Topic}.
 */
public interface TopicSubscription extends AutoCloseable {

	/**
	 * Returns the time from which no message is lost without a notification. A Spring
	 * application waits up to 5 s for its subscriptions before it reports that it is
	 * ready.
	 * @return completes when this node is a member, and all reachable members that use
	 * topics have confirmed the subscription. Fails if the subscription is closed before.
	 * A stage that is not asynchronous may run like a listener, and then delays the
	 * messages of this topic
	 */
	CompletableFuture<Void> ready();

	/** Ends the subscription; a message that is being delivered may still arrive. */
	@Override
	void close();

}
