package io.clusterboot.internal.ownership;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.logging.RateLimitedLog;
import org.slf4j.event.Level;

/** A lock that this process waits for or holds. */
public final class LockClaim implements ClaimListener {

	private static final Duration LONGEST_TIMEOUT = Duration.ofDays(365);

	/** How long an attempt without a timeout waits for the leader. */
	private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(1);

	private static final RateLimitedLog LOG = new RateLimitedLog(Loggers.OWNERSHIP);

	private final String name;

	private final OwnershipRuntime runtime;

	private final Thread thread = Thread.currentThread();

	/**
	 * Whether the thread works under the lock, and is interrupted if the lock is lost.
	 */
	private boolean working = true;

	private final long number;

	private volatile long token;

	/** Whether another process has the lock at present. */
	private volatile boolean waiting;

	private volatile boolean lost;

	private boolean released;

	/** Claims a lock for the current thread. */
	LockClaim(String name, OwnershipRuntime runtime) {
		this.name = name;
		this.runtime = runtime;
		this.number = runtime.claim(ClaimKind.LOCK, name, this);
	}

	/** Waits until this process holds the lock. Returns false if that takes too long. */
	boolean await(Duration timeout) throws InterruptedException {
		boolean once = timeout.isZero() || timeout.isNegative();
		Duration longest = (timeout.compareTo(LONGEST_TIMEOUT) < 0) ? timeout : LONGEST_TIMEOUT;
		long deadline = System.nanoTime() + (once ? ANSWER_TIMEOUT : longest).toNanos();
		while (this.token == 0 && !this.lost && !(once && this.waiting)) {
			long left = deadline - System.nanoTime();
			if (left <= 0) {
				if (once) {
					LOG.log(Level.WARN, "no-answer",
							"Lock '" + this.name + "' was not acquired, because no leader granted it within "
									+ ANSWER_TIMEOUT.toSeconds()
									+ " s. A job that needs the lock may be skipped on all members");
				}
				return false;
			}
			LockSupport.parkNanos(this, left);
			if (Thread.interrupted()) {
				throw new InterruptedException();
			}
		}
		return this.token != 0 && !this.lost;
	}

	@Override
	public void onGranted(long token, Checkpoint checkpoint, boolean released) {
		this.token = token;
		this.runtime.wakeUp(this.thread);
	}

	@Override
	public void onWaiting() {
		this.waiting = true;
		this.runtime.wakeUp(this.thread);
	}

	@Override
	public synchronized void onLost() {
		this.lost = true;
		if (!this.released) {
			Loggers.OWNERSHIP
				.warn("Lock '{}' is lost, because its lease has expired. The leader of the cluster did not "
						+ "answer in time, or this process was paused", this.name);
			if (this.working) {
				this.thread.interrupt();
			}
		}
	}

	@Override
	public synchronized void onStopped() {
		boolean held = this.token != 0 && !this.lost && !this.released;
		this.lost = true;
		if (held && this.working && this.thread != Thread.currentThread()) {
			this.thread.interrupt();
		}
		this.runtime.wakeUp(this.thread);
	}

	public String name() {
		return this.name;
	}

	/** Returns the fencing token. */
	public long token() {
		return this.token;
	}

	/** Returns whether this process certainly holds the lock at this moment. */
	public boolean isHeld() {
		return this.runtime.isValid() && !this.lost;
	}

	/**
	 * Keeps the lock although the work under it has ended. It ends with this process at
	 * the latest.
	 */
	public void keep() {
		synchronized (this) {
			this.working = false;
		}
		this.runtime.finishUnlessWorking();
	}

	@Override
	public synchronized boolean isWorking() {
		return this.working;
	}

	/** Returns whether another process may have acquired the lock in the meantime. */
	public boolean isLost() {
		return this.lost;
	}

	/** Releases the lock. Does nothing if it was released before. */
	public void release() {
		synchronized (this) {
			if (this.released) {
				return;
			}
			this.released = true;
		}
		this.runtime.release(this.number, null);
	}

}
