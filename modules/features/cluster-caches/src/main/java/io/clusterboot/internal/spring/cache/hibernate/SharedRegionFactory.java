package io.clusterboot.internal.spring.cache.hibernate;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

import org.hibernate.cache.cfg.spi.DomainDataRegionBuildingContext;
import org.hibernate.cache.cfg.spi.DomainDataRegionConfig;
import org.hibernate.cache.jcache.internal.JCacheAccessImpl;
import org.hibernate.cache.jcache.internal.JCacheRegionFactory;
import org.hibernate.cache.spi.CacheTransactionSynchronization;
import org.hibernate.cache.spi.RegionFactory;
import org.hibernate.cache.spi.access.AccessType;
import org.hibernate.cache.spi.support.DomainDataStorageAccess;
import org.hibernate.cache.spi.support.StorageAccess;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.engine.spi.SharedSessionContractImplementor;
import org.jspecify.annotations.Nullable;

/**
 * Decides which regions are covered. The others work as without the cluster.
 */
@SuppressWarnings("serial") // Hibernate does not serialize its services
final class SharedRegionFactory extends JCacheRegionFactory {

	private final Coverage coverage;

	private final Set<String> covered = ConcurrentHashMap.newKeySet();

	private final Map<String, String> obstacles = new ConcurrentHashMap<>();

	private SharedRegionFactory(Coverage coverage) {
		this.coverage = coverage;
	}

	static RegionFactory of(Coverage coverage) {
		return new SharedRegionFactory(coverage);
	}

	/** Returns why a region is not covered, as the end of a sentence about it. */
	@Nullable String findObstacle(String region) {
		return this.obstacles.getOrDefault(region, this.covered.contains(region) ? null : RegionCheck.UNLISTED);
	}

	@Override
	public CacheTransactionSynchronization createTransactionContext(SharedSessionContractImplementor session) {
		return new SessionChanges(this, this.coverage.caches());
	}

	@Override
	protected DomainDataStorageAccess createDomainDataStorageAccess(DomainDataRegionConfig region,
			DomainDataRegionBuildingContext context) {
		if (Stream.of(region.getEntityCaching(), region.getNaturalIdCaching(), region.getCollectionCaching())
			.anyMatch((data) -> data.stream().anyMatch((one) -> one.getAccessType() == AccessType.TRANSACTIONAL))) {
			this.obstacles.put(region.getRegionName(), "have the strategy TRANSACTIONAL instead of READ_WRITE");
		}
		String name = region.getRegionName();
		DomainDataStorageAccess storage = super.createDomainDataStorageAccess(region, context);
		return (isLocal() && isWanted(name) && !this.obstacles.containsKey(name)) ? cover(name, storage) : storage;
	}

	@Override
	protected StorageAccess createQueryResultsRegionStorageAccess(String region, SessionFactoryImplementor factory) {
		StorageAccess storage = super.createQueryResultsRegionStorageAccess(region, factory);
		return coversQueries() ? cover(region, storage) : storage;
	}

	@Override
	protected StorageAccess createTimestampsRegionStorageAccess(String region, SessionFactoryImplementor factory) {
		if (!coversQueries()) {
			return super.createTimestampsRegionStorageAccess(region, factory);
		}
		// The name may be listed, but a clearing must not remove timestamps
		this.coverage.caches().region(qualify(region), () -> {
		});
		return this.coverage.tables();
	}

	/** A member announces tables before it knows the query regions of the others. */
	boolean coversQueries() {
		return isLocal() && isWanted(DEFAULT_QUERY_RESULTS_REGION_UNQUALIFIED_NAME);
	}

	private boolean isLocal() {
		return RegionCheck.isLocal(providerOf(this));
	}

	/** Returns the class of the manager behind a region factory for JCache. */
	static String providerOf(RegionFactory regions) {
		return ((JCacheRegionFactory) regions).getCacheManager().getClass().getName();
	}

	private boolean isWanted(String region) {
		return this.coverage.all() || Stream.of(region, qualify(region)).anyMatch(this.coverage.caches()::isListed);
	}

	private DomainDataStorageAccess cover(String region, StorageAccess storage) {
		this.covered.add(region);
		return new RegionStorage(region, ((JCacheAccessImpl) storage).getUnderlyingCache(), this.coverage.caches());
	}

}
