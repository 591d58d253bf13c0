package com.example.catalog;

import java.util.Objects;

import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Service;

@Service
class Stock {

	private final Cache cache;

	private final JdbcClient jdbc;

	Stock(CacheManager caches, JdbcClient jdbc) {
		this.cache = Objects.requireNonNull(caches.getCache("stock"));
		this.jdbc = jdbc;
	}

	Integer find(String item) {
		return this.cache.get(item,
				() -> this.jdbc.sql("select units from stock where item = ?")
					.param(item)
					.query(Integer.class)
					.single());
	}

	void change(String item, int units) {
		this.jdbc.sql("update stock set units = ? where item = ?").params(units, item).update();
		this.cache.evict(item);
	}

}
