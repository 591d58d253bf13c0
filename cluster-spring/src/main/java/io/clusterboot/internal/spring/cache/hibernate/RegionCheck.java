package io.clusterboot.internal.spring.cache.hibernate;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

import io.clusterboot.InvalidSettingException;
import io.clusterboot.internal.logging.Loggers;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.PersistenceException;
import org.hibernate.cache.spi.RegionFactory;
import org.hibernate.cfg.CacheSettings;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

/**
 * Reports which regions are covered. One that is not fails the start if the property is
 * set. Otherwise it causes a warning, because it can refill a listed cache.
 */
final class RegionCheck {

	static final String JCACHE = "org.hibernate.cache.jcache.internal.JCacheRegionFactory";

	private final Coverage coverage;

	private final Set<String> covered = new TreeSet<>();

	private final Map<String, Set<String>> uncoveredByObstacle = new TreeMap<>();

	private boolean switchedOff;

	RegionCheck(Coverage coverage) {
		this.coverage = coverage;
	}

	void run(ConfigurableListableBeanFactory beans) {
		for (String name : beans.getBeanNamesForType(EntityManagerFactory.class, false, this.coverage.all())) {
			SessionFactoryImplementor factory = (this.coverage.all() || beans.containsSingleton(name))
					? unwrap(beans.getBean(name, EntityManagerFactory.class)) : null;
			if (factory != null) {
				inspect(factory);
			}
		}
		this.uncoveredByObstacle.forEach((obstacle, regions) -> {
			if (this.coverage.all()) {
				throw invalid("Hibernate's regions " + regions + " " + obstacle);
			}
			Loggers.MESSAGING.warn("Hibernate's regions stay stale after a change on another member: {}. They {}. "
					+ "Listed caches can load old values from them. Set {}=true, or list the regions in "
					+ "clusterboot.cache.names.", regions, obstacle, HibernatePostProcessor.PROPERTY);
		});
		if (!this.covered.isEmpty()) {
			Loggers.MESSAGING.info("Changes reach all members: Hibernate's regions {}.", this.covered);
		}
		else if (this.coverage.all() && !this.switchedOff) {
			throw invalid("Hibernate caches nothing. Add hibernate-jcache and Caffeine's jcache or Ehcache, "
					+ "and annotate an entity with @Cache");
		}
	}

	static boolean hasRegion(ConfigurableListableBeanFactory beans, String name) {
		return Stream.of(beans.getBeanNamesForType(EntityManagerFactory.class, false, false))
			.filter(beans::containsSingleton)
			.flatMap((bean) -> Stream.ofNullable(unwrap(beans.getBean(bean, EntityManagerFactory.class))))
			.map((factory) -> factory.getCache().getCacheRegionNames())
			.anyMatch((names) -> names != null && names.contains(name));
	}

	private static @Nullable SessionFactoryImplementor unwrap(EntityManagerFactory factory) {
		// This waits for a bootstrap in the background, and throws its failure
		if (!factory.isOpen()) {
			return null;
		}
		try {
			return factory.unwrap(SessionFactoryImplementor.class);
		}
		catch (PersistenceException ex) {
			Loggers.MESSAGING.debug("An entity manager factory is not that of Hibernate", ex);
			return null;
		}
	}

	private void inspect(SessionFactoryImplementor factory) {
		this.switchedOff |= "false"
			.equalsIgnoreCase(String.valueOf(factory.getProperties().get(CacheSettings.USE_SECOND_LEVEL_CACHE)));
		Set<String> names = factory.getCache().getCacheRegionNames();
		if (names == null || names.isEmpty()) {
			return;
		}
		RegionFactory regions = factory.getCache().getRegionFactory();
		SharedRegionFactory shared = (HibernatePostProcessor.isPresent(JCACHE)
				&& regions instanceof SharedRegionFactory own) ? own : null;
		String provider = (shared != null) ? shared.provider() : regions.getClass().getName();
		if (!this.coverage.all()
				&& Stream.of("com.hazelcast.", "org.redisson.", "org.infinispan.").anyMatch(provider::startsWith)) {
			return;
		}
		for (String name : names) {
			String obstacle = (shared != null && shared.isLocal()) ? shared.findObstacle(name)
					: "belong to a " + provider + " that cannot be covered. Use the region factory 'jcache' with "
							+ "Caffeine or Ehcache, and let a factory bean of Spring build the session factory";
			((obstacle != null) ? this.uncoveredByObstacle.computeIfAbsent(obstacle, (key) -> new TreeSet<>())
					: this.covered)
				.add(name);
		}
		if (shared != null && shared.coversQueries() && factory.getSessionFactoryOptions().isQueryCacheEnabled()) {
			// The first result of a query would otherwise be older than its table
			factory.getMappingMetamodel().forEachEntityDescriptor((entity) -> addTables(entity.getQuerySpaces()));
			factory.getMappingMetamodel().forEachCollectionDescriptor((role) -> addTables(role.getCollectionSpaces()));
		}
	}

	private void addTables(Object[] names) {
		Stream.of(names).forEach(this.coverage.tables()::table);
	}

	private static InvalidSettingException invalid(String reason) {
		return new InvalidSettingException(HibernatePostProcessor.PROPERTY, reason);
	}

}
