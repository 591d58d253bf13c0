package io.clusterboot.internal.ownership;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import org.jspecify.annotations.Nullable;

/**
 * The closed locks that one writing transaction keeps until it ends. Any thread may close
 * an asynchronous lock, so it is safe for use by many threads.
 */
public final class KeptLocks {

	private final Set<HeldLock> claims = new HashSet<>();

	/** The asynchronous locks, which the transaction can acquire again. */
	private final Map<LockName, AsyncLocks.Acquisition> acquisitions = new HashMap<>();

	private boolean ended;

	/**
	 * Keeps a lock that is about to be closed.
	 * @param afterwards runs when no transaction keeps the lock any longer
	 * @return false if it keeps the lock already, or has ended
	 */
	synchronized boolean keep(HeldLock lock, Runnable afterwards) {
		if (this.ended || !this.claims.add(lock)) {
			return false;
		}
		lock.onKeptByTransaction(afterwards);
		return true;
	}

	synchronized void remember(LockName name, AsyncLocks.Acquisition acquisition) {
		this.acquisitions.put(name, acquisition);
	}

	synchronized AsyncLocks.@Nullable Acquisition acquisition(LockName name) {
		return this.acquisitions.get(name);
	}

	synchronized boolean hasEnded() {
		return this.ended;
	}

	public synchronized List<HeldLock> claims() {
		return List.copyOf(this.claims);
	}

	/** Releases the locks that are neither open again nor kept by another transaction. */
	public void end() {
		synchronized (this) {
			this.ended = true;
			this.acquisitions.clear();
		}
		claims().forEach(HeldLock::onTransactionEnded);
	}

}
