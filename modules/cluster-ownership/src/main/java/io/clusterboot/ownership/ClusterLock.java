package io.clusterboot.ownership;

import java.time.Duration;

/**
 * A lock that a thread has acquired. If the leader of the cluster has not answered for 6
 * s, the lock is lost, and the thread is interrupted. An {@link AsyncClusterLock} belongs
 * to its handle instead.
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
	 * @param time a positive time; {@code ChronoUnit.FOREVER.getDuration()} for no limit
	 */
	default void setMaxHoldTime(Duration time) {
		throw new UnsupportedOperationException(getClass().getName() + " does not implement setMaxHoldTime");
	}

	/**
	 * Releases the lock. Does nothing if it was released before. Close a lost lock too,
	 * because the leader may wait for that. Once the thread that acquired the lock has
	 * ended, any thread can close it. In a transaction of Spring, the lock of a thread
	 * stays until that transaction ends.
	 */
	@Override
	void close();

	/** Closes the lock without leaving it to the current transaction. */
	default void closeNow() {
		close();
	}

}
