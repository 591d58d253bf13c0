package io.clusterboot.internal.spring.integration;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ConcurrentModificationException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;

import io.clusterboot.internal.logging.Printable;
import io.clusterboot.internal.ownership.DefaultClusterLocks;
import io.clusterboot.internal.ownership.LockName;
import io.clusterboot.internal.spring.feature.LockAdapter;
import io.clusterboot.ownership.LockNotAcquiredException;

import org.springframework.dao.CannotAcquireLockException;
import org.springframework.integration.support.locks.LockRegistry;
import org.springframework.util.Assert;

/**
 * {@link LockRegistry} that uses the locks of the cluster.
 */
public final class ClusterLockRegistry implements LockRegistry<Lock>, LockAdapter {

	private final DefaultClusterLocks locks;

	public ClusterLockRegistry(DefaultClusterLocks locks) {
		this.locks = locks;
	}

	@Override
	public Lock obtain(Object lockKey) {
		Assert.notNull(lockKey, "'lockKey' must not be null");
		return new RegistryLock(LockName.ofKey(lockKey.toString()));
	}

	private final class RegistryLock implements Lock {

		private final LockName name;

		private RegistryLock(LockName name) {
			this.name = name;
		}

		@Override
		public void lock() {
			boolean interrupted = false;
			try {
				while (true) {
					try {
						lockInterruptibly();
						return;
					}
					catch (InterruptedException ex) {
						interrupted = true;
					}
				}
			}
			finally {
				if (interrupted) {
					Thread.currentThread().interrupt();
				}
			}
		}

		@Override
		public void lockInterruptibly() throws InterruptedException {
			try {
				ClusterLockRegistry.this.locks.acquire(this.name, ChronoUnit.FOREVER.getDuration());
			}
			catch (LockNotAcquiredException ex) {
				throw translate(ex);
			}
		}

		@Override
		public boolean tryLock() {
			try {
				return tryLock(Duration.ZERO);
			}
			catch (InterruptedException ex) {
				Thread.currentThread().interrupt();
				return false;
			}
		}

		@Override
		public boolean tryLock(long time, TimeUnit unit) throws InterruptedException {
			return tryLock(Duration.ofNanos(unit.toNanos(time)));
		}

		private boolean tryLock(Duration timeout) throws InterruptedException {
			// this is the heartbeat of a LockRegistryLeaderInitiator
			ClusterLockRegistry.this.locks.renew(this.name);
			try {
				return ClusterLockRegistry.this.locks.tryAcquire(this.name, timeout) != null;
			}
			catch (LockNotAcquiredException ex) {
				throw translate(ex);
			}
		}

		private static CannotAcquireLockException translate(LockNotAcquiredException failure) {
			return new CannotAcquireLockException(failure.getMessage(), failure);
		}

		/**
		 * Like the other registries, it reports a lock that was lost before.
		 */
		@Override
		public void unlock() {
			if (!ClusterLockRegistry.this.locks.release(this.name)) {
				throw new ConcurrentModificationException("Lock '" + Printable.of(this.name.text())
						+ "' was lost before it was released. Another thread may have changed what it protects");
			}
		}

		@Override
		public Condition newCondition() {
			throw new UnsupportedOperationException("Locks of the cluster have no conditions");
		}

		@Override
		public String toString() {
			return "ClusterLock[" + Printable.of(this.name.text()) + "]";
		}

	}

}
