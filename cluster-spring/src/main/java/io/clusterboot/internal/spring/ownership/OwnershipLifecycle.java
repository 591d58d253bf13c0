package io.clusterboot.internal.spring.ownership;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

import io.clusterboot.internal.logging.Loggers;

import org.springframework.context.SmartLifecycle;

/**
 * {@link SmartLifecycle} for one step of ownership: it starts the singletons, or waits
 * until this member owns nothing.
 */
public final class OwnershipLifecycle implements SmartLifecycle {

	private final int phase;

	private final Runnable onStart;

	private final Supplier<CompletableFuture<Void>> onStop;

	private final Runnable onTimeout;

	private final Duration timeout;

	private volatile boolean running;

	public OwnershipLifecycle(int phase, Runnable onStart, Supplier<CompletableFuture<Void>> onStop, Runnable onTimeout,
			Duration timeout) {
		this.phase = phase;
		this.onStart = onStart;
		this.onStop = onStop;
		this.onTimeout = onTimeout;
		this.timeout = timeout;
	}

	@Override
	public void start() {
		this.running = true;
		this.onStart.run();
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
		this.onStop.get()
			.copy()
			.orTimeout(this.timeout.toMillis(), TimeUnit.MILLISECONDS)
			.whenComplete((done, failure) -> {
				if (failure != null) {
					Loggers.OWNERSHIP.warn(
							"Singletons or locks of this member have not ended within {} ms "
									+ "(clusterboot.shutdown-timeout). Other members wait for the end of this process",
							this.timeout.toMillis());
					this.onTimeout.run();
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
		return this.phase;
	}

	/** A paused context remains a member of the cluster. */
	@Override
	public boolean isPauseable() {
		return false;
	}

}
