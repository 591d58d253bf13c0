package io.clusterboot.internal.spring.cache;

import java.util.List;
import java.util.Set;

import io.clusterboot.internal.spring.beans.CachingMethod;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.cache.interceptor.CacheAspectSupport;
import org.springframework.cache.interceptor.CacheOperation;
import org.springframework.cache.interceptor.CacheableOperation;
import org.springframework.cache.interceptor.SimpleCacheResolver;
import org.springframework.cache.interceptor.SimpleKeyGenerator;
import org.springframework.core.env.Environment;

/**
 * How the {@code @Cacheable} methods of the application build their keys. A method counts
 * for each cache that it may fill. One too many only costs loads while members differ in
 * that method.
 */
record DeclaredKeys(String application, List<String> profiles, List<Load> loads) {

	static final DeclaredKeys NONE = new DeclaredKeys("", List.of(), List.of());

	static DeclaredKeys of(BeanFactory beans, List<CachingMethod> methods) {
		Environment environment = beans.getBean(Environment.class);
		List<CacheAspectSupport> aspects = beans.getBeanProvider(CacheAspectSupport.class).stream().toList();
		return new DeclaredKeys(environment.getProperty("spring.application.name", ""),
				List.of(environment.getActiveProfiles()),
				methods.stream()
					.filter((method) -> method.operation() instanceof CacheableOperation)
					.map((method) -> Load.of(method, aspects))
					.toList());
	}

	void applyTo(String cache, Keys keys) {
		List<Load> naming = this.loads.stream().filter((load) -> load.names().contains(cache)).toList();
		// A manager may add a tenant to a name, and pass it to another manager
		List<Load> filling = this.loads.stream()
			.filter((load) -> load.resolved() || naming.contains(load)
					|| (naming.isEmpty() && load.names().stream().anyMatch(cache::contains)))
			.toList();
		keys.declareNamed(!naming.isEmpty());
		keys.declare(KeyUse.of(this.application, this.profiles, filling.stream().map(Load::loader).toList()));
		if (filling.stream().anyMatch(Load::generated)) {
			keys.declareGenerator();
		}
	}

	/**
	 * A {@code @Cacheable} method.
	 *
	 * @param names the caches that it names
	 * @param resolved whether a resolver chooses its caches, which may then be any
	 * @param generated whether a generator of the application builds its keys
	 */
	record Load(Set<String> names, boolean resolved, boolean generated, KeyUse.Loader loader) {

		static Load of(CachingMethod method, List<CacheAspectSupport> aspects) {
			CacheOperation operation = method.operation();
			String expression = operation.getKey() + operation.getKeyGenerator();
			boolean defaultGenerator = expression.isEmpty() && aspects.stream()
				.anyMatch((aspect) -> aspect.getKeyGenerator().getClass() != SimpleKeyGenerator.class);
			boolean defaultResolver = operation.getCacheManager().isEmpty() && aspects.stream()
				.map(CacheAspectSupport::getCacheResolver)
				.anyMatch((resolver) -> resolver != null && resolver.getClass() != SimpleCacheResolver.class);
			return new Load(operation.getCacheNames(), defaultResolver || !operation.getCacheResolver().isEmpty(),
					defaultGenerator || !operation.getKeyGenerator().isEmpty(),
					KeyUse.Loader.of(method.method(), defaultGenerator ? "default generator" : expression));
		}

	}

}
