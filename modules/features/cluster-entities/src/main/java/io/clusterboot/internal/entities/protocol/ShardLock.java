package io.clusterboot.internal.entities.protocol;

/** A claim of an ordinary lock. Its state changes independently of the caller. */
public interface ShardLock {

	/** Returns the fencing token; 0 until the lock is granted. */
	long token();

	/** Returns the token of the holder before the grant; 0 if the leader knew none. */
	long formerToken();

	/** Whether the lease is valid at this moment, so that work may start. */
	boolean isHeld();

	/** Whether a leader renews the lease of this process, even if the claim waits. */
	boolean hasLease();

	/**
	 * Whether the claim has ended without a release, so that work must be interrupted.
	 */
	boolean isLost();

	/** Releases the lock, or withdraws the claim. */
	void release();

}
