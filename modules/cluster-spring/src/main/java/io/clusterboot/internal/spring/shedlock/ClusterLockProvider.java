package io.clusterboot.internal.spring.shedlock;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

import io.clusterboot.internal.ownership.DefaultClusterLocks;
import io.clusterboot.internal.ownership.LockClaim;
import io.clusterboot.internal.ownership.LockName;
import net.javacrumbs.shedlock.core.AbstractSimpleLock;
import net.javacrumbs.shedlock.core.ClockProvider;
import net.javacrumbs.shedlock.core.ExtensibleLockProvider;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.SimpleLock;

/**
 * {@link ExtensibleLockProvider} that uses the locks of the cluster instead of a table.
 */
public final class ClusterLockProvider implements ExtensibleLockProvider {

	private static final String PREFIX = "shedlock:";

	private static final Duration ENDLESS = Duration.ofDays(365_000);

	private final DefaultClusterLocks locks;

	private final Backlog backlog = new Backlog(System::nanoTime);

	private final BooleanSupplier standby;

	public ClusterLockProvider(DefaultClusterLocks locks, BooleanSupplier standby) {
		this.standby = standby;
		this.locks = locks;
	}

	@Override
	public Optional<SimpleLock> lock(LockConfiguration configuration) {
		if (this.standby.getAsBoolean()) {
			return Optional.empty();
		}
		try {
			String job = configuration.getName();
			boolean starting = this.locks.start().awaitsFirstLeader();
			long begun = System.nanoTime();
			LockClaim claim = this.locks.tryClaim(LockName.ofKey(PREFIX + job), Duration.ZERO,
					this.backlog.overdue(job));
			if (starting) {
				this.backlog.onWaited(job, Duration.ofNanos(System.nanoTime() - begun));
			}
			if (claim == null) {
				return Optional.empty();
			}
			return Optional.of(new ClusterSimpleLock(starting ? fromNow(configuration) : configuration, claim));
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			return Optional.empty();
		}
	}

	/** The wait for the first leader must not use up the times of the lock. */
	private static LockConfiguration fromNow(LockConfiguration configuration) {
		return new LockConfiguration(ClockProvider.now(), configuration.getName(), configuration.getLockAtMostFor(),
				configuration.getLockAtLeastFor());
	}

	/**
	 * Returns the end of a time, which may be beyond the range of an instant. A time of
	 * zero is over, even if its caller's clock is ahead of ShedLock's, which has whole
	 * milliseconds.
	 */
	private static Instant end(Duration time, Supplier<Instant> end) {
		if (time.compareTo(ENDLESS) > 0) {
			return Instant.MAX;
		}
		return (time.compareTo(Duration.ZERO) > 0) ? end.get() : Instant.MIN;
	}

	/** A lock that is released between its minimum and its maximum time. */
	private final class ClusterSimpleLock extends AbstractSimpleLock {

		private final LockClaim claim;

		private final Instant atMostUntil;

		private final Instant atLeastUntil;

		/** Completes at the end of the maximum time; cancelled before that. */
		private final CompletableFuture<Void> timeout;

		private boolean closed;

		private ClusterSimpleLock(LockConfiguration configuration, LockClaim claim) {
			super(configuration);
			this.claim = claim;
			this.atMostUntil = end(configuration.getLockAtMostFor(), configuration::getLockAtMostUntil);
			this.atLeastUntil = end(configuration.getLockAtLeastFor(), configuration::getLockAtLeastUntil);
			// A caller may leave the lock to expire, so its thread may have other work by
			// now.
			claim.hold().limit(configuration.getLockAtMostFor().dividedBy(2), ENDLESS);
			this.timeout = releaseAt(this.atMostUntil);
		}

		@SuppressWarnings("FutureReturnValueIgnored") // closing has no outcome
		private CompletableFuture<Void> releaseAt(Instant time) {
			CompletableFuture<Void> end = new CompletableFuture<>();
			end.thenRunAsync(this::close);
			return end.completeOnTimeout(null,
					TimeUnit.MILLISECONDS.convert(Duration.between(ClockProvider.now(), time)), TimeUnit.MILLISECONDS);
		}

		/** Acts once, because a later run in the transaction may reopen the claim. */
		private synchronized void close() {
			if (!this.closed) {
				this.closed = true;
				this.claim.close();
			}
		}

		@Override
		@SuppressWarnings("FutureReturnValueIgnored") // nothing cancels a minimum time
		protected void doUnlock() {
			if (this.timeout.cancel(false)) {
				ClusterLockProvider.this.locks.keepInTransaction(this.claim);
				if (this.atLeastUntil.isAfter(ClockProvider.now())) {
					this.claim.keep();
					releaseAt(this.atLeastUntil);
				}
				else {
					close();
				}
			}
		}

		@Override
		protected Optional<SimpleLock> doExtend(LockConfiguration configuration) {
			boolean expired = !ClockProvider.now().isBefore(this.atMostUntil);
			if (this.timeout.cancel(false) && !expired && !this.claim.isLost()) {
				return Optional.of(new ClusterSimpleLock(configuration, this.claim));
			}
			// the thread that ends expired locks may not have done so yet
			close();
			return Optional.empty();
		}

	}

}
