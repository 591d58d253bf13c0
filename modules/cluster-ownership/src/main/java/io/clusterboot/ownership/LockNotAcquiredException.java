package io.clusterboot.ownership;

import io.clusterboot.ClusterException;
import io.clusterboot.internal.logging.Printable;

/** Thrown when a lock was not acquired; see {@link #reason}. */
public final class LockNotAcquiredException extends ClusterException {

	private final Reason reason;

	/**
	 * Creates the exception.
	 * @param reason why the lock was not acquired
	 * @param message the name of the lock and the reason as text
	 */
	public LockNotAcquiredException(Reason reason, String message) {
		super(Printable.of(message));
		this.reason = reason;
	}

	/** Returns why the lock was not acquired. */
	public Reason reason() {
		return this.reason;
	}

	/** Why a lock was not acquired. */
	public enum Reason {

		/**
		 * The lock had another holder. This is the only reason from which you can
		 * conclude that the work is done elsewhere.
		 */
		HELD,

		/**
		 * No leader granted the lock in time. For example, there is no leader, this
		 * member cannot connect to the leader, or
		 * {@linkplain io.clusterboot.ClusterState#keysWait() all locks wait} for missing
		 * seed nodes. The lock may be free.
		 */
		NO_LEADER,

		/** This node is not a member, or this member is not UP yet. */
		NOT_JOINED,

		/**
		 * The calling thread has yet to start the cluster, as in a method with
		 * {@code @PostConstruct}, so waiting could not succeed.
		 */
		NOT_STARTED,

		/**
		 * This member is leaving its cluster or has stopped, and gets no further locks.
		 */
		STOPPED,

		/**
		 * This member or the cluster has reached its limit of locks. Holders keep their
		 * locks, and further locks are granted when some have been released.
		 * <p>
		 * Each member can become the leader, which records all locks and all attempts
		 * that wait. These records may therefore take up to a third of the smallest heap
		 * among the members. Each record counts as 400 bytes plus two bytes for each
		 * character of the lock's name. Locks with long names are refused a little
		 * earlier than locks with short names. Even beyond this limit, each member can
		 * have 100 locks.
		 * <p>
		 * A member can hold or wait for 25,000 locks, and its transactions can keep
		 * another 100,000 closed locks. Each entity type uses up to 256 of the member's
		 * locks, one for each shard that the member runs. Commit a larger batch in steps.
		 * If the batch's locks do not guard its rows, use {@link ClusterLock#closeNow} or
		 * {@code clusterboot.locks.transaction-aware=false}.
		 * <p>
		 * The locks of a member must also fit into 32 times
		 * {@code clusterboot.messaging.max-payload-size}, and each lock takes 48 bytes
		 * plus its name in UTF-8. If you have lowered that size, raise it or shorten the
		 * names.
		 */
		TOO_MANY

	}

}
