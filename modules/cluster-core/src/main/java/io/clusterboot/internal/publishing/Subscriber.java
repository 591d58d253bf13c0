package io.clusterboot.internal.publishing;

import java.util.function.Consumer;

import io.clusterboot.ClusterEvent;
import io.clusterboot.internal.logging.Loggers;

/** An observer or a listener, whose failure does not affect the others. */
final class Subscriber {

	private final Consumer<? super ClusterEvent> listener;

	private volatile boolean cancelled;

	Subscriber(Consumer<? super ClusterEvent> listener) {
		this.listener = listener;
	}

	void cancel() {
		this.cancelled = true;
	}

	boolean isCancelled() {
		return this.cancelled;
	}

	void deliver(ClusterEvent event) {
		if (this.cancelled) {
			return;
		}
		try {
			this.listener.accept(event);
		}
		catch (Throwable ex) {
			Loggers.MEMBERSHIP.warn("A listener failed on {}. It does not receive that event again. "
					+ "Other listeners are not affected", event.getClass().getSimpleName(), ex);
		}
	}

}
