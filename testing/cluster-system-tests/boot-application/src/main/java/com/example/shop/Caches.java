package com.example.shop;

import java.util.concurrent.atomic.AtomicInteger;

import io.clusterboot.spring.ClusterListener;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.stereotype.Component;

@Configuration(proxyBeanMethods = false)
@EnableCaching
class Caches implements Feature {

	private final Prices prices;

	Caches(Prices prices) {
		this.prices = prices;
	}

	@Bean
	static CacheManager cacheManager() {
		return new ConcurrentMapCacheManager("prices");
	}

	@ClusterListener("prices")
	int price(String symbol) {
		return this.prices.get(symbol, "EUR");
	}

	/** It tries again if the whole cache was cleared, as it may be after a join. */
	@Override
	public String use(BeanFactory beans) throws Exception {
		Feature.await(() -> {
			int evicted = ask(beans, "ACME");
			int kept = ask(beans, "OTHER");
			this.prices.evict("ACME", "EUR");
			Feature.await(() -> ask(beans, "ACME") != evicted);
			return ask(beans, "OTHER") == kept;
		});
		return "one key is evicted";
	}

	private static int ask(BeanFactory beans, String symbol) {
		return Feature.askPricing(beans, "prices", symbol, Integer.class);
	}

	/** Each load has another result. */
	@Component
	static class Prices {

		private final AtomicInteger loads = new AtomicInteger();

		@Cacheable("prices")
		public int get(String symbol, String currency) {
			return this.loads.incrementAndGet();
		}

		@CacheEvict("prices")
		public void evict(String symbol, String currency) {
		}

	}

}
