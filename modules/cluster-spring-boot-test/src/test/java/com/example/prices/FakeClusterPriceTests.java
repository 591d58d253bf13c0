package com.example.prices;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import io.clusterboot.spring.test.FakeCluster;
import io.clusterboot.topics.ClusterTopics;
import io.clusterboot.topics.Topic;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.test.annotation.DirtiesContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

@Tag("slow")
@DirtiesContext
@SpringBootTest(properties = { PricesApplication.CACHES, PricesApplication.DESTINATIONS })
@Import(FakeCluster.class)
class FakeClusterPriceTests {

	@Autowired
	private ApplicationContext context;

	@Test
	void eventsAndTopicsReachTheListenersOfThisNode() {
		this.context.getBean(FakeCluster.class).addMember();
		this.context.publishEvent(new PriceChanged("ACME"));
		assertThat(this.context.getBean(Ticker.class).hasChanged("ACME")).isTrue();
		List<String> received = new CopyOnWriteArrayList<>();
		Topic<String> news = this.context.getBean(ClusterTopics.class).topic("news", String.class);
		await().until(news.subscribe(received::add).ready()::isDone);
		news.publish("open");
		await().until(() -> received.contains("open"));
	}

	@Test
	void aCacheWorksOnThisNode() {
		Cache prices = this.context.getBean(CacheManager.class).getCache("prices");
		prices.put("ACME", 1);
		assertThat(prices.get("ACME", Integer.class)).isOne();
		prices.evict("ACME");
		assertThat(prices.get("ACME")).isNull();
	}

}
