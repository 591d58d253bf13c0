package io.clusterboot.internal.spring.cache;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

import io.clusterboot.InvalidSettingException;
import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.logging.Printable;
import io.clusterboot.internal.spring.beans.CachingMethod;

import org.springframework.aop.support.AopUtils;
import org.springframework.beans.BeansException;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.annotation.BeanFactoryAnnotationUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.interceptor.AbstractCacheResolver;
import org.springframework.cache.interceptor.CacheAspectSupport;
import org.springframework.cache.interceptor.CacheOperation;
import org.springframework.cache.interceptor.CacheResolver;
import org.springframework.cache.interceptor.SimpleCacheResolver;
import org.springframework.cache.support.NoOpCacheManager;

/**
 * Fails the start unless each cache that {@code clusterboot.cache.names} names is
 * covered. A pattern passes over the caches that keep no values in this process.
 */
record CacheCoverageCheck(ConfigurableListableBeanFactory beans, ClusterCaches caches) {

	/** A manager may need what only a request has, such as a tenant on its thread. */
	void run() {
		try {
			check();
		}
		catch (InvalidSettingException | BeansException ex) {
			throw ex;
		}
		catch (RuntimeException ex) {
			Loggers.MESSAGING.warn(
					"Cannot check {} at the start, because a cache manager has thrown {}. Each listed cache "
							+ "is checked on its first use instead.",
					ClusterCaches.PROPERTY, Printable.of(Printable.clause(ex)));
		}
		distrustInjectedTargets();
	}

	private void check() {
		List<String> regions = this.caches.namesOf((cache) -> cache.local().hasRegions());
		List<String> entries = unmatched(this.caches.names().entries(), regions);
		if (!entries.isEmpty() && this.beans.getBeanNamesForType(CacheAspectSupport.class).length == 0) {
			throw invalid("caching is not enabled. Add @EnableCaching to a configuration class");
		}
		List<Candidate> managers = findManagers();
		if (!entries.isEmpty() && managers.isEmpty()) {
			throw invalid("the application has no bean of type CacheManager. Add spring-boot-starter-cache");
		}
		List<CachingMethod> methods = CachingMethod.in(this.beans);
		Set<String> annotated = new TreeSet<>();
		methods.forEach((method) -> annotated.addAll(method.operation().getCacheNames()));
		boolean derived = resolvers().anyMatch((resolver) -> !isSimple(resolver));
		this.caches.names().declare(annotated, derived);
		this.caches.declare(DeclaredKeys.of(this.beans, methods));
		Set<String> used = new TreeSet<>(namesIn(managers));
		used.addAll(annotated);
		methods.forEach((method) -> checkNamedManager(method.operation()));
		entries.stream().filter((entry) -> !CacheNames.isPattern(entry)).forEach((name) -> check(name, managers));
		managers.stream().filter((manager) -> !manager.isRemote()).forEach(this::checkPresent);
		reportUnused(
				unmatched(entries, used).stream().filter((entry) -> !(derived && CacheNames.isPattern(entry))).toList(),
				used);
		new LongBoundWarnings(this.beans, this.caches).report(methods);
		methods.forEach((method) -> checkDefaultManager(method.operation(), managers));
	}

	private static List<String> unmatched(List<String> entries, Collection<String> names) {
		return entries.stream()
			.filter((entry) -> names.stream().noneMatch((name) -> CacheNames.matches(entry, name)))
			.toList();
	}

	private Stream<CacheResolver> resolvers() {
		Stream<CacheResolver> ofAspects = this.beans.getBeanProvider(CacheAspectSupport.class)
			.stream()
			.flatMap((aspect) -> Stream.ofNullable(aspect.getCacheResolver()));
		return Stream.concat(ofAspects, this.beans.getBeanProvider(CacheResolver.class).stream());
	}

	private static boolean isSimple(CacheResolver resolver) {
		return resolver.getClass() == SimpleCacheResolver.class;
	}

	/** Returns the managers, first those that a cache most likely belongs to. */
	private List<Candidate> findManagers() {
		List<Candidate> managers = new ArrayList<>();
		BeanFactoryUtils.beansOfTypeIncludingAncestors(this.beans, CacheManager.class)
			.forEach((name, manager) -> managers.add(Candidate.of(name, manager)));
		resolvers().forEach((resolver) -> {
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
					+ ". Correct the name, or add the cache to those that its manager declares. If that is "
					+ "spring.cache.cache-names, keep all other caches in the list");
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
			if (this.caches.isListed(name) && !bean.isEmpty()) {
				check(name, Candidate.of(bean,
						BeanFactoryAnnotationUtils.qualifiedBeanOfType(this.beans, CacheManager.class, bean)));
			}
		}
	}

