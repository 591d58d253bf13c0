package com.example.shop;

import io.clusterboot.spring.ClusterWide;
import io.clusterboot.topics.TopicGapEvent;
import org.slf4j.LoggerFactory;

import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.event.EventListener;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

@RestController
class SaleController {

	private final ApplicationEventPublisher events;

	SaleController(ApplicationEventPublisher events) {
		this.events = events;
	}

	@PostMapping("/sales/{item}")
	void start(@PathVariable String item) {
		this.events.publishEvent(new SaleStarted(item));
	}

	@EventListener
	void onSale(SaleStarted event) {
		LoggerFactory.getLogger("shop").info("{} is on sale", event.item());
	}

	@EventListener(TopicGapEvent.class)
	void onGap() {
		LoggerFactory.getLogger("shop").info("Reloading all sales");
	}

	@ClusterWide
	record SaleStarted(String item) {
	}

}
