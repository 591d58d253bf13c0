package io.clusterboot.ownership;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;

/**
 * Locks that have one holder in the whole cluster at a time. They need no store and no
 * time limit: a lock is free again when its holder closes it, or when its member leaves,
 * crashes or can no longer be reached. Holders get a lock in the order in which they
 * asked for it.
 * <p>
 * The timeout of an attempt is the time that it waits for another holder. However short
 * it is, the attempt waits up to 1 s for the answer of the leader. While a Spring Boot
 * application starts, it waits up to 15 s for the first leader. In the primary group, the
 * higher of {@code clusterboot.timeout-factor} and
 * {@code clusterboot.former-timeout-factor} multiplies that time. An attempt that cannot
 * succeed in its time, because the lease of a former leader lasts longer, ends after 0.1
 * s.
 */
public interface ClusterLocks {

	/**
	 * Acquires a lock for the current thread, and waits for it if necessary. A thread
	 * that holds a lock can acquire it again.
	 * @param name the name, up to 255 characters
	 * @param timeout how long to wait; {@link Duration#ZERO} to try only once
	 * @return the lock, to be closed by the same thread; null if it was not acquired, for
	 * a reason that {@link #acquire} reports
	 * @throws LockNotAcquiredException only if the current thread has yet to start the
	 * cluster, or if a transaction that waits without a limit may be deadlocked
	 * @throws InterruptedException if the thread was interrupted
	 */
	@Nullable ClusterLock tryAcquire(String name, Duration timeout) throws InterruptedException;

	/**
	 * Acquires a lock like {@link #tryAcquire}, and reports why if it cannot.
	 * @param name the name, up to 255 characters
	 * @param timeout how long to wait; {@link Duration#ZERO} to try only once
	 * @return the lock, to be closed by the same thread
	 * @throws LockNotAcquiredException if the lock was not acquired
	 * @throws InterruptedException if the thread was interrupted
	 */
	default ClusterLock acquire(String name, Duration timeout) throws InterruptedException {
		throw new UnsupportedOperationException(getClass().getName() + " does not implement acquire");
	}

	/**
	 * Acquires a lock that belongs to its handle, without blocking. It is not reentrant:
	 * each call waits for all other holders, on whichever thread they run.
	 * <p>
	 * If you cancel the future or complete it yourself, the attempt ends and holds
	 * nothing. Once the future has a lock, it can no longer be cancelled, and you must
	 * close the lock. {@link #withLock} does that in all cases.
	 * @param name the name, up to 255 characters
	 * @param timeout how long to wait; {@link Duration#ZERO} to try only once
	 * @return completes on a thread that may block, with the lock or with a
	 * {@link LockNotAcquiredException}
	 */
	default CompletableFuture<AsyncClusterLock> acquireAsync(String name, Duration timeout) {
		throw new UnsupportedOperationException(getClass().getName() + " does not implement acquireAsync");
	}

	/**
	 * Runs asynchronous work under a lock from {@link #acquireAsync}, and closes the lock
	 * when the work has ended. Cancelling the result ends an attempt that still waits.
	 * Work that has begun continues, and keeps the lock until it ends.
	 * @param <T> the type of the result
	 * @param name the name, up to 255 characters
	 * @param timeout how long to wait for the lock; {@link Duration#ZERO} to try only
	 * once
	 * @param work starts the work, and returns its end
	 * @return completes after the lock was closed, as the work did, or with a
	 * {@link LockNotAcquiredException}
	 */
	default <T extends @Nullable Object> CompletableFuture<T> withLock(String name, Duration timeout,
			Function<? super AsyncClusterLock, ? extends CompletionStage<T>> work) {
		CompletableFuture<AsyncClusterLock> attempt = acquireAsync(name, timeout);
		CompletableFuture<T> ended = attempt.thenCompose((lock) -> CompletableFuture.completedFuture(lock)
			.thenCompose(work)
			.whenComplete((value, failure) -> lock.close()));
		// a cancelled stage skips its function, which would leave the lock open
		CompletableFuture<T> result = ended.copy();
		Future<?> unused = result.whenComplete((value, failure) -> attempt.cancel(false));
		return result;
	}

}
