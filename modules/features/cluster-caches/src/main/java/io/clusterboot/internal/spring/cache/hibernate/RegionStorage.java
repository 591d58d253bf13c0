package io.clusterboot.internal.spring.cache.hibernate;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;

import javax.cache.Cache;

import io.clusterboot.internal.spring.cache.ClusterCaches;
import io.clusterboot.internal.spring.cache.KeptValues;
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
 * snapshot may be older than the change. Its session keeps the value until the next
 * change.
 * <li>An invalidation leaves the locks of running transactions, which Hibernate expects.
 * </ol>
 */
final class RegionStorage extends JCacheAccessImpl implements SharedRegion.Storage {

	/** Makes the check and the put atomic. */
	private final ReadWriteLock lock = new ReentrantReadWriteLock();

	private final SharedRegion region;

	/** Spring knows the cache by a name with the prefix, which may differ by version. */
	private final @Nullable SharedRegion prefixed;

	/** The soft locks in the cache, each with the time at which it expires. */
	private final Map<Object, Map.Entry<Object, Long>> softLocks = new ConcurrentHashMap<>();

	private final AtomicLong changes = new AtomicLong();

	private long invalidatedAt = Long.MIN_VALUE;

	RegionStorage(String name, Cache<Object, Object> cache, ClusterCaches caches) {
		super(cache);
		this.region = caches.region(name, this);
		this.prefixed = name.equals(cache.getName()) ? null : caches.region(cache.getName(), this);
	}

	@Override
	public void invalidate() {
		empty(true);
	}

	@Override
	public void expire() {
		empty(false);
	}

	private void empty(boolean changed) {
		this.lock.writeLock().lock();
		try {
			long now = SimpleTimestamper.next();
			this.invalidatedAt = changed ? now : this.invalidatedAt;
			this.changes.incrementAndGet();
			this.softLocks.values().removeIf((held) -> held.getValue() < now);
			if (!getUnderlyingCache().isClosed()) {
				super.evictData();
				this.softLocks.forEach((key, held) -> getUnderlyingCache().put(key, held.getKey()));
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
		this.lock.readLock().lock();
		try {
			Object value = super.getFromCache(key, session);
			KeptValues.Kept kept = (value == null) ? SessionChanges.keptBy(session).find(this, key) : null;
			return (kept != null && kept.version() == this.changes.get()) ? kept.value() : value;
		}
		finally {
			this.lock.readLock().unlock();
		}
	}

	@Override
	public void putIntoCache(Object key, Object value, SharedSessionContractImplementor session) {
		this.lock.readLock().lock();
		try {
			this.softLocks.remove(key);
			if (value instanceof SoftLock) {
				this.softLocks.put(key, Map.entry(value, SimpleTimestamper.next() + SimpleTimestamper.timeOut()));
				super.putIntoCache(key, value, session);
			}
			else if (session.getCacheTransactionSynchronization().getCachingTimestamp() > this.invalidatedAt) {
				super.putIntoCache(key, value, session);
			}
			else {
				super.evictData(key);
				SessionChanges.keptBy(session).put(this, key, value, this.changes.get());
			}
		}
		finally {
			this.lock.readLock().unlock();
		}
		if (value instanceof SoftLock) {
			onChange(session);
		}
	}

	private void onChange(SharedSessionContractImplementor session) {
		this.changes.incrementAndGet();
		SessionChanges.add(session, this.region);
	}

	@Override
	public void removeFromCache(Object key, SharedSessionContractImplementor session) {
		super.removeFromCache(key, session);
		onChange(session);
	}

	@Override
	public void clearCache(SharedSessionContractImplementor session) {
		invalidate();
		SessionChanges.add(session, this.region);
	}

	@Override
	public void evictData(Object key) {
		super.evictData(key);
		this.changes.incrementAndGet();
		SessionChanges.announce(this.region);
	}

	@Override
	public void evictData() {
		invalidate();
		SessionChanges.announce(this.region);
	}

}
