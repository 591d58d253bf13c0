package io.clusterboot.internal.ownership;

import java.lang.ref.Cleaner;
import java.lang.ref.Reference;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

import io.clusterboot.internal.feature.Timer;
import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.ownership.LockOutcome.Refused;
import io.clusterboot.ownership.AsyncClusterLock;
import io.clusterboot.ownership.LockNotAcquiredException;
import org.jspecify.annotations.Nullable;

/** The locks of a node that belong to handles. An attempt that waits uses no thread. */
final class AsyncLocks {

	private final LockAttempts attempts;

	private final Timer timer;

	/** Completes the attempts. */
	private final CallbackThreads callbacks = new CallbackThreads(false);

	/** Reports lost locks. That news must not wait behind a burst of attempts. */
	private final CallbackThreads losses = new CallbackThreads(true);

	private final AtomicInteger held = new AtomicInteger();

	private volatile Supplier<@Nullable KeptLocks> transactions = () -> null;

	AsyncLocks(LockAttempts attempts, Timer timer) {
		this.timer = timer;
		this.attempts = attempts;
	}

	void useTransactions(Supplier<@Nullable KeptLocks> transactions) {
		this.transactions = transactions;
	}

	void endIdleThreads() {
		this.callbacks.endIdleThreads();
		this.losses.endIdleThreads();
	}

	int held() {
		return this.held.get();
	}

	CompletableFuture<AsyncClusterLock> acquire(LockName name, Duration timeout) {
		KeptLocks transaction = this.transactions.get();
		Acquisition kept = (transaction != null) ? transaction.acquisition(name) : null;
		Use last = (kept != null) ? kept.use : null;
		if (last != null && last.lock.reopen()) {
			last.lock.onAcquired();
			CompletableFuture<AsyncClusterLock> result = new CompletableFuture<>();
			this.callbacks.execute(() -> last.acquisition.open(last.lock, result, transaction));
			return result;
		}
		try {
			return new Acquisition(name, timeout, transaction).start();
		}
		catch (LockNotAcquiredException ex) {
			return CompletableFuture.failedFuture(ex);
		}
	}

	/**
	 * One attempt, and the lock that it gets. The session refers to it, so it must not
	 * refer to its handle, or else the garbage collector never finds a dropped one.
	 */
	final class Acquisition {

		private final LockAttempt attempt;

		/** The result, from the start until the end of the attempt. */
		private final AtomicReference<@Nullable CompletableFuture<AsyncClusterLock>> pending = new AtomicReference<>();

		private final @Nullable KeptLocks requestedIn;

		/** The present or last use; null until the lock is acquired. */
		private volatile @Nullable Use use;

		private Acquisition(LockName name, Duration timeout, @Nullable KeptLocks requestedIn) {
			this.requestedIn = requestedIn;
			this.attempt = AsyncLocks.this.attempts.prepare(name, timeout, Duration.ZERO, null, this::onChange);
		}

		private CompletableFuture<AsyncClusterLock> start() {
			CompletableFuture<AsyncClusterLock> result = new CompletableFuture<>();
			this.attempt.start();
			this.pending.set(result);
			Future<?> unused = result.whenComplete((lock, failure) -> {
				if (this.pending.compareAndSet(result, null)) {
					// the caller has cancelled or completed the future
					AsyncLocks.this.attempts.abandon(this.attempt);
				}
			});
			onChange();
			return result;
		}

		/**
		 * Runs on any thread, also on an event loop, so it completes no future itself.
		 */
		private void onChange() {
			CompletableFuture<AsyncClusterLock> result = this.pending.get();
			if (result != null) {
				long left = this.attempt.nanosLeft();
				if (left > 0) {
					checkAfter(left, result);
				}
				else if (this.pending.compareAndSet(result, null)) {
					AsyncLocks.this.callbacks.execute(() -> complete(result));
				}
			}
			Use use = this.use;
			if (use != null && use.lock.mustEnd()) {
				use.reportLoss();
			}
		}

		private void checkAfter(long nanos, CompletableFuture<AsyncClusterLock> result) {
			Future<?> check = AsyncLocks.this.timer.schedule(this::onChange, nanos, TimeUnit.NANOSECONDS);
			Future<?> unused = result.whenComplete((lock, failure) -> check.cancel(false));
		}

