package io.clusterboot.ownership;

/**
 * A lock that a thread has acquired. If the leader of the cluster has not answered for 6
 * s, the lock is lost, and the thread is interrupted. An {@link AsyncClusterLock} belongs
 * to its handle instead.
 */
public interface ClusterLock extends AutoCloseable {

	/** Returns the name of the lock. */
	String name();

	/**
	 * Returns the fencing token, which is higher each time the lock is acquired. A
	 * database or another resource that rejects lower tokens is safe from a former holder
	 * that was paused and does not know yet that it has lost the lock.
	 */
	long token();

	/**
	 * Returns whether the lock is certainly held at this moment. It returns false while
	 * the leader of the cluster has not answered for 2.5 s.
	 */
	boolean isHeld();

	/**
	 * Releases the lock. Does nothing if it was released before. Close a lost lock too,
	 * because the leader may wait for that. Once the thread that acquired the lock has
	 * ended, any thread can close it.
	 */
	@Override
	void close();

}
