package io.clusterboot.internal.spring.integration;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

import io.clusterboot.ownership.KeyClaim;
import io.clusterboot.ownership.Ownership;

import org.springframework.context.SmartLifecycle;
import org.springframework.core.task.SimpleAsyncTaskExecutor;

/**
 * Lets one member run the endpoints of each role of Spring Integration. It claims the
 * roles while the context runs, and hands them over when the context pauses or stops.
 */
public final class RoleLeadership implements SmartLifecycle {

	private final OwnedRoles roles;

	private final Ownership ownership;

	private final Predicate<String> stays;

	private final Duration timeout;

	private final List<KeyClaim> claims = new ArrayList<>();

	/** Completes when the claims from before the last stop have ended. */
	private CompletableFuture<Void> handedOver = CompletableFuture.completedFuture(null);

	private boolean running;

	/**
	 * Creates the leadership of a context.
	 * @param roles its roles
	 * @param ownership grants the roles
	 * @param stays whether a key outlasts the requests at a shutdown
	 * @param timeout how long a hand-over may delay the context
	 */
	public RoleLeadership(OwnedRoles roles, Ownership ownership, Predicate<String> stays, Duration timeout) {
		this.stays = stays;
		this.roles = roles;
		this.ownership = ownership;
		this.timeout = timeout;
	}

	@Override
	public synchronized void start() {
		this.roles.all().forEach(OwnedRole::checkStopped);
		this.running = true;
		if (this.handedOver.isDone()) {
			claim();
		}
		else {
			this.handedOver = this.handedOver.thenRun(this::claim);
		}
	}

	private synchronized void claim() {
		if (this.running && this.claims.isEmpty()) {
			this.roles.all().forEach((role) -> this.claims.add(this.ownership.claim(role.key(), role)));
		}
	}

	@Override
	public void stop() {
		handOver().join();
	}

	@Override
	@SuppressWarnings("FutureReturnValueIgnored") // a claim reports its own failures
	public void stop(Runnable callback) {
		handOver().whenComplete((done, failure) -> callback.run());
	}

	/** After the timeout the context goes on, and the claims end with their work. */
	private synchronized CompletableFuture<Void> handOver() {
		this.running = false;
		SimpleAsyncTaskExecutor threads = new SimpleAsyncTaskExecutor("cluster-role-");
		threads.setDaemon(true);
		for (KeyClaim claim : this.claims) {
			// the shutdown of the node ends a role that stays
			if (!this.stays.test(claim.key())) {
				this.handedOver = CompletableFuture.allOf(this.handedOver,
						CompletableFuture.runAsync(claim::close, threads));
			}
		}
		this.claims.clear();
		return this.handedOver.copy().completeOnTimeout(null, this.timeout.toMillis(), TimeUnit.MILLISECONDS);
	}

	@Override
	public synchronized boolean isRunning() {
		return this.running;
	}

}
