package io.clusterboot.spring.autoconfigure.cache;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

import javax.cache.configuration.MutableConfiguration;
import javax.cache.integration.CacheLoader;

import com.example.contract.caches.Caches;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.clusterboot.InvalidSettingException;
import io.clusterboot.internal.spring.cache.CacheKeysAotProcessor;
import io.clusterboot.internal.spring.cache.CacheManagerPostProcessor;
import io.clusterboot.internal.spring.cache.ClusterCaches;
import io.clusterboot.spring.autoconfigure.GenerationContexts;
import org.aopalliance.intercept.MethodInterceptor;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.framework.ProxyFactoryBean;
import org.springframework.aot.generate.DefaultGenerationContext;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.predicate.RuntimeHintsPredicates;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.RuntimeBeanReference;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.CachingConfigurer;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.cache.concurrent.ConcurrentMapCache;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.cache.interceptor.CacheResolver;
import org.springframework.cache.support.CompositeCacheManager;
import org.springframework.cache.support.NoOpCacheManager;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.datasource.lookup.IsolationLevelDataSourceRouter;
import org.springframework.mock.env.MockEnvironment;
import org.springframework.transaction.annotation.Transactional;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the start fails if a cache cannot be covered. The applications have no
 * cluster, which is what the start checks last.
 */
@Tag("slow")
@Tag("patient")
class CacheCoverageTests {

	private static final String COVERED = "clusterboot.messaging.enabled=false";

