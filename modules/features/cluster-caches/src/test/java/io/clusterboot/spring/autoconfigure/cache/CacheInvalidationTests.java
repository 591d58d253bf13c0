package io.clusterboot.spring.autoconfigure.cache;

import java.io.Serializable;
import java.time.DayOfWeek;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

import javax.cache.annotation.CacheKey;
import javax.cache.annotation.CacheValue;
import javax.cache.configuration.MutableConfiguration;

import com.example.contract.caches.Caches;
import io.clusterboot.Cluster;
import io.clusterboot.internal.topics.DefaultClusterTopics;
import io.clusterboot.testsupport.Patience;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

import org.springframework.beans.factory.InitializingBean;
import org.springframework.boot.LazyInitializationBeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.cache.actuate.endpoint.CachesEndpoint;
import org.springframework.boot.cache.autoconfigure.metrics.CacheMetricsAutoConfiguration;
import org.springframework.boot.cache.metrics.CacheMetricsRegistrar;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CacheConfig;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.caffeine.CaffeineCache;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.cache.interceptor.SimpleKey;
import org.springframework.cache.support.CompositeCacheManager;
import org.springframework.cache.transaction.TransactionAwareCacheManagerProxy;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionSynchronizationUtils;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Tests the invalidation of caches on members with different cache managers.
 */
@ExtendWith(OutputCaptureExtension.class)
class CacheInvalidationTests {

	/** So long that only a message can refresh a value. */
	private static final String BOUND = "clusterboot.cache.max-staleness=1h";

	private final Map<Object, Integer> database = new ConcurrentHashMap<>();

	private final CacheMembers members = new CacheMembers();

	@AfterEach
	void stop() {
		this.members.close();
	}

	@Test
	void changesReachTheOtherMemberAndReadsDoNot(CapturedOutput output) {
		ConfigurableApplicationContext first = start((beans) -> {
			beans.registerBean("cacheManager", CaffeineCacheManager.class, () -> Caches.caffeine(false));
			beans.registerBean(SimpleMeterRegistry.class);
			beans.register(Meters.class);
			beans.addBeanFactoryPostProcessor(new LazyInitializationBeanFactoryPostProcessor());
		});
		ConfigurableApplicationContext second = start((beans) -> beans.registerBean(ConcurrentMapCacheManager.class));
		Prices one = first.getBean(Prices.class);
		Prices two = second.getBean(Prices.class);
		assertChangesReach(one, two);
		assertChangesReach(two, one);

		first.getBean(CacheMetricsRegistrar.class); // it is lazy
		assertThat(first.getBean(SimpleMeterRegistry.class)
			.get("cache.gets")
			.tags("cache", "prices", "result", "hit")
			.functionCounter()
			.count()).isPositive();
		CachesEndpoint endpoint = new CachesEndpoint(first.getBeansOfType(CacheManager.class));
		assertThat(endpoint.cache("prices", null).getTarget()).contains("Caffeine");
		assertReaches(two, "a", () -> endpoint.clearCache("prices", null));
		assertReaches(two, "a", first.getBean(CaffeineCacheManager.class)::resetCaches);
		assertReaches(one, "a", second.getBean(CacheManager.class)::resetCaches);
		assertReaches(two, "a", () -> first.getBean(CaffeineCacheManager.class).removeCache("prices"));
		assertThat(first.getBean(CacheManager.class).getCache("other")).isInstanceOf(CaffeineCache.class);

		assertReaches(two, Set.of("a"), () -> one.evict(Set.of("a")));
		one.evict(Set.of("b"));
		assertThat(output.getAll()).containsOnlyOnce("Cannot send a key of cache 'prices'");

		second.getBean(DefaultClusterTopics.class).finish().join();
		assertThat(two.put("a", 7)).isEqualTo(7);
		assertThat(output).contains("Eviction does not reach the other members: cache 'prices'");
	}

	@Test
	@Tag("slow")
	void coversJCacheAsynchronousCaffeineAndManagersThatDelegate() {
		ConfigurableApplicationContext first = start(
				(beans) -> beans.registerBean(CacheManager.class, () -> Caches.jcache(new MutableConfiguration<>())));
		ConfigurableApplicationContext second = start((beans) -> {
			beans.registerBean(CaffeineCacheManager.class, () -> Caches.caffeine(true));
			beans.registerBean(ConcurrentMapCacheManager.class);
			beans.registerBean("outer", CacheManager.class,
					() -> new TransactionAwareCacheManagerProxy(
							new CompositeCacheManager(beans.getBean(CaffeineCacheManager.class))),
					(bean) -> bean.setPrimary(true));
		});
		Prices one = first.getBean(Prices.class);
		Prices two = second.getBean(Prices.class);
		assertChangesReach(one, two);
		assertChangesReach(two, one);
		assertThat(two.getLater("later").block()).isZero();
		one.put("later", 1);
		await().until(() -> two.getLater("later").block() == 1);

		CacheManager unused = second.getBean(ConcurrentMapCacheManager.class);
		assertThat(unused.getCacheNames()).isEmpty();
		Cache kept = unused.getCache("prices");
		kept.get("kept", () -> 0);
		one.evict("kept");
		await().until(() -> kept.get("kept") == null);
	}

