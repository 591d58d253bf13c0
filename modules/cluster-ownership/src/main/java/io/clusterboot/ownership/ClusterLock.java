package io.clusterboot.ownership;

import java.time.Duration;

/**
 * A lock that a thread has acquired. If the leader of the cluster has not answered for 6
 * s, the lock is lost, and the thread is interrupted. An {@link AsyncClusterLock} belongs
 * to its handle instead.
 * <p>
 * A transaction of Spring rolls back with a
 * {@link java.util.ConcurrentModificationException} if a lock that was closed in it is
 * lost before the commit begins. If the leader is not answering, the commit first waits
 * up to 3.5 s to learn whether the lock is still held.
 * <p>
 * The same applies to a lock of {@code acquire}, {@code tryAcquire} or the
 * {@code LockRegistry} that is still open at the commit, as when you take it around a
 * transaction whose manager is a bean. But a transaction that begins after the loss has
 * interrupted the thread, or after {@link #isHeld} has returned false, commits, so that
 * you can record the failure.
 * <p>
 * The watchdog reports a lock as slow if it is held for longer than
 * {@code clusterboot.watchdog.warn-after}. That time starts again with each call of
 * {@link #isHeld}. A lock that the thread of a job holds is not slow before the run
 * itself. A lock of ShedLock is slow after half of its {@code lockAtMostFor}, if that is
 * later.
 */
public interface ClusterLock extends AutoCloseable {

	/** Returns the name of the lock. */
	String name();

	/**
	 * Returns the fencing token, which is higher each time the lock is acquired. Store it
	 * with your data before you read that data, and reject each write with a lower token.
	 * The data is then safe from a former holder that was paused and does not know yet
	 * that it has lost the lock.
	 */
	long token();

	/**
	 * Returns whether the lock is certainly held at this moment. It returns false while
	 * the leader of the cluster has not answered for 2.5 s, and after its
	 * {@linkplain #setMaxHoldTime longest time}.
	 */
	boolean isHeld();

	/**
	 * Sets how long the lock may be held from now on, in place of
	 * {@code clusterboot.watchdog.max-hold-time}. Until then it is not reported as slow.
	 * Afterwards its holder is notified as of a loss, but the lock stays until it is
	 * closed.
	 * <p>
	 * For a lock from Spring Integration's {@code LockRegistry}, the time of the property
	 * starts again with each {@code tryLock} of the holder, so a
	 * {@code LockRegistryLeaderInitiator} is not interrupted.
	 * @param time a positive time; {@code ChronoUnit.FOREVER.getDuration()} for no limit
	 */
	default void setMaxHoldTime(Duration time) {
		throw new UnsupportedOperationException(getClass().getName() + " does not implement setMaxHoldTime");
	}

	/**
	 * Releases the lock. Does nothing if it was released before. Close a lost lock too,
	 * because the leader may wait for that. Once the thread that acquired the lock has
	 * ended, any thread can close it. Until then, another thread gets an
	 * {@link IllegalMonitorStateException}, and the lock stays held.
	 * <p>
	 * In a transaction of Spring that is not read-only, the lock of a thread stays until
	 * that transaction ends. With {@code REQUIRES_NEW}, that is the inner transaction,
	 * unless you have closed the same lock in the outer one too. Meanwhile, the same
	 * thread can acquire the lock again without waiting, and gets the same token. A
	 * shutdown of the member waits for the transaction.
	 * <p>
	 * Time limits such as {@link #setMaxHoldTime} and ShedLock's {@code lockAtMostFor} do
	 * not apply after the close, so give a transaction that might hang a timeout of its
	 * own. In a {@code @Transactional} test, the lock stays until the transaction of the
	 * test ends, so another thread of the test cannot get it before.
	 */
	@Override
	void close();

	/**
	 * Closes the lock without leaving it to the current transaction. Do this only if the
	 * lock does not guard what the transaction writes.
	 */
	default void closeNow() {
		close();
	}

}
