package io.clusterboot.internal.spring.integration;

import java.time.Duration;
import java.util.ConcurrentModificationException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;

import io.clusterboot.internal.ownership.DefaultClusterLocks;

import org.springframework.dao.CannotAcquireLockException;
import org.springframework.integration.support.locks.LockRegistry;

/**
 * {@link LockRegistry} that uses the locks of the cluster.
 */
public final class ClusterLockRegistry implements LockRegistry<Lock> {

	private static final Duration LONG = Duration.ofDays(365);

	private final DefaultClusterLocks locks;

	public ClusterLockRegistry(DefaultClusterLocks locks) {
		this.locks = locks;
	}

	@Override
	public Lock obtain(Object lockKey) {
		return new RegistryLock(lockKey.toString());
	}

	private final class RegistryLock implements Lock {

		private final String name;

		private RegistryLock(String name) {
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
			if (!tryLock(LONG)) {
				throw new CannotAcquireLockException(
						"Lock '" + this.name + "' was not acquired, because this member leaves the cluster");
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
			return tryLock(Duration.of(time, unit.toChronoUnit()));
		}

		private boolean tryLock(Duration timeout) throws InterruptedException {
			return ClusterLockRegistry.this.locks.tryAcquire(this.name, timeout) != null;
		}

		/**
		 * Like the other registries, it reports a lock that was lost before.
		 */
		@Override
		public void unlock() {
			if (!ClusterLockRegistry.this.locks.release(this.name)) {
				throw new ConcurrentModificationException("Lock '" + this.name
						+ "' was lost before it was released. Another thread may have changed what it protects");
			}
		}

		@Override
		public Condition newCondition() {
			throw new UnsupportedOperationException("Locks of the cluster have no conditions");
		}

		@Override
		public String toString() {
			return "ClusterLock[" + this.name + "]";
		}

	}

}
