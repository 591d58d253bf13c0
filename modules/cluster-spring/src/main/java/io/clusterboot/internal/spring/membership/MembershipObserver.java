package io.clusterboot.internal.spring.membership;

import io.clusterboot.ClusterEvent;

/**
 * A bean of this library that follows the membership. Unlike a listener, it sees each
 * change before the application does, and never waits behind one of its listeners.
 */
public interface MembershipObserver {

	/** Runs on the event thread, so it neither blocks nor calls the application. */
	void onClusterEvent(ClusterEvent event);

	/** No further event follows. The beans of the application still exist. */
	default void onEventsEnded() {
	}

}
