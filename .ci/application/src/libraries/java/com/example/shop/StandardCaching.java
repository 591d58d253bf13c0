package com.example.shop;

import javax.cache.annotation.CacheKey;
import javax.cache.annotation.CachePut;
import javax.cache.annotation.CacheValue;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.cache.CacheManager;
import org.springframework.stereotype.Component;

@Component
class StandardCaching implements Feature {

	@Override
	public String use(BeanFactory beans) {
		beans.getBean(Prices.class).put("ACME", 1);
		return "after a put of JSR-107: " + beans.getBean(CacheManager.class).getCache("prices").get("ACME");
	}

	@Component
	static class Prices {

		@CachePut(cacheName = "prices")
		public void put(@CacheKey String symbol, @CacheValue int price) {
		}

	}

}