		private void complete(CompletableFuture<AsyncClusterLock> result) {
			LockOutcome outcome = AsyncLocks.this.attempts.end(this.attempt);
			if (outcome instanceof Refused refused) {
				result.completeExceptionally(refused.toException());
				return;
			}
			open((HeldLock) outcome, result, this.requestedIn);
		}

		private void open(HeldLock lock, CompletableFuture<AsyncClusterLock> result, @Nullable KeptLocks transaction) {
			AsyncLocks.this.held.incrementAndGet();
			Use use = new Use(this, lock, transaction);
			this.use = use;
			if (lock.mustEnd()) {
				use.reportLoss();
			}
			Handle handle = new Handle(use);
			if (!result.complete(handle)) {
				handle.closeNow();
			}
		}

	}

	/** The time from the creation of a handle until it is closed. */
	private final class Use {

		private final Acquisition acquisition;

		private final HeldLock lock;

		private final @Nullable KeptLocks requestedIn;

		private final CompletableFuture<Void> lost = new CompletableFuture<>();

		private final AtomicBoolean closed = new AtomicBoolean();

		private Use(Acquisition acquisition, HeldLock lock, @Nullable KeptLocks requestedIn) {
			this.acquisition = acquisition;
			this.lock = lock;
			this.requestedIn = requestedIn;
		}

		private void reportLoss() {
			if (!this.closed.get()) {
				AsyncLocks.this.losses.execute(() -> this.lost.complete(null));
			}
		}

		/** The work may have written in the transaction that has asked for the lock. */
		private @Nullable KeptLocks transaction() {
			return (this.requestedIn != null && !this.requestedIn.hasEnded()) ? this.requestedIn
					: AsyncLocks.this.transactions.get();
		}

		private void close(@Nullable KeptLocks transaction) {
			if (!this.closed.compareAndSet(false, true)) {
				return;
			}
			AtomicInteger held = AsyncLocks.this.held;
			if (transaction == null || !transaction.keep(this.lock, held::decrementAndGet)) {
				held.decrementAndGet();
			}
			if (transaction != null) {
				transaction.remember(this.lock.name(), this.acquisition);
				// the longest time does not apply to the rest of a transaction
				this.lock.onAcquired();
				this.lock.hold().limit(Duration.ZERO, ChronoUnit.FOREVER.getDuration());
			}
			this.lock.close();
		}

		/**
		 * Reactor and coroutines drop a value that arrives together with a cancellation.
		 */
		private void onUnreachable() {
			if (!this.closed.get()) {
				Loggers.OWNERSHIP.warn("Lock '{}' is released, because its handle was dropped without being closed. "
						+ "Use ClusterLocks.withLock, which closes it in all cases", this.lock.name());
				reportLoss();
				close(null);
			}
		}

	}

	private static final class Handle implements AsyncClusterLock {

		/** Its thread starts with the first handle. */
		private static final Cleaner CLEANER = Cleaner.create();

		private final Use use;

		private final Cleaner.Cleanable cleanable;

		private Handle(Use use) {
			this.use = use;
			this.cleanable = CLEANER.register(this, use::onUnreachable);
		}

		@Override
		public String name() {
			return this.use.lock.name().text();
		}

		@Override
		public long token() {
			return this.use.lock.token();
		}

		@Override
		public boolean isHeld() {
			return !this.use.closed.get() && this.use.lock.isHeld();
		}

		@Override
		public void setMaxHoldTime(Duration time) {
			this.use.lock.hold().limit(time, time);
		}

		@Override
		public CompletableFuture<Void> whenLost() {
			return this.use.lost.copy();
		}

		@Override
		public void close() {
			close(this.use.transaction());
		}

		@Override
		public void closeNow() {
			close(null);
		}

		private void close(@Nullable KeptLocks transaction) {
			try {
				this.use.close(transaction);
				this.cleanable.clean();
			}
			finally {
				// compiled code may otherwise drop the handle before this method is
				// reached
				Reference.reachabilityFence(this);
			}
		}

	}

}