	/** The same holds for a cache of the default manager that a pattern matches. */
	private void checkDefaultManager(CacheOperation operation, List<Candidate> managers) {
		if (!operation.getCacheManager().isEmpty() || !operation.getCacheResolver().isEmpty()) {
			return;
		}
		for (CacheAspectSupport aspect : this.beans.getBeanProvider(CacheAspectSupport.class)) {
			if (aspect.getCacheResolver() instanceof SimpleCacheResolver resolver && isSimple(resolver)) {
				managers.stream()
					.filter((manager) -> manager.bean() == resolver.getCacheManager())
					.forEach((manager) -> checkListed(operation.getCacheNames(), manager));
			}
		}
	}

	/** A proxy covers a cache when it is first asked for it. */
	private void checkPresent(Candidate manager) {
		checkListed(List.copyOf(manager.bean().getCacheNames()), manager);
	}

	private void checkListed(Collection<String> names, Candidate manager) {
		names.stream().filter(this.caches::isListed).forEach((name) -> check(name, manager));
	}

	/** Finds the beans through which the application can change a cache unnoticed. */
	private void distrustInjectedTargets() {
		IdentityHashMap<Object, String> targets = new IdentityHashMap<>();
		for (String name : this.caches.namesOf((cache) -> cache.local().hasTargets())) {
			Objects.requireNonNull(this.caches.find(name)).local().forEachTarget((target) -> {
				targets.put(target, name);
				targets.put(target.getNativeCache(), name);
			});
		}
		for (String bean : this.beans.getSingletonNames()) {
			Object singleton = this.beans.getSingleton(bean);
			String name = targets.get((singleton instanceof Cache cache) ? Decorators.targetOf(cache) : singleton);
			if (name != null) {
				Stream.of(this.beans.getDependentBeans(bean))
					.filter((user) -> !isOfCaching(user))
					.findFirst()
					.ifPresent((user) -> this.caches.distrustAlways(name,
							"The bean '" + user + "' can change it through the bean '" + bean
									+ "', which sends no evictions. Use CacheManager.getCache there"));
			}
		}
	}

	private boolean isOfCaching(String bean) {
		return this.beans.containsBean(bean)
				&& (this.beans.isTypeMatch(bean, CacheManager.class) || this.beans.isTypeMatch(bean, Cache.class));
	}

	/** It is no failure, as code may ask for a cache by its name. */
	private static void reportUnused(List<String> unused, Set<String> used) {
		if (!unused.isEmpty()) {
			Loggers.MESSAGING.warn(
					"Listed caches may be misspelt: {}. The annotations and managers of the application "
							+ "name only {}. Correct {}, or declare the caches in their manager. "
							+ "Only the evictions of listed caches reach other members.",
					unused, used, ClusterCaches.PROPERTY);
		}
	}

	/** Returns whether the manager has the cache, and throws if it is not covered. */
	private boolean check(String name, Candidate manager) {
		Cache cache = manager.bean().getCache(name);
		if (cache != null && !(manager.bean() instanceof NoOpCacheManager)
				&& (this.caches.names().entries().contains(name) || CacheProviders.isLocal(cache))) {
			manager.findObstacle(name, cache, this.caches).ifPresent((obstacle) -> {
				throw this.caches.names()
					.refusal(name, "the cache '" + name + "' of " + manager.description() + " " + obstacle);
			});
		}
		return cache != null;
	}

	static String whyNoProxy(Candidate manager) {
		Class<?> type = AopUtils.getTargetClass(manager.bean());
		return CacheManagerPostProcessor.findObstacle(type)
			.map((obstacle) -> "needs a proxy of its manager, but " + type.getName() + " " + obstacle
					+ ". Remove the modifier, or in Kotlin add 'open'")
			.orElse("needs a proxy of its manager. Declare the manager with @Bean in this application context, "
					+ "and use only that bean");
	}

	private static InvalidSettingException invalid(String reason) {
		return new InvalidSettingException(ClusterCaches.PROPERTY, reason);
	}

	record Candidate(String description, CacheManager bean) {

		static Candidate of(String name, CacheManager bean) {
			return new Candidate("the cache manager '" + name + "'", bean);
		}

		boolean isRemote() {
			return CacheProviders.isRemote(this.bean.getClass());
		}

		boolean isProxy() {
			return CacheManagerPostProcessor.isProxy(this.bean);
		}

		/** Returns why a listed cache is not covered, as the end of a sentence. */
		Optional<String> findObstacle(String name, Cache cache, ClusterCaches caches) {
			Cache target = Decorators.targetOf(cache);
			if (ProviderView.isView(target)
					|| Objects.requireNonNull(caches.find(name)).local().findWrappedBy(target).isPresent()) {
				Cache again = this.bean.getCache(name);
				return (again != null && Decorators.targetOf(again) == target) ? Optional
					.of("is kept from another manager, so a @CachePut could pass for the load of an earlier call. "
							+ "Ask the other manager in each call of getCache, and wrap its result anew")
						: Optional.empty();
			}
			return CacheProviders.findObstacle(target)
				.or(() -> Optional.of(isProxy() ? CacheManagerInterceptor.UNSTABLE : whyNoProxy(this)));
		}

	}

}