	@Test
	@Tag("slow")
	void changeBeforeTheNodeJoinsReachesTheOthersAndACrashClears() {
		ConfigurableApplicationContext first = start((beans) -> beans.registerBean(ConcurrentMapCacheManager.class));
		await().until(() -> first.getBean(Cluster.class).state().leader() != null);
		Prices one = first.getBean(Prices.class);
		AtomicReference<ConfigurableApplicationContext> second = new AtomicReference<>();
		assertReaches(one, "a", () -> second.set(start((beans) -> {
			beans.registerBean(ConcurrentMapCacheManager.class);
			beans.registerBean(InitializingBean.class, () -> () -> {
				Cache cache = beans.getBean(CacheManager.class).getCache("prices");
				cache.evict("a");
				cache.get("early", () -> -1);
			});
		})));
		await().until(() -> second.get().getBean(Prices.class).get("early") == 0);
		assertReaches(one, "a", () -> {
			this.members.cutOff(second.get());
			first.getBean(Cluster.class).down(second.get().getBean(Cluster.class).self().address()).join();
		});
	}

	@Test
	@Tag("slow")
	void putOfJsr107DoesNotOverwriteALaterEviction() {
		ConfigurableApplicationContext member = start((beans) -> {
			beans.registerBean(ConcurrentMapCacheManager.class);
			beans.registerBean(StandardPrices.class);
		});
		Cache cache = member.getBean(CacheManager.class).getCache("prices");
		member.getBean(StandardPrices.class).put("a", 1, () -> cache.evict("a"));
		assertThat(cache.get("a")).isNull();
		member.getBean(Prices.class).put("a", 2);
		assertThat(cache.get("a", Integer.class)).isEqualTo(2);
	}

	@Test
	@Tag("slow")
	void evictionOfATransactionThatIsOpenDuringALeaveIsNotLost() {
		Prices reader = start((beans) -> beans.registerBean(ConcurrentMapCacheManager.class)).getBean(Prices.class);
		ConfigurableApplicationContext leaving = start((beans) -> beans.registerBean(ConcurrentMapCacheManager.class));
		Prices writer = leaving.getBean(Prices.class);
		assertReaches(reader, "a", () -> writer.evict("a"));
		assertReaches(reader, "a", () -> {
			TransactionSynchronizationManager.initSynchronization();
			TransactionSynchronizationManager.setActualTransactionActive(true);
			try {
				writer.evict("a");
				CompletableFuture<?> finished = leaving.getBean(DefaultClusterTopics.class).finish();
				assertThat(finished).failsWithin(Duration.ofMillis(500)).withThrowableOfType(TimeoutException.class);
				TransactionSynchronizationUtils.triggerAfterCompletion(TransactionSynchronization.STATUS_COMMITTED);
				assertThat(finished).succeedsWithin(Duration.ofSeconds(30));
			}
			finally {
				TransactionSynchronizationManager.clear();
			}
		});
	}

	private ConfigurableApplicationContext start(Consumer<AnnotationConfigApplicationContext> beans) {
		return this.members.start(
				beans.andThen((context) -> context.registerBean(Prices.class, () -> new Prices(this.database))), BOUND);
	}

	private void assertChangesReach(Prices writer, Prices reader) {
		assertReaches(reader, "a", writer::clear);
		// It stays stale, unless a load or the eviction of another key removes it
		int untouched = reader.get("untouched");
		this.database.put("untouched", untouched + 1);
		assertThat(writer.get("untouched")).isEqualTo(untouched + 1);
		for (Object key : List.of("a", 7L, new SimpleKey(7, DayOfWeek.MONDAY), new Listing("ACME", 1))) {
			assertReaches(reader, key, () -> writer.evict(key));
			assertReaches(reader, key, () -> writer.put(key, this.database.get(key)));
		}
		assertThat(reader.get("untouched")).isEqualTo(untouched);
	}

	private void assertReaches(Prices reader, Object key, Runnable change) {
		int old = reader.get(key);
		this.database.put(key, old + 1);
		change.run();
		await().pollInterval(Duration.ofMillis(2)).atMost(Patience.LIMIT).until(() -> reader.get(key) > old);
	}

	record Listing(String symbol, int exchange) implements Serializable {

	}

	@Configuration(proxyBeanMethods = false)
	@ImportAutoConfiguration(CacheMetricsAutoConfiguration.class)
	static class Meters {

	}

	static class StandardPrices {

		@javax.cache.annotation.CachePut(cacheName = "prices")
		public void put(@CacheKey String key, @CacheValue int price, Runnable afterWrite) {
			afterWrite.run();
		}

	}

	@CacheConfig("prices")
	static class Prices {

		private final Map<Object, Integer> database;

		Prices(Map<Object, Integer> database) {
			this.database = database;
		}

		@Cacheable
		public int get(Object key) {
			return this.database.getOrDefault(key, 0);
		}

		@Cacheable
		public Mono<Integer> getLater(Object key) {
			return Mono.fromSupplier(() -> get(key)).subscribeOn(Schedulers.boundedElastic());
		}

		@CachePut(key = "#key")
		public int put(Object key, int price) {
			this.database.put(key, price);
			return price;
		}

		@CacheEvict
		public void evict(Object key) {
		}

		@CacheEvict(allEntries = true)
		public void clear() {
		}

	}

}
