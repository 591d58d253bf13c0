package io.clusterboot.ownership;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;

/**
 * Locks that have one holder in the whole cluster at a time. These locks need no store
 * and no time limit: a lock is free again when its holder closes it, or when the holder's
 * member leaves, crashes or can no longer be reached. Waiting callers get a lock in the
 * order in which they asked for it.
 * <p>
 * To run a scheduled method or a bean on one member, use {@code @OnOneMember} instead.
 * <h2>Timeouts</h2>
 * <p>
 * An attempt's timeout is the time that the attempt waits for another holder to release
 * the lock. However short the timeout is, the attempt waits up to 1 s for the leader's
 * answer.
 * <p>
 * If one member has released a lock, an attempt that begins afterwards finds the lock
 * free on any member, even with {@link Duration#ZERO}. That does not hold if the
 * releasing member fails to answer the leader within 0.5 s, as in a pause. Use a timeout
 * of a few seconds where that matters.
 * <p>
 * The log has at most one line in 10 s for each cause of failed attempts, so do not count
 * failures from the log. An attempt that merely finds the lock held is logged only at the
 * level DEBUG.
 * <h2>During the start</h2>
 * <p>
 * While a Spring Boot application starts, attempts wait for the first leader even beyond
 * their timeouts, for up to 15 s in all. In the primary group, the higher of
 * {@code clusterboot.timeout-factor} and {@code clusterboot.former-timeout-factor}
 * multiplies that time. This extra wait ends once a leader has answered any attempt, or
 * the synchronous listeners of the {@code ApplicationReadyEvent} have returned.
 * <p>
 * An attempt that has waited beyond its timeout gets a lock only if the lock was free for
 * the whole wait, so that the caller does not repeat work that another holder has
 * finished. The leader cannot know whether the lock was free if the leader has changed
 * meanwhile, or if more than 10,000 different locks were released. The attempt then fails
 * with the reason {@code NO_LEADER}, although the lock may be free. A long timeout, such
 * as 90 s, avoids this failure.
 * <h2>After a start of all members</h2>
 * <p>
 * If a former leader's lease outlasts an attempt's timeout, the attempt cannot succeed,
 * and fails after 0.1 s with the reason {@code NO_LEADER}. Without seed nodes, members
 * that restart after a crash learn 3 to 6 s after their start how long they have to wait.
 * The wait ends early if the former leader returns, or with {@code clusterctl take-over}.
 * <p>
 * With or without seed nodes, the first leader may grant no lock for 8 s by default, in
 * case a former holder is still working. An attempt whose timeout would end before then
 * fails early too. If only the leader of a running cluster has failed, an attempt waits
 * for its whole timeout, because locks may be available again at any moment.
 * <h2>Names</h2>
 * <p>
 * A name that is blank or has more than 255 characters causes an
 * {@link IllegalArgumentException}. The cluster's {@code LockRegistry} for Spring
 * Integration accepts blank and longer names, and its {@code LockProvider} for ShedLock
 * accepts longer names. In the log and the endpoint, a longer name appears as its first
 * 255 characters, {@code #} and the SHA-256 hash of the name in UTF-16BE. Do not use
 * names that begin with {@code clusterboot.}, which Cluster Boot uses for its own locks.
 * <h2>The registry for Spring Integration</h2>
 * <p>
 * The cluster's {@code LockRegistry} keeps nothing for a released lock, and renews held
 * locks itself. It is therefore neither an {@code ExpirableLockRegistry} nor a
 * {@code RenewableLockRegistry}. Remove your calls of {@code expireUnusedOlderThan} and
 * {@code renewLock}.
 * <p>
 * The registry's locks throw a {@code CannotAcquireLockException} in these cases:
 * <ul>
 * <li>You call {@code lock()} before the cluster has started, as in a method with
 * {@code @PostConstruct}, or the member leaves the cluster while {@code lock()}
 * waits.</li>
 * <li>The cluster cannot grant the lock to {@code tryLock()}, as without a leader. So
 * {@code false} means that the lock has another holder, or that the thread is
 * interrupted.</li>
 * <li>In a transaction, {@code lock()} has waited for
 * {@code clusterboot.locks.deadlock-timeout}, even if the holder is only slow.</li>
 * </ul>
 * <p>
 * If the lock was lost before {@code unlock()}, that method throws a
 * {@code ConcurrentModificationException}, because another thread may have changed what
 * the lock protects. On a non-blocking thread, a lock is not reentrant: a second attempt
 * of that thread throws an {@link IllegalStateException}, because the attempt may come
 * from another task.
 * <h2>Without a cluster</h2>
 * <p>
 * With {@code clusterboot.enabled=false}, this bean excludes only the threads of its own
 * application, and warns of that at its first use. If you declare your own bean of this
 * type, Cluster Boot does not create these local locks. If your code has a fallback of
 * its own for a missing bean, add
 * {@code io.clusterboot.spring.autoconfigure.ownership.ClusterLocalAutoConfiguration} to
 * {@code spring.autoconfigure.exclude}.
 */
