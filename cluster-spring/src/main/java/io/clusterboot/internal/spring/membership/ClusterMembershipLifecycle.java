package io.clusterboot.internal.spring.membership;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import io.clusterboot.Cluster;
import io.clusterboot.internal.logging.Loggers;

import org.springframework.context.SmartLifecycle;

/**
 * Joins the cluster after the web server has started. Leaves it after the web server has
 * finished its requests, because these may call other members. Event listeners and
 * message handlers still work at that time.
 * <p>
 * Both {@code clusterboot.shutdown-timeout} and
 * {@code spring.lifecycle.timeout-per-shutdown-phase} limit the time to leave.
 */
public final class ClusterMembershipLifecycle implements SmartLifecycle {

	/**
	 * Between Spring Boot's phases for the graceful shutdown of the web server and for
	 * its start and stop.
	 */
	public static final int PHASE = SmartLifecycle.DEFAULT_PHASE - 1536;

	private final Cluster cluster;

	private final Runnable join;

	private final ClusterEventPublisher events;

	private final Duration timeout;

	private volatile boolean running;

	public ClusterMembershipLifecycle(Cluster cluster, Runnable join, ClusterEventPublisher events, Duration timeout) {
		this.cluster = cluster;
		this.join = join;
		this.events = events;
		this.timeout = timeout;
	}

	@Override
	public void start() {
		this.running = true;
		this.events.start();
		this.join.run();
	}

	@Override
	public void stop() {
		throw new UnsupportedOperationException("Stop must not be invoked directly");
	}

	@Override
	public void stop(Runnable callback) {
		this.running = false;
		leave().whenComplete((result, failure) -> {
			if (failure != null) {
				logFailure(failure);
			}
			callback.run();
		});
	}

	private CompletableFuture<Void> leave() {
		if (this.timeout.isZero()) {
			return CompletableFuture.completedFuture(null);
		}
		try {
			return this.cluster.leave().copy().orTimeout(this.timeout.toMillis(), TimeUnit.MILLISECONDS);
		}
		catch (RuntimeException ex) {
			return CompletableFuture.failedFuture(ex);
		}
	}

	private void logFailure(Throwable failure) {
		if (failure instanceof TimeoutException) {
			Loggers.MEMBERSHIP.warn(
					"Could not leave the cluster within {} ms (clusterboot.shutdown-timeout). Stopping without a "
							+ "confirmation. The other members remove this node once it is unreachable",
					this.timeout.toMillis());
		}
		else {
			Loggers.MEMBERSHIP.warn("Could not leave the cluster. Stopping without a confirmation", failure);
		}
	}

	@Override
	public boolean isRunning() {
		return this.running;
	}

	@Override
	public int getPhase() {
		return PHASE;
	}

	/** A node that has left cannot rejoin, so a paused context must not stop it. */
	@Override
	public boolean isPauseable() {
		return false;
	}

}
