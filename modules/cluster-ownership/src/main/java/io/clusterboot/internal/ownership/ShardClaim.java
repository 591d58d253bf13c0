package io.clusterboot.internal.ownership;

import io.clusterboot.internal.ownership.v1.OwnershipGrant;

/** The lock of a shard or a range of entities, which this process waits for or holds. */
public final class ShardClaim implements ClaimListener {

	/** The start of the names of shards, which the leader does not list. */
	public static final String PREFIX = "clusterboot.shard/";

	private final OwnershipRuntime runtime;

	private final String key;

	private final Runnable onChange;

	private volatile long number;

	private volatile long token;

	private volatile long formerToken;

	private volatile boolean lost;

	/**
	 * Prepares a claim.
	 * @param onChange runs after the grant or the loss, and must return at once
	 */
	public ShardClaim(OwnershipRuntime runtime, String key, Runnable onChange) {
		this.runtime = runtime;
		this.key = key;
		this.onChange = onChange;
	}

	/** Whether the name of a lock is that of a shard. */
	static boolean isShard(String lock) {
		return lock.startsWith(PREFIX);
	}

	/** Asks the leader for the lock. */
	public void start() {
		this.number = this.runtime.claim(ClaimKind.LOCK, this.key, this);
	}

	public void release() {
		this.runtime.release(this.number, null);
	}

	/** Returns the fencing token; 0 until the lock is granted. */
	public long token() {
		return this.token;
	}

	/** Returns the token of the holder before this one; 0 if the leader knew none. */
	public long formerToken() {
		return this.formerToken;
	}

	/** The lease is read first, because a loss always precedes the renewal after it. */
	public boolean isHeld() {
		return this.token != 0 && this.runtime.isValid() && !this.lost;
	}

	public boolean hasLease() {
		return this.runtime.isValid();
	}

	public boolean isLost() {
		return this.lost;
	}

	@Override
	public void onGranted(OwnershipGrant grant) {
		this.formerToken = grant.getFormerToken();
		this.token = grant.getToken();
		this.runtime.afterSession(this.onChange);
	}

	@Override
	public void onLost() {
		this.lost = true;
		this.runtime.afterSession(this.onChange);
	}

	@Override
	public void repeatLoss() {
		if (this.lost) {
			this.onChange.run();
		}
	}

	@Override
	public void onRefused() {
		this.runtime.notices()
			.warn("ownership.shard-refused", "A shard of entities is not served: " + this.key
					+ ". This member holds too many locks. Release some, or raise clusterboot.messaging.max-payload-size on all members");
		onLost();
	}

}
