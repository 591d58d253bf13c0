package io.clusterboot.internal.ownership;

import java.util.concurrent.atomic.AtomicInteger;

import io.clusterboot.ClusterState;
import io.clusterboot.internal.health.KeyDelay;
import io.clusterboot.internal.logging.Notices;
import io.clusterboot.internal.time.Timing;
import org.jspecify.annotations.Nullable;

/**
 * What grants the locks of a process: the {@link OwnershipRuntime} of a member, or a
 * {@link LocalLockSource} without a cluster. The former documents the methods.
 */
abstract class LockSource {

	/** How many locks transactions keep. */
	final AtomicInteger keptLocks = new AtomicInteger();

	abstract long claim(ClaimKind kind, String key, ClaimListener listener);

	abstract void withdraw(long claim);

	abstract void release(long claim, @Nullable String checkpoint);

	abstract void afterSession(Runnable action);

	abstract void onWork();

	abstract void finishUnlessWorking();

	abstract boolean isJoining();

	abstract boolean isValid();

	abstract boolean isDowned(ClaimKind kind, String key);

	abstract String causeOfLoss(ClaimKind kind, String key);

	abstract @Nullable KeyDelay delay();

	abstract String dialFailure();

	abstract ClusterState state();

	boolean isPrimary() {
		return state().isPrimary();
	}

	abstract Notices notices();

	abstract Timing timing();

}