public interface ClusterLocks {

	/**
	 * Acquires a lock for the current thread, and waits for it if necessary. A thread
	 * that holds a lock can acquire it again.
	 * @param name the name, up to 255 characters
	 * @param timeout how long to wait; {@link Duration#ZERO} to try only once
	 * @return the lock, to be closed by the same thread; null if the lock has another
	 * holder
	 * @throws LockNotAcquiredException if the cluster cannot grant the lock although the
	 * lock may be free, or if a transaction that waits without a limit may be deadlocked
	 * @throws IllegalStateException on a non-blocking thread of Reactor or of coroutines,
	 * where you need {@link #withLock}
	 * @throws InterruptedException if the thread was interrupted
	 */
	@Nullable ClusterLock tryAcquire(String name, Duration timeout) throws InterruptedException;

	/**
	 * Acquires a lock like {@link #tryAcquire}, but also throws an exception if the lock
	 * has another holder.
	 * @param name the name, up to 255 characters
	 * @param timeout how long to wait; {@link Duration#ZERO} to try only once
	 * @return the lock, to be closed by the same thread
	 * @throws LockNotAcquiredException if the lock was not acquired
	 * @throws IllegalStateException on a non-blocking thread of Reactor or of coroutines,
	 * where you need {@link #withLock}
	 * @throws InterruptedException if the thread was interrupted
	 */
	default ClusterLock acquire(String name, Duration timeout) throws InterruptedException {
		throw new UnsupportedOperationException(getClass().getName() + " does not implement acquire");
	}

	/**
	 * Acquires a lock that belongs to its handle, without blocking. The lock is not
	 * reentrant: each call waits for all other holders, on whichever thread they run.
	 * <p>
	 * If you cancel the future or complete it yourself, the attempt ends and holds
	 * nothing. Once the future has completed with a lock, the future can no longer be
	 * cancelled, and you must close the lock. Prefer {@link #withLock}, which closes the
	 * lock in all cases. On a cancellation, Reactor and coroutines can drop the handle
	 * without closing it, and the lock then stays held until the handle is
	 * garbage-collected.
	 * <p>
	 * If you call this method or close the lock in a transaction that is not read-only,
	 * the closed lock stays held until that transaction ends. Meanwhile, a further call
	 * in the transaction gets the lock without waiting. In a coroutine, this method sees
	 * a reactive transaction only if the coroutine's context has Spring's
	 * {@code PropagationContextElement}, which a {@code @Transactional} function gets
	 * automatically.
	 * @param name the name, up to 255 characters
	 * @param timeout how long to wait; {@link Duration#ZERO} to try only once
	 * @return a future that completes with the lock, on a thread that may block, or fails
	 * with a {@link LockNotAcquiredException}
	 */
	default CompletableFuture<AsyncClusterLock> acquireAsync(String name, Duration timeout) {
		throw new UnsupportedOperationException(getClass().getName() + " does not implement acquireAsync");
	}

	/**
	 * Runs asynchronous work under a lock from {@link #acquireAsync}, and closes the lock
	 * when the work has ended. Cancelling the returned future ends an attempt that still
	 * waits. Work that has begun continues, and keeps the lock until it ends.
	 * @param <T> the type of the result
	 * @param name the name, up to 255 characters
	 * @param timeout how long to wait for the lock; {@link Duration#ZERO} to try only
	 * once
	 * @param work starts the work, and returns a stage that completes when the work has
	 * ended
	 * @return a future that completes with the work's result or exception after the lock
	 * was closed. If the lock is not acquired, the future fails with a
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
