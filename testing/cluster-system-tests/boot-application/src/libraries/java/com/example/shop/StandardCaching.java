package com.example.shop;

import javax.cache.annotation.CacheKey;
import javax.cache.annotation.CachePut;
import javax.cache.annotation.CacheValue;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.cache.CacheManager;
import org.springframework.stereotype.Component;

@Component
class StandardCaching implements Feature {

	/** It tries again if the whole cache was cleared, as it may be after a join. */
	@Override
	public String use(BeanFactory beans) throws Exception {
		Feature.await(() -> {
			beans.getBean(Prices.class).put("ACME", 1);
			return beans.getBean(CacheManager.class).getCache("prices").get("ACME") != null;
		});
		return "a put of JSR-107 is stored";
	}

	@Component
	static class Prices {

		@CachePut(cacheName = "prices")
		public void put(@CacheKey String symbol, @CacheValue int price) {
		}

	}

}
