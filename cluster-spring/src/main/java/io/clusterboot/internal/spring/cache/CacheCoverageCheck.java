package io.clusterboot.internal.spring.cache;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

import io.clusterboot.Cluster;
import io.clusterboot.InvalidSettingException;
import io.clusterboot.internal.findings.Question;
import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.runtime.SplitWatch;
import io.clusterboot.internal.topics.DefaultClusterTopics;
import io.clusterboot.messaging.Messenger;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.annotation.BeanFactoryAnnotationUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.interceptor.AbstractCacheResolver;
import org.springframework.cache.interceptor.CacheAspectSupport;
import org.springframework.cache.interceptor.CacheOperation;
import org.springframework.cache.interceptor.CacheResolver;
import org.springframework.cache.support.NoOpCacheManager;

/**
 * Fails the start unless each cache in {@code clusterboot.cache.names} is covered, and
 * then connects the caches to the other members.
 */
public final class CacheCoverageCheck implements SmartInitializingSingleton {

	private final ConfigurableListableBeanFactory beans;

	private final ClusterCaches caches;

	public CacheCoverageCheck(ConfigurableListableBeanFactory beans, CacheManagerPostProcessor postProcessor) {
		this.beans = beans;
		this.caches = postProcessor.caches();
	}

	@Override
	public void afterSingletonsInstantiated() {
		// not for the messenger of a parent context, which has the handler already
		this.beans.getBeansOfType(Messenger.class, false, false)
			.values()
			.stream()
			.distinct()
			.forEach((messenger) -> Question.CACHE.answer(messenger, new CacheFindings(this.caches, this.beans)::find));
		if (this.caches.names().isEmpty()) {
			return;
		}
		if (this.beans.getBeanNamesForType(CacheAspectSupport.class).length == 0) {
			throw invalid("caching is not enabled. Add @EnableCaching to a configuration class");
		}
		List<Candidate> managers = findManagers();
		if (managers.isEmpty()) {
			throw invalid("the application has no bean of type CacheManager. Add spring-boot-starter-cache");
		}
		List<CacheOperation> operations = CachingMethod.in(this.beans).stream().map(CachingMethod::operation).toList();
		Set<String> used = new TreeSet<>(namesIn(managers));
		operations.forEach((operation) -> used.addAll(operation.getCacheNames()));
		operations.forEach(this::checkNamedManager);
		this.caches.names().forEach((name) -> check(name, managers));
		reportUnusedNames(used);
		reportCacheBeans();
		DefaultClusterTopics topics = this.beans.getBeanProvider(DefaultClusterTopics.class).getIfAvailable();
		if (topics == null) {
			throw invalid("evictions travel as messages, which are not available. Remove "
					+ "clusterboot.messaging.enabled=false, and any bean of your own of type ClusterTopics");
		}
		this.caches.connect(topics, SplitWatch.of(this.beans.getBean(Cluster.class)));
	}

	/** Returns the managers, first those that a cache most likely belongs to. */
	private List<Candidate> findManagers() {
		List<Candidate> managers = new ArrayList<>();
		BeanFactoryUtils.beansOfTypeIncludingAncestors(this.beans, CacheManager.class)
			.forEach((name, manager) -> managers.add(Candidate.of(name, manager)));
		Stream<@Nullable CacheResolver> ofAspects = this.beans.getBeanProvider(CacheAspectSupport.class)
			.stream()
			.map(CacheAspectSupport::getCacheResolver);
		Stream.concat(ofAspects, this.beans.getBeanProvider(CacheResolver.class).stream()).forEach((resolver) -> {
			if (resolver instanceof AbstractCacheResolver simple
					&& managers.stream().noneMatch((manager) -> manager.bean() == simple.getCacheManager())) {
				managers.add(new Candidate("the cache manager of a CachingConfigurer or CacheResolver",
						simple.getCacheManager()));
			}
		});
		CacheManager primary = this.beans.getBeanProvider(CacheManager.class).getIfUnique();
		managers.sort(Comparator.comparing(Candidate::isRemote).thenComparing((manager) -> manager.bean() != primary));
		return managers;
	}