	private final ApplicationContextRunner plain = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(ClusterCacheAutoConfiguration.class))
		.withPropertyValues("clusterboot.cache.names=prices");

	private final ApplicationContextRunner caching = this.plain.withUserConfiguration(Caching.class);

	private ApplicationContextRunner with(Supplier<CacheManager> manager) {
		return this.caching.withBean("local", CacheManager.class, manager, (bean) -> bean.setPrimary(true));
	}

	private static void assertFails(ApplicationContextRunner runner, String... reason) {
		runner.run((context) -> assertThat(NestedExceptionUtils.getMostSpecificCause(context.getStartupFailure()))
			.isInstanceOf(InvalidSettingException.class)
			.hasMessageStartingWith("clusterboot.cache.")
			.hasMessageContainingAll(reason));
	}

	@Test
	void withoutNamesOrWithoutAClusterTheManagerIsLeftAlone() {
		for (String property : List.of("clusterboot.cache.names=", "clusterboot.enabled=false")) {
			with(ConcurrentMapCacheManager::new).withPropertyValues(property)
				.run((context) -> assertThat(context.getBean(CacheManager.class))
					.isExactlyInstanceOf(ConcurrentMapCacheManager.class));
		}
	}

	@Test
	void beanBehindAFactoryBeanIsAutowired() {
		BeanDefinition proxy = new RootBeanDefinition(ProxyFactoryBean.class);
		proxy.getPropertyValues().add("target", new RuntimeBeanReference("client"));
		this.plain.withPropertyValues("clusterboot.cache.names=")
			.withBean("client", Client.class)
			.withInitializer((context) -> ((BeanDefinitionRegistry) context).registerBeanDefinition("proxy", proxy))
			.run((context) -> assertThat(context.getBean("client", Client.class).environment).isNotNull());
	}

	@Test
	void rejectsAManagerThatKeepsTheCachesOfAnother() {
		assertFails(decorated(true), "'prices' of the cache manager 'outer' is kept from another manager");
		assertFails(decorated(false), COVERED);
	}

	private ApplicationContextRunner decorated(boolean keeps) {
		return with(ConcurrentMapCacheManager::new).withBean("outer", DecoratingManager.class,
				new RuntimeBeanReference("local"), keeps);
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void findsTheAnnotationsOfARepositoryThatIsOnlyAnInterface(CapturedOutput output) {
		assertFails(with(ConcurrentMapCacheManager::new).withPropertyValues("clusterboot.cache.names=vets")
			.withBean(Object.class, () -> ProxyFactory.getProxy(Vets.class, (MethodInterceptor) (call) -> "vet")),
				COVERED);
		assertThat(output).doesNotContain("may be misspelt");
	}

	interface Vets {

		@Cacheable("vets")
		String findAll();

	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void distrustsACacheWhoseProviderIsInjectedOutsideItsManager(CapturedOutput output) {
		ApplicationContextRunner provider = this.caching.withUserConfiguration(ProviderBean.class);
		assertFails(provider, COVERED);
		assertThat(output).doesNotContain("[messaging.cache-distrusted]");
		assertFails(provider.withBean("editor", Editor.class), COVERED);
		assertThat(output).contains("'prices'. The bean 'editor' can change it through the bean 'entries'");
	}

	@Test
	void rejectsInvalidProperties() {
		assertFails(this.plain.withPropertyValues("clusterboot.cache.max-staleness=1999ms"), "between 2s and 24h");
		assertFails(this.plain.withPropertyValues("clusterboot.cache.max-staleness=999999d"), "between 2s and 24h");
		assertFails(this.plain.withPropertyValues("clusterboot.cache.names=a,,b"), "empty item");
		assertFails(this.plain.withPropertyValues("clusterboot.cache.max-age=0"), "max-age", "between 2s and 365d");
	}

	@Test
	void rejectsAnApplicationThatDoesNotCache() {
		assertFails(this.plain, "@EnableCaching");
		assertFails(this.caching.withBean(CachingConfigurer.class, () -> new CachingConfigurer() {

			@Override
			public CacheResolver cacheResolver() {
				return (operation) -> List.of();
			}

		}), "no bean of type CacheManager");
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void warnsOfANameThatAManagerAcceptsAndNothingUses(CapturedOutput output) {
		assertFails(with(ConcurrentMapCacheManager::new).withBean(Quotes.class)
			.withPropertyValues("clusterboot.cache.names=prices,pirces"), COVERED);
		assertThat(output).contains("misspelt: [pirces]", "name only [prices]");
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void warnsOfWhatAPatternMissesAndRejectsWhatItCannotCover(CapturedOutput output) {
		ApplicationContextRunner presets = with(() -> {
			CaffeineCacheManager manager = new CaffeineCacheManager("prices");
			manager.registerCustomCache("presets", Caffeine.newBuilder().build((key) -> key));
			return manager;
		}).withBean(FinalManager.class);
		assertFails(presets.withPropertyValues("clusterboot.cache.names=pr*"), "'presets'", "is a LoadingCache",
				"replace 'pr*'");
		assertFails(presets.withPropertyValues("clusterboot.cache.names=pri*,stcok-*"), COVERED);
		assertThat(output).contains("misspelt: [stcok-*]");
	}

	@Test
	void patternRejectsTheCacheOfAnAnnotationUnlessItKeepsNothingHere() {
		assertFails(with(FinalManager::new).withBean(Quotes.class).withPropertyValues("clusterboot.cache.names=*"),
				"FinalManager is final", "replace '*'");
		assertFails(with(() -> new CompositeCacheManager(new NoOpCacheManager())).withBean(Quotes.class)
			.withPropertyValues("clusterboot.cache.names=*"), COVERED);
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void warnsOfChangesThatMayBecomeVisibleLate(CapturedOutput output) {
		assertFails(with(ConcurrentMapCacheManager::new).withBean(Imports.class)
			.withBean("replicas", IsolationLevelDataSourceRouter.class, () -> {
				IsolationLevelDataSourceRouter router = new IsolationLevelDataSourceRouter();
				router.setTargetDataSources(Map.of());
				return router;
			}), COVERED);
		assertThat(output).contains("Imports.slow evicts before it runs", "the bean 'replicas' may route")
			.doesNotContain("Imports.inTransaction");
	}

	@Test
	void rejectsTheCacheOfAManagerThatAnAnnotationNames() {
		assertFails(with(ConcurrentMapCacheManager::new).withBean(WeakQuotes.class)
			.withBean("weak", CacheManager.class, () -> {
				CaffeineCacheManager manager = new CaffeineCacheManager();
				manager.setCaffeine(Caffeine.newBuilder().weakKeys());
				return manager;
			}), "'prices' of the cache manager 'weak'", "Remove weakKeys");
	}

	@Test
	void managerThatCachesNothingIsLeftAlone() {
		CacheManagerPostProcessor processor = new CacheManagerPostProcessor(
				(environment) -> new ClusterCaches(List.of("prices"), Duration.ofSeconds(10), Duration.ofMinutes(10)));
		processor.setEnvironment(new MockEnvironment());
		processor.setBeanFactory(new DefaultListableBeanFactory());
		CacheManager manager = new NoOpCacheManager();
		assertThat(processor.postProcessAfterInitialization(manager, "none")).isSameAs(manager);
	}

	@Test
	void rejectsAnUnknownName() {
		assertFails(with(() -> new CaffeineCacheManager("price")), "no cache manager has a cache 'prices'", "[price]");
	}

	@Test
	@SuppressWarnings("unchecked")
	void rejectsCachesThatLoadOrWriteByThemselves() {
		assertFails(with(() -> {
			CaffeineCacheManager manager = new CaffeineCacheManager();
			manager.setAsyncCacheLoader((key, executor) -> new CompletableFuture<>());
			return manager;
		}), "'prices' of the cache manager 'local' is a LoadingCache");
		assertFails(
				with(() -> Caches.jcache(
						new MutableConfiguration<>().setReadThrough(true)
							.setCacheLoaderFactory(() -> (CacheLoader<Object, Object>) Proxy.newProxyInstance(
									getClass().getClassLoader(), new Class<?>[] { CacheLoader.class },
									(self, method, args) -> null)))),
				"read-through");
	}

	@Test
	void rejectsWeakKeys() {
		assertFails(with(() -> {
			CaffeineCacheManager manager = new CaffeineCacheManager();
			manager.setCaffeine(Caffeine.newBuilder().weakKeys());
			return manager;
		}), "Remove weakKeys");
	}

	@Test
	void rejectsAnUnknownProviderUnlessCachingIsSwitchedOff() {
		assertFails(with(() -> new CompositeCacheManager(new NoOpCacheManager())), "NoOpCache", "are supported");
		assertFails(with(NoOpCacheManager::new), COVERED);
	}

	@Test
	void rejectsAManagerThatCannotBeProxiedEvenIfAnotherHasTheCache() {
		assertFails(with(ConcurrentMapCacheManager::new).withBean(FinalManager.class), "FinalManager is final");
		assertFails(with(FinalMethodManager::new), "has the final method getCache");
		assertFails(with(ConcurrentMapCacheManager::new).withBean(Configurer.class), "CachingConfigurer", "@Bean");
	}

	@Test
	void rejectsAManagerThatDoesNotKeepItsCaches() {
		assertFails(with(ForgetfulManager::new), "another object each time");
	}

	@Test
	void acceptsAFinalManagerOfOtherCaches() {
		assertFails(with(ConcurrentMapCacheManager::new).withBean(FinalManager.class, () -> {
			FinalManager manager = new FinalManager();
			manager.setCacheNames(List.of("other"));
			return manager;
		}), COVERED);
	}

	@Test
	void generatesTheProxyAndTheHintsOfKeysAheadOfTime() throws ReflectiveOperationException {
		try (AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext()) {
			TestPropertyValues.of("clusterboot.cache.names=prices").applyTo(context);
			context.register(ClusterCacheAutoConfiguration.class, CaffeineCacheManager.class, Quotes.class);
			DefaultGenerationContext generation = GenerationContexts.create();
			RuntimeHints hints = generation.getRuntimeHints();
			context.refreshForAotProcessing(hints);
			context.getBean(CacheKeysAotProcessor.class)
				.processAheadOfTime(context.getBeanFactory())
				.applyTo(generation, null);
			assertThat(hints.reflection().typeHints()).map((hint) -> hint.getType().getName())
				.anyMatch((name) -> name.startsWith(CaffeineCacheManager.class.getName() + "$$"));
			assertThat(hints).matches(RuntimeHintsPredicates.reflection().onMethodInvocation(Symbol.class, "name"));
		}
	}

	@Configuration(proxyBeanMethods = false)
	@EnableCaching
	static class Caching {

	}

	@Configuration(proxyBeanMethods = false)
	static class ProviderBean {

		@Bean
		com.github.benmanes.caffeine.cache.Cache<Object, Object> entries() {
			return Caffeine.newBuilder().build();
		}

		@Bean
		CacheManager cacheManager(com.github.benmanes.caffeine.cache.Cache<Object, Object> entries) {
			CaffeineCacheManager manager = new CaffeineCacheManager();
			manager.registerCustomCache("prices", entries);
			return manager;
		}

	}

	record Editor(com.github.benmanes.caffeine.cache.Cache<Object, Object> entries) {
	}

	static final class FinalManager extends ConcurrentMapCacheManager {

	}

	static class FinalMethodManager extends ConcurrentMapCacheManager {

		@Override
		public final Cache getCache(String name) {
			return super.getCache(name);
		}

	}

	static class ForgetfulManager extends ConcurrentMapCacheManager {

		@Override
		public Cache getCache(String name) {
			return new ConcurrentMapCache(name);
		}

	}

	static class DecoratingManager implements CacheManager {

		private final Map<String, Cache> kept = new HashMap<>();

		private final CacheManager delegate;

		private final boolean keeps;

		DecoratingManager(CacheManager delegate, boolean keeps) {
			this.delegate = delegate;
			this.keeps = keeps;
		}

		@Override
		public Cache getCache(String name) {
			return this.keeps ? this.kept.computeIfAbsent(name, this::decorate) : decorate(name);
		}

		private Cache decorate(String name) {
			return (Cache) new ProxyFactory(this.delegate.getCache(name)).getProxy();
		}

		@Override
		public Collection<String> getCacheNames() {
			return List.of("prices");
		}

	}

	static class Client {

		@Autowired
		Environment environment;

	}

	static class Configurer implements CachingConfigurer {

		@Override
		public CacheManager cacheManager() {
			return new ConcurrentMapCacheManager();
		}

	}

	static class Imports {

		@CacheEvict(cacheNames = "prices", beforeInvocation = true)
		public void slow() {
		}

		@Transactional
		@CacheEvict(cacheNames = "prices", beforeInvocation = true)
		public void inTransaction() {
		}

	}

	record Symbol(String name) {

	}

	static class WeakQuotes {

		@Cacheable(cacheNames = "prices", cacheManager = "weak")
		public String quote(String symbol) {
			return symbol;
		}

	}

	static class Quotes {

		@Cacheable("prices")
		String quote(Symbol symbol) {
			return symbol.name();
		}

	}

}
