package io.clusterboot.internal.ownership;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;

import io.clusterboot.ownership.ClusterLock;
import io.clusterboot.ownership.ClusterLocks;
import org.jspecify.annotations.Nullable;

/** The {@link ClusterLocks} of a node. */
public final class DefaultClusterLocks implements ClusterLocks {

	private final OwnershipRuntime runtime;

	/** The locks that threads of this process hold, by name. */
	private final Map<String, Hold> holds = new ConcurrentHashMap<>();

	private final LongAdder attempts = new LongAdder();

	private final LongAdder waitNanos = new LongAdder();

	/**
	 * Creates the locks of a node.
	 * @param runtime its session
	 */
	public DefaultClusterLocks(OwnershipRuntime runtime) {
		this.runtime = runtime;
	}

	/** Returns how many locks threads of this member hold. */
	public int held() {
		return this.holds.size();
	}

	/** Returns how often this member has tried to acquire a lock. */
	public long attempts() {
		return this.attempts.sum();
	}

	/** Returns for how long this member has waited for locks in total, in ns. */
	public double waitNanos() {
		return this.waitNanos.sum();
	}

	@Override
	public @Nullable ClusterLock tryAcquire(String name, Duration timeout) throws InterruptedException {
		if (Thread.interrupted()) {
			throw new InterruptedException();
		}
		Hold held = this.holds.get(name);
		if (held != null && held.isOf(Thread.currentThread())) {
			held.count++;
			return new Handle(held);
		}
		LockClaim claim = acquire(name, timeout);
		if (claim == null) {
			return null;
		}
		Hold hold = new Hold(claim);
		this.holds.put(name, hold);
		return new Handle(hold);
	}

	/**
	 * Acquires a lock that any thread can release. If it is lost, the current thread is
	 * interrupted.
	 * @param name the name
	 * @param timeout how long to wait; {@link Duration#ZERO} to try only once
	 * @return the lock; null if it was not free in time
	 * @throws InterruptedException if the thread was interrupted
	 */
	public @Nullable LockClaim acquire(String name, Duration timeout) throws InterruptedException {
		KeyNames.check(name);
		long begun = System.nanoTime();
		LockClaim claim = new LockClaim(name, this.runtime);
		boolean acquired = false;
		try {
			acquired = claim.await(timeout);
		}
		finally {
			if (!acquired) {
				claim.release();
			}
			this.attempts.increment();
			this.waitNanos.add(System.nanoTime() - begun);
		}
		return acquired ? claim : null;
	}

	/**
	 * Releases a lock that the current thread has acquired last.
	 * @param name the name
	 * @return whether the thread has held the lock until now
	 * @throws IllegalMonitorStateException if the thread has not acquired the lock
	 */
	public boolean release(String name) {
		Hold hold = this.holds.get(name);
		if (hold == null || hold.thread != Thread.currentThread()) {
			throw new IllegalMonitorStateException("This thread does not hold lock '" + name + "'");
		}
		release(hold);
		return !hold.claim.isLost();
	}

	private void release(Hold hold) {
		if (--hold.count == 0) {
			this.holds.remove(hold.claim.name(), hold);
			hold.claim.release();
		}
	}

	/** A lock that a thread holds, and how often it has acquired it. */
	private static final class Hold {

		private final LockClaim claim;

		private final Thread thread = Thread.currentThread();

		/** Used by the thread only. */
		private int count = 1;

		private Hold(LockClaim claim) {
			this.claim = claim;
		}

		private boolean isOf(Thread other) {
			return this.thread == other && !this.claim.isLost();
		}

	}

	/** One acquisition of a lock. */
	private final class Handle implements ClusterLock {

		private final Hold hold;

		private final AtomicBoolean closed = new AtomicBoolean();

		private Handle(Hold hold) {
			this.hold = hold;
		}

		@Override
		public String name() {
			return this.hold.claim.name();
		}

		@Override
		public long token() {
			return this.hold.claim.token();
		}

		@Override
		public boolean isHeld() {
			return !this.closed.get() && this.hold.claim.isHeld();
		}

		@Override
		public void close() {
			if (this.hold.thread != Thread.currentThread()) {
				throw new IllegalMonitorStateException("Lock '" + name() + "' belongs to " + this.hold.thread);
			}
			if (this.closed.compareAndSet(false, true)) {
				release(this.hold);
			}
		}

	}

}