	/**
	 * Asks as few managers as possible, because most of them create a cache that they are
	 * asked for. A proxy covers such a cache whenever the application asks for it.
	 */
	private void check(String name, List<Candidate> managers) {
		boolean found = false;
		for (Candidate manager : managers) {
			if (manager.bean().getCacheNames().contains(name) || !(manager.isRemote() || manager.isProxy())) {
				found |= check(name, manager);
			}
		}
		if (!found && managers.stream().noneMatch((manager) -> check(name, manager))) {
			throw invalid("no cache manager has a cache '" + name + "'. The caches are " + namesIn(managers)
					+ ". Correct the name, or add the cache, for example to spring.cache.cache-names");
		}
	}

	private static List<String> namesIn(List<Candidate> managers) {
		return managers.stream()
			.flatMap((manager) -> manager.bean().getCacheNames().stream())
			.distinct()
			.sorted()
			.toList();
	}

	/** Such a manager may create its cache only when the annotated method is called. */
	private void checkNamedManager(CacheOperation operation) {
		String bean = operation.getCacheManager();
		for (String name : operation.getCacheNames()) {
			if (this.caches.names().contains(name) && !bean.isEmpty()) {
				check(name, Candidate.of(bean,
						BeanFactoryAnnotationUtils.qualifiedBeanOfType(this.beans, CacheManager.class, bean)));
			}
		}
	}

	/** It is no failure, as code may ask for a cache by its name. */
	private void reportUnusedNames(Set<String> used) {
		List<String> unused = this.caches.names().stream().filter((name) -> !used.contains(name)).toList();
		if (!unused.isEmpty()) {
			Loggers.MESSAGING.warn(
					"Listed caches may be misspelt: {}. The annotations and managers of the application "
							+ "name only {}. Correct {}, or declare the caches in their manager.",
					unused, used, ClusterCaches.PROPERTY);
		}
	}

	/** Returns whether the manager has the cache, and throws if it is not covered. */
	private boolean check(String name, Candidate manager) {
		Cache cache = manager.bean().getCache(name);
		if (cache == null) {
			return false;
		}
		Cache target = Transactions.targetOf(cache);
		CoveredCache local = Objects.requireNonNull(this.caches.find(name)).local();
		if (manager.bean() instanceof NoOpCacheManager) {
			return true;
		}
		if (target instanceof CacheView || (!local.hasTarget(target) && local.isWrappedBy(target))) {
			Cache again = manager.bean().getCache(name);
			if (again != null && Transactions.targetOf(again) == target) {
				throw invalid("the cache '" + name + "' of " + manager.description() + " is kept from another "
						+ "manager, so a @CachePut could pass for the load of an earlier call. "
						+ "Ask the other manager in each call of getCache, and wrap its result anew");
			}
			return true;
		}
		Class<?> type = AopUtils.getTargetClass(manager.bean());
		String reason = CacheManagerPostProcessor.findObstacle(type)
			.filter((obstacle) -> CacheProviders.findObstacle(target).isEmpty())
			.map((obstacle) -> "needs a proxy of its manager, but " + type.getName() + " " + obstacle
					+ ". Remove the modifier, or in Kotlin add 'open'")
			.or(() -> CacheProviders.findObstacle(target))
			.orElse(manager.isProxy() ? CacheManagerInterceptor.UNSTABLE
					: "needs a proxy of its manager. Declare the manager with @Bean in this application context, "
							+ "and use only that bean");
		throw invalid("the cache '" + name + "' of " + manager.description() + " " + reason);
	}

	/** It is no failure, as an application may leave such a bean to its manager. */
	private void reportCacheBeans() {
		for (String bean : this.beans.getBeanNamesForType(Cache.class, false, false)) {
			if (this.beans.getSingleton(bean) instanceof Cache cache) {
				SharedCache shared = this.caches.find(cache.getName());
				if (shared != null && shared.local().hasTarget(Transactions.targetOf(cache))) {
					Loggers.MESSAGING.warn(
							"Changes through a Cache bean stay on this member: bean '{}' of cache '{}'. "
									+ "Create the cache in the method of its manager, and use CacheManager.getCache.",
							bean, cache.getName());
				}
			}
		}
	}

	private static InvalidSettingException invalid(String reason) {
		return new InvalidSettingException(ClusterCaches.PROPERTY, reason);
	}

	private record Candidate(String description, CacheManager bean) {

		static Candidate of(String name, CacheManager bean) {
			return new Candidate("the cache manager '" + name + "'", bean);
		}

		boolean isRemote() {
			return CacheProviders.isRemote(this.bean.getClass());
		}

		boolean isProxy() {
			return CacheManagerPostProcessor.isProxy(this.bean);
		}

	}

}
