package com.example.shop;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import io.clusterboot.spring.ClusterListener;
import io.clusterboot.topics.ClusterTopics;
import io.clusterboot.topics.Topic;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.stereotype.Component;

@Component
@ConditionalOnProperty("clusterboot.roles")
class Topics implements Feature {

	private final Set<String> received = ConcurrentHashMap.newKeySet();

	private final Topic<String> news;

	Topics(ClusterTopics topics) {
		this.news = topics.topic("news", String.class);
		this.news.subscribe(this.received::add);
	}

	@ClusterListener("readers")
	boolean hasReceived(String text) {
		return this.received.contains(text);
	}

	@Override
	public String use(BeanFactory beans) throws Exception {
		Feature.await(() -> {
			this.news.publish("sale");
			return Feature.askPricing(beans, "readers", "sale", Boolean.class);
		});
		return "the message of the topic has arrived";
	}

}
