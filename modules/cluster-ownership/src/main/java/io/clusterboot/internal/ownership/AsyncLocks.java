package io.clusterboot.internal.ownership;

import java.lang.ref.Cleaner;
import java.lang.ref.Reference;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;

import io.clusterboot.internal.feature.Timer;
import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.ownership.AsyncClusterLock;
import io.clusterboot.ownership.LockNotAcquiredException;
import org.jspecify.annotations.Nullable;

/** The locks of a node that belong to handles. An attempt that waits uses no thread. */
final class AsyncLocks {

	private final LockAttempts attempts;

	private final Timer timer;

	/** Completes the attempts. */
	private final Executor callbacks = new CallbackThreads(false);

	/** Reports lost locks. That news must not wait behind a burst of attempts. */
	private final Executor losses = new CallbackThreads(true);

	private final AtomicInteger held = new AtomicInteger();

	AsyncLocks(LockAttempts attempts, Timer timer) {
		this.timer = timer;
		this.attempts = attempts;
	}

	int held() {
		return this.held.get();
	}

	CompletableFuture<AsyncClusterLock> acquire(LockName name, Duration timeout) {
		try {
			return new Acquisition(name, timeout).start();
		}
		catch (LockNotAcquiredException ex) {
			return CompletableFuture.failedFuture(ex);
		}
	}

	/**
	 * One attempt, and the lock that it gets. The session refers to it, so it must not
	 * refer to its handle, or else the garbage collector never finds a dropped one.
	 */
	private final class Acquisition {

		private final LockClaim claim;

		/** The result, from the start until the end of the attempt. */
		private final AtomicReference<@Nullable CompletableFuture<AsyncClusterLock>> pending = new AtomicReference<>();

		private final CompletableFuture<Void> lost = new CompletableFuture<>();

		private final AtomicBoolean closed = new AtomicBoolean();

		private Acquisition(LockName name, Duration timeout) {
			this.claim = AsyncLocks.this.attempts.prepare(name, timeout, Duration.ZERO, null, this::onChange);
		}

		private CompletableFuture<AsyncClusterLock> start() {
			CompletableFuture<AsyncClusterLock> result = new CompletableFuture<>();
			this.claim.start();
			this.pending.set(result);
			Future<?> unused = result.whenComplete((lock, failure) -> {
				if (this.pending.compareAndSet(result, null)) {
					// the caller has cancelled or completed the future
					AsyncLocks.this.attempts.abandon(this.claim);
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
				long left = this.claim.nanosLeft();
				if (left > 0) {
					checkAfter(left, result);
				}
				else if (this.pending.compareAndSet(result, null)) {
					AsyncLocks.this.callbacks.execute(() -> complete(result));
				}
			}
			if (this.claim.mustEnd() && this.claim.token() != 0 && !this.closed.get()) {
				reportLoss();
			}
		}

		private void checkAfter(long nanos, CompletableFuture<AsyncClusterLock> result) {
			Future<?> check = AsyncLocks.this.timer.schedule(this::onChange, nanos, TimeUnit.NANOSECONDS);
			Future<?> unused = result.whenComplete((lock, failure) -> check.cancel(false));
		}

		private void complete(CompletableFuture<AsyncClusterLock> result) {
			LockRefusal refusal = AsyncLocks.this.attempts.end(this.claim);
			if (refusal != null) {
				result.completeExceptionally(
						refusal.toException(this.claim.name(), this.claim.waitedNanos(), this.claim.detail()));
				return;
			}
			AsyncLocks.this.held.incrementAndGet();
			Handle handle = new Handle(this);
			if (!result.complete(handle)) {
				handle.close();
			}
		}

		private void reportLoss() {
			AsyncLocks.this.losses.execute(() -> this.lost.complete(null));
		}

		private void close() {
			if (this.closed.compareAndSet(false, true)) {
				AsyncLocks.this.held.decrementAndGet();
				this.claim.release();
			}
		}

		/**
		 * Reactor and coroutines drop a value that arrives together with a cancellation.
		 */
		private void onUnreachable() {
			if (!this.closed.get()) {
				Loggers.OWNERSHIP.warn("Lock '{}' is released, because its handle was dropped without being closed. "
						+ "Use ClusterLocks.withLock, which closes it in all cases", this.claim.name());
				reportLoss();
				close();
			}
		}

	}

	private static final class Handle implements AsyncClusterLock {

		/** Its thread starts with the first handle. */
		private static final Cleaner CLEANER = Cleaner.create();

		private final Acquisition acquisition;

		private final Cleaner.Cleanable cleanable;

		private Handle(Acquisition acquisition) {
			this.acquisition = acquisition;
			this.cleanable = CLEANER.register(this, acquisition::onUnreachable);
		}

		@Override
		public String name() {
			return this.acquisition.claim.name().text();
		}

		@Override
		public long token() {
			return this.acquisition.claim.token();
		}

		@Override
		public boolean isHeld() {
			return !this.acquisition.closed.get() && this.acquisition.claim.isHeld();
		}

		@Override
		public void setMaxHoldTime(Duration time) {
			this.acquisition.claim.hold().limit(time, time);
		}

		@Override
		public CompletableFuture<Void> whenLost() {
			return this.acquisition.lost.copy();
		}

		@Override
		public void close() {
			try {
				this.acquisition.close();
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
