package io.clusterboot.internal.publishing;

import java.util.function.Consumer;

import io.clusterboot.ClusterEvent;
import io.clusterboot.ClusterState;
import org.jspecify.annotations.Nullable;

/**
 * A subscriber that passes on the state of events, once for each state. One change may
 * have an event for each member, so a listener that visits all members for each event
 * would delay the event thread by the square of their number.
 */
public final class OncePerState implements Consumer<ClusterEvent> {

	private final Consumer<ClusterState> listener;

	private @Nullable ClusterState last;

	public OncePerState(Consumer<ClusterState> listener) {
		this.listener = listener;
	}

	@Override
	@SuppressWarnings("ReferenceEquality") // the events of one change share their state
	public void accept(ClusterEvent event) {
		if (event.state() != this.last) {
			this.last = event.state();
			this.listener.accept(event.state());
		}
	}

}
