package io.clusterboot.ownership;

import java.time.Duration;

import org.jspecify.annotations.Nullable;

/**
 * Locks that one thread of the whole cluster can hold at a time. They need no store and
 * no time limit: a lock is free again when its holder closes it, or when its member
 * leaves, crashes or can no longer be reached. Threads get a lock in the order in which
 * they asked for it. A thread that holds a lock can acquire it again.
 */
public interface ClusterLocks {

	/**
	 * Acquires a lock, and waits for it if necessary.
	 * @param name the name, up to 255 characters
	 * @param timeout how long to wait; {@link Duration#ZERO} to try only once
	 * @return the lock, to be closed by the same thread; null if it was not free in time,
	 * or if this member is not in the primary group or stops
	 * @throws InterruptedException if the thread was interrupted
	 */
	@Nullable ClusterLock tryAcquire(String name, Duration timeout) throws InterruptedException;

}
