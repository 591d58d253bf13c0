package io.clusterboot.internal.spring.cache.hibernate;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

import io.clusterboot.InvalidSettingException;
import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.spring.report.Inspection;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.PersistenceException;
import org.hibernate.cache.spi.RegionFactory;
import org.hibernate.cache.spi.support.RegionNameQualifier;
import org.hibernate.cfg.CacheSettings;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

/**
 * Reports which regions are covered. One that is not fails the start if the property is
 * set, or if it is listed. Otherwise it is left to the {@link HibernateCheck}.
 */
final class RegionCheck {

	static final String JCACHE = "org.hibernate.cache.jcache.internal.JCacheRegionFactory";

	static final String UNLISTED = "are not listed";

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
		if (this.coverage.all()) {
			this.uncoveredByObstacle.forEach((obstacle, regions) -> {
				throw invalid("Hibernate's regions " + regions + " " + obstacle);
			});
		}
		if (!this.covered.isEmpty()) {
			Loggers.MESSAGING.info("Changes reach all members: Hibernate's regions {}.", this.covered);
		}
		else if (this.coverage.all() && !this.switchedOff) {
			throw invalid("Hibernate caches nothing. Add hibernate-jcache and Caffeine's jcache or Ehcache, "
					+ "and annotate an entity with @Cache");
		}
	}

	static boolean hasRegion(ConfigurableListableBeanFactory beans, String name) {
		return existing(beans).anyMatch((factory) -> regionsOf(factory).contains(name));
	}

	/** A test that switches the cache off still has the caches of its entities. */
	static Set<String> cacheNames(ConfigurableListableBeanFactory beans) {
		Set<String> names = new HashSet<>(Set.of(RegionFactory.DEFAULT_QUERY_RESULTS_REGION_UNQUALIFIED_NAME,
				RegionFactory.DEFAULT_UPDATE_TIMESTAMPS_REGION_UNQUALIFIED_NAME));
		existing(beans).forEach((factory) -> {
			names.addAll(regionsOf(factory));
			factory.getMappingMetamodel().forEachEntityDescriptor((entity) -> names.add(entity.getEntityName()));
			factory.getMappingMetamodel().forEachCollectionDescriptor((role) -> names.add(role.getRole()));
			names.addAll(names.stream()
				.map((name) -> RegionNameQualifier.INSTANCE.qualify(name, factory.getSessionFactoryOptions()))
				.toList());
		});
		return names;
	}

	/** Returns the regions that are neither covered nor remote, each with the reason. */
	static Map<String, String> findUncovered(ConfigurableListableBeanFactory beans) {
		Map<String, String> obstacles = new TreeMap<>();
		existing(beans).filter((factory) -> !isRemote(factory))
			.forEach((factory) -> regionsOf(factory)
				.forEach((name) -> obstacles.computeIfAbsent(name, (key) -> findObstacle(factory, name))));
		return obstacles;
	}

	private static Stream<SessionFactoryImplementor> existing(ConfigurableListableBeanFactory beans) {
		return Stream.of(beans.getBeanNamesForType(EntityManagerFactory.class, false, false))
			.filter(beans::containsSingleton)
			.flatMap((bean) -> Stream.ofNullable(unwrap(beans.getBean(bean, EntityManagerFactory.class))));
	}

	private static Set<String> regionsOf(SessionFactoryImplementor factory) {
		return Objects.requireNonNullElse(factory.getCache().getCacheRegionNames(), Set.of());
	}

	private static String providerOf(SessionFactoryImplementor factory) {
		RegionFactory regions = factory.getCache().getRegionFactory();
		return Inspection.isA(regions.getClass(), JCACHE) ? SharedRegionFactory.providerOf(regions)
				: regions.getClass().getName();
	}

	static boolean isLocal(String provider) {
		return Stream.of("com.github.benmanes.caffeine.", "org.ehcache.").anyMatch(provider::startsWith);
	}

	private static boolean isRemote(SessionFactoryImplementor factory) {
		return Stream.of("com.hazelcast.", "org.redisson.", "org.infinispan.")
			.anyMatch(providerOf(factory)::startsWith);
	}

	/** Returns why a region is not covered, as the end of a sentence about several. */
	private static @Nullable String findObstacle(SessionFactoryImplementor factory, String region) {
		RegionFactory regions = factory.getCache().getRegionFactory();
		boolean local = isLocal(providerOf(factory));
		if (local && regions instanceof SharedRegionFactory shared) {
			return shared.findObstacle(region);
		}
		if (local && regions.getClass().getName().equals(JCACHE)
				&& !factory.getProperties().containsKey(Coverage.SETTING)) {
			return UNLISTED;
		}
		return foreignFactory(local ? regions.getClass().getName() : providerOf(factory));
	}

	private static String foreignFactory(String type) {
		return "belong to a " + type + " that cannot be covered. Use the region factory 'jcache' with "
				+ "Caffeine or Ehcache, and let a factory bean of Spring build the session factory";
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
		for (String name : regionsOf(factory)) {
			String obstacle = findObstacle(factory, name);
			if (obstacle != null && !this.coverage.all() && !isRemote(factory)) {
				refuseIfListed(factory, name, obstacle);
			}
			((obstacle != null) ? this.uncoveredByObstacle.computeIfAbsent(obstacle, (key) -> new TreeSet<>())
					: this.covered)
				.add(name);
		}
		if (HibernatePostProcessor.isPresent(JCACHE)
				&& factory.getCache().getRegionFactory() instanceof SharedRegionFactory shared && shared.coversQueries()
				&& factory.getSessionFactoryOptions().isQueryCacheEnabled()) {
			// The first result of a query would otherwise be older than its table
			factory.getMappingMetamodel().forEachEntityDescriptor((entity) -> addTables(entity.getQuerySpaces()));
			factory.getMappingMetamodel().forEachCollectionDescriptor((role) -> addTables(role.getCollectionSpaces()));
		}
	}

	/** The name of the default region of queries stands for the other ones. */
	private void refuseIfListed(SessionFactoryImplementor factory, String region, String obstacle) {
		boolean unlisted = obstacle.equals(UNLISTED);
		if (unlisted && factory.getProperties().containsKey(Coverage.SETTING)) {
			return;
		}
		for (String name : List.of(region,
				RegionNameQualifier.INSTANCE.qualify(region, factory.getSessionFactoryOptions()))) {
			if (this.coverage.caches().isListed(name)) {
				throw this.coverage.caches()
					.refusal(name,
							"Hibernate's regions [" + region + "] " + (unlisted ? foreignFactory(JCACHE) : obstacle));
			}
		}
	}

	private void addTables(Object[] names) {
		Stream.of(names).forEach(this.coverage.tables()::table);
	}

	private static InvalidSettingException invalid(String reason) {
		return new InvalidSettingException(HibernatePostProcessor.PROPERTY, reason);
	}

}
