package io.clusterboot.internal.spring.cache.hibernate;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

import io.clusterboot.internal.spring.cache.ClusterCaches;
import io.clusterboot.internal.spring.cache.SharedRegion;
import org.hibernate.cache.spi.support.SimpleTimestamper;
import org.hibernate.cache.spi.support.StorageAccess;
import org.hibernate.engine.spi.SharedSessionContractImplementor;

/**
 * The time of the last change of each table, which a cached query must follow. A change
 * by another member counts as of its receipt, so clocks need not agree. The times are not
 * in a cache, because Hibernate considers a table without one unchanged.
 */
final class TableTimestamps implements StorageAccess {

	private final Map<Object, Table> tables = new ConcurrentHashMap<>();

	private final ClusterCaches caches;

	TableTimestamps(ClusterCaches caches) {
		this.caches = caches;
	}

	/** A new table counts as changed, because its announcements were not received. */
	Table table(Object name) {
		return this.tables.computeIfAbsent(name, (key) -> {
			AtomicLong received = new AtomicLong();
			SharedRegion.Storage storage = () -> received.accumulateAndGet(SimpleTimestamper.next(), Math::max);
			SharedRegion region = this.caches.region("hibernate-table:" + key, storage);
			storage.invalidate();
			return new Table(region, received, new AtomicLong());
		});
	}

	@Override
	public Object getFromCache(Object name, SharedSessionContractImplementor session) {
		Table table = table(name);
		table.region().enforceBound();
		return Math.max(table.received().get(), table.written().get());
	}

	@Override
	public void putIntoCache(Object name, Object timestamp, SharedSessionContractImplementor session) {
		Table table = table(name);
		table.written().set((Long) timestamp);
		SessionChanges.add(session, table.region());
	}

	@Override
	public boolean contains(Object name) {
		return this.tables.containsKey(name);
	}

	@Override
	public void evictData() {
		this.tables.keySet().forEach(this::evictData);
	}

	@Override
	public void evictData(Object name) {
		table(name).received().accumulateAndGet(SimpleTimestamper.next(), Math::max);
	}

	@Override
	public void release() {
		// Other session factories may still use the tables
	}

	/**
	 * The times of a table.
	 *
	 * @param written is in the future while a transaction of this member writes
	 */
	record Table(SharedRegion region, AtomicLong received, AtomicLong written) {
	}

}
