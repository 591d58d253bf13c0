package com.example.shop;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

import io.clusterboot.Cluster;
import io.clusterboot.spring.ClusterWide;
import io.clusterboot.topics.ClusterTopics;
import io.clusterboot.topics.Topic;
import io.clusterboot.topics.TopicGapEvent;
import io.clusterboot.topics.TopicListener;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * Publishes the three items of each sale as events and on a topic. All nodes append what
 * they receive to one file: their process, the topic, and the item or what has happened.
 */
@RestController
class SaleController implements TopicListener<SaleController.Item> {

	private static final long PROCESS = ProcessHandle.current().pid();

	private static final String TOPIC = "sales";

	private static final String EVENTS = "clusterboot.events";

	private final Cluster cluster;

	private final ApplicationEventPublisher events;

	private final Path file;

	private final Topic<Item> topic;

	SaleController(Cluster cluster, ApplicationEventPublisher events, ClusterTopics topics,
			@Value("${shop.directory}") String directory) {
		this.cluster = cluster;
		this.events = events;
		this.file = Path.of(directory, "sales");
		this.topic = topics.topic(TOPIC, Item.class);
		var unused = this.topic.subscribe(this).ready().thenRun(() -> append(TOPIC, "ready"));
	}

	@PutMapping("/sales/{sale}")
	void sell(@PathVariable String sale) {
		for (int position = 1; position <= 3; position++) {
			Item item = new Item(sale, position);
			this.events.publishEvent(new Sold(item));
			this.topic.publish(item);
		}
	}

	@EventListener(ContextClosedEvent.class)
	void onClosed() {
		append(TOPIC, "closed");
		append(EVENTS, "closed");
		sell("last-of-" + PROCESS);
	}

	@EventListener
	void onSold(Sold event) {
		append(EVENTS, event.item().text());
	}

	@Override
	public void onMessage(Item item) {
		append(TOPIC, item.text());
	}

	@Override
	@EventListener
	public void onGap(TopicGapEvent gap) {
		if (List.of(TOPIC, EVENTS).contains(gap.topic())) {
			append(gap.topic(), gap.publisher().equals(this.cluster.self()) ? "late" : "gap");
		}
	}

	private void append(String topic, String text) {
		try {
			Files.writeString(this.file, PROCESS + " " + topic + " " + text + "\n", StandardOpenOption.APPEND);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	record Item(String sale, int position) {

		String text() {
			return this.sale + "/" + this.position;
		}

	}

	@ClusterWide
	record Sold(Item item) {
	}

}
