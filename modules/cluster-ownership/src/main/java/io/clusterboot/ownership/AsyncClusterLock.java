package io.clusterboot.ownership;

import java.util.concurrent.CompletableFuture;

/**
 * A lock that belongs to this handle instead of a thread. Any thread can close the lock,
 * and no method blocks. No thread is interrupted if the lock is lost; use
 * {@link #whenLost} instead.
 * <p>
 * Keep the handle until you close it. If the handle is garbage-collected while it is
 * still open, the lock counts as lost and is released.
 * <p>
 * A {@linkplain ClusterLocks#acquireAsync transaction} keeps the closed lock until the
 * transaction ends, unless you use {@link #closeNow}.
 */
public interface AsyncClusterLock extends ClusterLock {

	/**
	 * Returns a future that completes if the open lock is lost or exceeds its
	 * {@linkplain #setMaxHoldTime maximum hold time}. The work under the lock must then
	 * end at once. Cancelling the future has no effect on the lock.
	 */
	CompletableFuture<Void> whenLost();

}
