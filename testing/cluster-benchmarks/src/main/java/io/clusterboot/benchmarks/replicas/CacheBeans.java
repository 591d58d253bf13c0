package io.clusterboot.benchmarks.replicas;

import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.ApplicationRunner;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.caffeine.CaffeineCache;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.util.Assert;

/**
 * A {@link Cacheable} method with Caffeine. Only a property lists the cache.
 */
@Configuration(proxyBeanMethods = false)
@EnableCaching
@Import(CacheBeans.Prices.class)
class CacheBeans {

	/** The name of the cache. */
	static final String CACHE = "prices";

	/** The name of the cache for changes, which would otherwise cause misses. */
	static final String WRITTEN = "stock";

	@Bean
	CaffeineCacheManager cacheManager() {
		return new CaffeineCacheManager(CACHE, WRITTEN);
	}

	static Cache writtenIn(CacheManager caches) {
		return Objects.requireNonNull(caches.getCache(WRITTEN));
	}

	@Bean
	ApplicationRunner hits(Loads loads, Prices prices, CacheManager caches,
			@Value("${clusterboot.cache.names:}") String listed) {
		loads.addHits(prices::find, prices::misses);
		if (listed.isEmpty()) {
			loads.addWrites(writtenIn(caches), Runnable::run);
		}
		return (arguments) -> Assert.state(
				listed.isEmpty() == (Objects.requireNonNull(caches.getCache(CACHE)).getClass() == CaffeineCache.class),
				"The cache must be a plain one unless it is listed");
	}

	static class Prices {

		private final AtomicLong misses = new AtomicLong();

		@Cacheable(CACHE)
		public String find(String article) {
			this.misses.incrementAndGet();
			return article;
		}

		public long misses() {
			return this.misses.get();
		}

	}

}
