package com.example.shop;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import io.clusterboot.spring.ClusterListener;
import io.clusterboot.spring.ClusterWide;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;

@Component
class Events implements Feature {

	private final Set<String> changed = ConcurrentHashMap.newKeySet();

	private final ApplicationEventPublisher publisher;

	Events(ApplicationEventPublisher publisher) {
		this.publisher = publisher;
	}

	@EventListener
	void on(PriceChanged event) {
		this.changed.add(event.symbol());
	}

	@ClusterListener("changes")
	boolean hasChanged(String symbol) {
		return this.changed.contains(symbol);
	}

	@Override
	public String use(BeanFactory beans) throws Exception {
		Feature.await(() -> {
			this.publisher.publishEvent(new PriceChanged("ACME"));
			return Feature.askPricing(beans, "changes", "ACME", Boolean.class);
		});
		return "the event has arrived";
	}

	@ClusterWide
	record PriceChanged(String symbol) {
	}

}
