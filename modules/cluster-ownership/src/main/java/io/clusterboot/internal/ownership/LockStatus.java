package io.clusterboot.internal.ownership;

import java.time.Instant;
import java.util.List;

import io.clusterboot.NodeAddress;
import io.clusterboot.ownership.OwnedKey;
import org.jspecify.annotations.Nullable;

/**
 * What the leader knows about one lock.
 *
 * @param holder null if the lock is free
 * @param waiting how many attempts wait
 * @param waiters up to {@value #MAX_WAITERS} of them, in the order in which they get the
 * lock
 */
public record LockStatus(@Nullable OwnedKey holder, int waiting, List<Waiter> waiters) {

	static final int MAX_WAITERS = 100;

	/** An attempt that waits. */
	public record Waiter(NodeAddress member, Instant since) {
	}

}
