package com.example.catalog;

import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

@Service
class Prices {

	private final JdbcClient jdbc;

	Prices(JdbcClient jdbc) {
		this.jdbc = jdbc;
	}

	@Cacheable("prices")
	int find(String item) {
		return this.jdbc.sql("select cents from price where item = ?").param(item).query(Integer.class).single();
	}

	@Transactional
	@CacheEvict(cacheNames = "prices", key = "#item")
	void change(String item, int cents) {
		this.jdbc.sql("update price set cents = ? where item = ?").params(cents, item).update();
	}

}
