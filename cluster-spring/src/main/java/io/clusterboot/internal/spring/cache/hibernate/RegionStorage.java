package io.clusterboot.internal.spring.cache.hibernate;

import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;

import javax.cache.Cache;

import io.clusterboot.internal.spring.cache.ClusterCaches;
import io.clusterboot.internal.spring.cache.SharedRegion;
import org.hibernate.cache.jcache.internal.JCacheAccessImpl;
import org.hibernate.cache.spi.access.SoftLock;
import org.hibernate.cache.spi.support.SimpleTimestamper;
import org.hibernate.engine.spi.SharedSessionContractImplementor;
import org.jspecify.annotations.Nullable;

/**
 * The entries of a covered region.
 * <ol>
 * <li>A lock or a removal is a change. {@code READ_WRITE} locks each entry that it
 * writes, and the other strategies remove it. Any other put is a load or an insert.
 * <li>A transaction that began before the last invalidation stores no value, because its
 * snapshot may be older than the change.
 * </ol>
 */
final class RegionStorage extends JCacheAccessImpl {

	/** Makes the check and the put atomic. */
	private final ReadWriteLock lock = new ReentrantReadWriteLock();

	private final SharedRegion region;

	/** Spring knows the cache by a name with the prefix, which may differ by version. */
	private final @Nullable SharedRegion prefixed;

	private long invalidatedAt = Long.MIN_VALUE;

	RegionStorage(String name, Cache<Object, Object> cache, ClusterCaches caches) {
		super(cache);
		this.region = caches.region(name, this::invalidate);
		this.prefixed = name.equals(cache.getName()) ? null : caches.region(cache.getName(), this::invalidate);
	}

	private void invalidate() {
		this.lock.writeLock().lock();
		try {
			this.invalidatedAt = SimpleTimestamper.next();
			if (!getUnderlyingCache().isClosed()) {
				super.evictData();
			}
		}
		finally {
			this.lock.writeLock().unlock();
		}
	}

	private void enforceBound() {
		this.region.enforceBound();
		if (this.prefixed != null) {
			this.prefixed.enforceBound();
		}
	}

	@Override
	public boolean contains(Object key) {
		enforceBound();
		return super.contains(key);
	}

	@Override
	public @Nullable Object getFromCache(Object key, SharedSessionContractImplementor session) {
		enforceBound();
		return super.getFromCache(key, session);
	}

	@Override
	public void putIntoCache(Object key, Object value, SharedSessionContractImplementor session) {
		if (value instanceof SoftLock) {
			super.putIntoCache(key, value, session);
			SessionChanges.add(session, this.region);
			return;
		}
		this.lock.readLock().lock();
		try {
			if (session.getCacheTransactionSynchronization().getCachingTimestamp() > this.invalidatedAt) {
				super.putIntoCache(key, value, session);
			}
			else {
				super.evictData(key);
			}
		}
		finally {
			this.lock.readLock().unlock();
		}
	}

	@Override
	public void removeFromCache(Object key, SharedSessionContractImplementor session) {
		super.removeFromCache(key, session);
		SessionChanges.add(session, this.region);
	}

	@Override
	public void clearCache(SharedSessionContractImplementor session) {
		invalidate();
		SessionChanges.add(session, this.region);
	}

	@Override
	public void evictData(Object key) {
		super.evictData(key);
		SessionChanges.announce(this.region);
	}

	@Override
	public void evictData() {
		invalidate();
		SessionChanges.announce(this.region);
	}

}
