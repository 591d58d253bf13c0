package io.clusterboot.internal.spring.shedlock;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import io.clusterboot.internal.ownership.DefaultClusterLocks;
import io.clusterboot.internal.ownership.LockClaim;
import net.javacrumbs.shedlock.core.AbstractSimpleLock;
import net.javacrumbs.shedlock.core.ExtensibleLockProvider;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.SimpleLock;

/**
 * {@link ExtensibleLockProvider} that uses the locks of the cluster instead of a table.
 */
public final class ClusterLockProvider implements ExtensibleLockProvider {

	private static final String PREFIX = "shedlock:";

	private final DefaultClusterLocks locks;

	public ClusterLockProvider(DefaultClusterLocks locks) {
		this.locks = locks;
	}

	@Override
	public Optional<SimpleLock> lock(LockConfiguration configuration) {
		try {
			LockClaim claim = this.locks.acquire(PREFIX + configuration.getName(), Duration.ZERO);
			return (claim != null) ? Optional.of(new ClusterSimpleLock(configuration, claim)) : Optional.empty();
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			return Optional.empty();
		}
	}

	/** A lock that is released between its minimum and its maximum time. */
	private static final class ClusterSimpleLock extends AbstractSimpleLock {

		private final LockClaim claim;

		/** Completes at the end of the maximum time; cancelled before that. */
		private final CompletableFuture<Void> timeout;

		private ClusterSimpleLock(LockConfiguration configuration, LockClaim claim) {
			super(configuration);
			this.claim = claim;
			this.timeout = releaseAt(configuration.getLockAtMostUntil());
		}

		private CompletableFuture<Void> releaseAt(Instant time) {
			CompletableFuture<Void> end = new CompletableFuture<>();
			end.thenRunAsync(this.claim::release);
			return end.completeOnTimeout(null, Duration.between(Instant.now(), time).toMillis(), TimeUnit.MILLISECONDS);
		}

		@Override
		protected void doUnlock() {
			if (this.timeout.cancel(false)) {
				if (this.lockConfiguration.getLockAtLeastUntil().isAfter(Instant.now())) {
					this.claim.keep();
					releaseAt(this.lockConfiguration.getLockAtLeastUntil());
				}
				else {
					this.claim.release();
				}
			}
		}

		@Override
		protected Optional<SimpleLock> doExtend(LockConfiguration configuration) {
			boolean expired = !Instant.now().isBefore(this.lockConfiguration.getLockAtMostUntil());
			if (this.timeout.cancel(false) && !expired && !this.claim.isLost()) {
				return Optional.of(new ClusterSimpleLock(configuration, this.claim));
			}
			// the thread that ends expired locks may not have done so yet
			this.claim.release();
			return Optional.empty();
		}

	}

}
