package io.clusterboot.internal.spring.shedlock;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.clusterboot.internal.logging.Notices;
import io.clusterboot.internal.ownership.DefaultClusterLocks;
import io.clusterboot.internal.ownership.HeldLock;
import io.clusterboot.internal.ownership.LockName;
import io.clusterboot.internal.spring.feature.LockAdapter;
import io.clusterboot.internal.suspension.Suspensions;
import net.javacrumbs.shedlock.core.AbstractSimpleLock;
import net.javacrumbs.shedlock.core.ClockProvider;
import net.javacrumbs.shedlock.core.ExtensibleLockProvider;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.SimpleLock;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.ListableBeanFactory;

/**
 * {@link ExtensibleLockProvider} that uses the locks of the cluster instead of a table. A
 * lock ends with its member, so its minimum time is also a suspension, which the other
 * members know before the work starts.
 */
public final class ClusterLockProvider implements ExtensibleLockProvider, LockAdapter {

	private static final String PREFIX = "shedlock:";

	private static final Duration ENDLESS = Duration.ofDays(365_000);

	private final DefaultClusterLocks locks;

	private final Suspensions suspensions;

	private final Notices notices;

	private final Backlog backlog = new Backlog(System::nanoTime);

	private final BooleanSupplier standby;

	public ClusterLockProvider(DefaultClusterLocks locks, Suspensions suspensions, Notices notices,
			BooleanSupplier standby) {
		this.standby = standby;
		this.locks = locks;
		this.suspensions = suspensions;
		this.notices = notices;
	}

	/** {@code @EnableSchedulerLock} registers these beans. */
	@Override
	public boolean hasJobs(ListableBeanFactory beans) {
		return Stream.of(beans.getBeanDefinitionNames())
			.anyMatch((name) -> name.startsWith("net.javacrumbs.shedlock.spring."));
	}

	@Override
	public Optional<SimpleLock> lock(LockConfiguration configuration) {
		String job = configuration.getName();
		String key = keyOf(configuration);
		if (this.standby.getAsBoolean() || this.suspensions.isSuspended(key)) {
			return Optional.empty();
		}
		try {
			boolean starting = this.locks.start().awaitsFirstLeader();
			long begun = System.nanoTime();
			HeldLock claim = this.locks.tryClaim(LockName.ofKey(PREFIX + job), Duration.ZERO,
					this.backlog.overdue(job));
			if (starting) {
				this.backlog.onWaited(job, Duration.ofNanos(System.nanoTime() - begun));
			}
			if (claim == null) {
				return Optional.empty();
			}
			SimpleLock lock = null;
			try {
				lock = begin(starting ? fromNow(configuration) : configuration, key, claim);
				return Optional.ofNullable(lock);
			}
			finally {
				if (lock == null) {
					claim.close();
				}
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			return Optional.empty();
		}
	}

	private static String keyOf(LockConfiguration configuration) {
		return Suspensions.keyOf(PREFIX + configuration.getName());
	}

	/** Returns null if the work must not start, although this member has the lock. */
	private @Nullable SimpleLock begin(LockConfiguration configuration, String key, HeldLock claim)
			throws InterruptedException {
		long begun = System.nanoTime();
		boolean shared = this.suspensions.isShared(minimumLeft(configuration));
		if (shared) {
			await(this.suspensions.recall(key));
		}
		if (this.suspensions.isSuspended(key) || (shared && !canShare(configuration.getName(), key))) {
			return null;
		}
		Duration minimum = minimumLeft(configuration);
		if (!minimum.isZero()) {
			this.suspensions.suspend(key, minimum);
		}
		if (shared && !share(key, claim)) {
			warnSkipped(configuration.getName(), "this member has lost contact with the leader. Check the network");
			return null;
		}
		return new ClusterSimpleLock(configuration, claim,
				shared ? Duration.ofNanos(System.nanoTime() - begun) : Duration.ZERO);
	}

	private boolean canShare(String job, String key) {
		if (!this.suspensions.isComplete()) {
			warnSkipped(job, "its lockAtLeastFor may not have passed, and no member has reached the witness since "
					+ "all members have started. Restore the witness");
			return false;
		}
		if (!this.suspensions.hasRoomFor(key)) {
			warnSkipped(job, "too many locks are within their lockAtLeastFor. Shorten it, or use fewer names");
			return false;
		}
		return true;
	}

	/** Returns whether the work may start, and otherwise lifts its suspension. */
	private boolean share(String key, HeldLock claim) throws InterruptedException {
		boolean held = false;
		try {
			await(this.suspensions.shared());
			held = claim.isHeld();
			return held;
		}
		finally {
			if (!held) {
				this.suspensions.suspend(key, Duration.ZERO);
			}
		}
	}

	private void warnSkipped(String job, String reason) {
		this.notices.warn("ownership.shedlock-skipped", "ShedLock skips a run of '" + job + "', because " + reason);
	}

	private static void await(CompletableFuture<Boolean> wait) throws InterruptedException {
		try {
			wait.get();
		}
		catch (ExecutionException ex) {
			throw new IllegalStateException("A wait for suspensions never fails", ex);
		}
	}

	private static Duration minimumLeft(LockConfiguration configuration) {
		Instant end = end(configuration.getLockAtLeastFor(), configuration::getLockAtLeastUntil);
		Instant now = ClockProvider.now();
		return end.isAfter(now) ? Duration.between(now, end) : Duration.ZERO;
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

		private final HeldLock claim;

		private final Instant atMostUntil;

		private final Instant atLeastUntil;

		/** Completes at the end of the maximum time; cancelled before that. */
		private final CompletableFuture<Void> timeout;

		private boolean closed;

		/**
		 * Creates a lock.
		 * @param waited the wait for other members, which must not use up the maximum
		 * time
		 */
		private ClusterSimpleLock(LockConfiguration configuration, HeldLock claim, Duration waited) {
			super(configuration);
			this.claim = claim;
			this.atMostUntil = end(configuration.getLockAtMostFor(),
					() -> configuration.getLockAtMostUntil().plus(waited));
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
				Suspensions suspensions = ClusterLockProvider.this.suspensions;
				String key = keyOf(configuration);
				Duration minimum = minimumLeft(configuration);
				if (!minimum.isZero() || suspensions.isSuspended(key)) {
					suspensions.suspend(key, minimum);
				}
				return Optional.of(new ClusterSimpleLock(configuration, this.claim, Duration.ZERO));
			}
			// the thread that ends expired locks may not have done so yet
			close();
			return Optional.empty();
		}

	}

}
