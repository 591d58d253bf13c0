package io.clusterboot.internal.spring.messaging;

import java.time.Duration;

import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.messaging.Messenger;

import org.springframework.context.SmartLifecycle;

/**
 * Waits at shutdown until this node has handled the messages that were already on their
 * way to it when it left the cluster. It stops after the membership and before the beans
 * that handle messages, and waits up to {@code clusterboot.shutdown-timeout}.
 */
public final class MessageDrainLifecycle implements SmartLifecycle {

	/** Stops right after the membership, which has {@code DEFAULT_PHASE - 1536}. */
	static final int PHASE = SmartLifecycle.DEFAULT_PHASE - 1537;

	private final Messenger messenger;

	private final Duration timeout;

	private volatile boolean running;

	public MessageDrainLifecycle(Messenger messenger, Duration timeout) {
		this.messenger = messenger;
		this.timeout = timeout;
	}

	@Override
	public void start() {
		this.running = true;
	}

	@Override
	public void stop() {
		throw new UnsupportedOperationException("Stop must not be invoked directly");
	}

	@Override
	public void stop(Runnable callback) {
		this.running = false;
		if (this.timeout.isZero()) {
			callback.run();
			return;
		}
		this.messenger.drain(this.timeout).whenComplete((drained, failure) -> {
			if (failure != null || !drained) {
				Loggers.MESSAGING.warn(
						"Not all messages were handled within {} ms after leaving the cluster "
								+ "(clusterboot.shutdown-timeout). Stopping without waiting for the others",
						this.timeout.toMillis(), failure);
			}
			callback.run();
		});
	}

	@Override
	public boolean isRunning() {
		return this.running;
	}

	@Override
	public int getPhase() {
		return PHASE;
	}

	/** A paused context still handles messages. */
	@Override
	public boolean isPauseable() {
		return false;
	}

}
