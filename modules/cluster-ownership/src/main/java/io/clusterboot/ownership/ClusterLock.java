package io.clusterboot.ownership;

import java.time.Duration;

/**
 * A lock that a thread has acquired. If the leader has not answered for 6 s, the lock is
 * lost, and the thread is interrupted. {@code clusterboot.timeout-factor} multiplies this
 * time, and also the times of 3.5 s and 2.5 s below. An {@link AsyncClusterLock} belongs
 * to its handle instead.
 * <p>
 * A Spring transaction rolls back with a
 * {@link java.util.ConcurrentModificationException} if a lock that was closed in the
 * transaction is lost before the commit begins. If the leader is not answering, the
 * commit first waits up to 3.5 s to learn whether the lock is still held.
 * <p>
 * The same applies to a lock from {@code acquire}, {@code tryAcquire} or the
 * {@code LockRegistry} that is still open at the commit. An example is a lock that you
 * take around a transaction, provided that the transaction manager is a bean. However, a
 * transaction does commit if it begins after the loss has interrupted the thread, or
 * after {@link #isHeld} has returned false. You can use such a transaction to record the
 * failure.
 * <p>
 * The watchdog reports a lock as slow if it is held for longer than
 * {@code clusterboot.watchdog.warn-after}. That time starts again with each call of
 * {@link #isHeld}. A lock that a job's thread holds is not reported before the job's run
 * is itself reported as slow. A ShedLock lock is reported only after half of its
 * {@code lockAtMostFor}, if that is the longer time.
 */
public interface ClusterLock extends AutoCloseable {

	/** Returns the name of the lock. */
	String name();

	/**
	 * Returns the fencing token, which is higher each time the lock is acquired. Store
	 * the token with your data before you read that data, and reject each write with a
	 * lower token. The data is then safe from a former holder that was paused and does
	 * not know yet that it has lost the lock.
	 */
	long token();

	/**
	 * Returns whether the lock is certainly held at this moment. The result is false
	 * while the leader has not answered for 2.5 s, and after the lock has exceeded its
	 * {@linkplain #setMaxHoldTime maximum hold time}.
	 */
	boolean isHeld();

	/**
	 * Sets how long the lock may be held from now on, in place of
	 * {@code clusterboot.watchdog.max-hold-time}. During that time, the watchdog does not
	 * report the lock as slow. When the time has passed, the holder is notified as if the
	 * lock were lost, but the lock is not released until the holder closes it.
	 * <p>
	 * For a lock from Spring Integration's {@code LockRegistry}, the property's time
	 * starts again each time the holder calls {@code tryLock}, so a
	 * {@code LockRegistryLeaderInitiator} is not interrupted.
	 * @param time a positive time; {@code ChronoUnit.FOREVER.getDuration()} for no limit
	 */
	default void setMaxHoldTime(Duration time) {
		throw new UnsupportedOperationException(getClass().getName() + " does not implement setMaxHoldTime");
	}

	/**
	 * Releases the lock. Does nothing if the lock was already released. Close a lost lock
	 * too, because the leader may wait for its release. While the thread that acquired
	 * the lock is alive, a call on another thread throws an
	 * {@link IllegalMonitorStateException}, and the lock stays held. Once that thread has
	 * ended, any thread can close the lock.
	 * <p>
	 * If a thread closes its lock in a Spring transaction that is not read-only, the lock
	 * stays held until that transaction ends. With {@code REQUIRES_NEW}, the lock is
	 * released when the inner transaction ends, unless you have closed the same lock in
	 * the outer transaction too. Meanwhile, the same thread can acquire the lock again
	 * without waiting, and gets the same token. A shutdown of the member waits for the
	 * transaction.
	 * <p>
	 * Time limits such as {@link #setMaxHoldTime} and ShedLock's {@code lockAtMostFor} do
	 * not apply after you have closed the lock, so give a transaction that might hang a
	 * timeout of its own. In a {@code @Transactional} test, the lock stays held until the
	 * test's transaction ends, so no other thread of the test can get the lock before
	 * then.
	 */
	@Override
	void close();

	/**
	 * Closes the lock without keeping it until the current transaction ends. Do this only
	 * if the lock does not guard what the transaction writes.
	 */
	default void closeNow() {
		close();
	}

}
