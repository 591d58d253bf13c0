package com.example.prices;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

import io.clusterboot.NodeAddress;
import io.clusterboot.topics.TopicGapEvent;

import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;

@Component
class Ticker {

	private final Set<String> changed = ConcurrentHashMap.newKeySet();

	private final List<NodeAddress> gaps = new CopyOnWriteArrayList<>();

	@EventListener
	void on(PriceChanged event) {
		this.changed.add(event.symbol());
	}

	@EventListener
	void on(TopicGapEvent gap) {
		this.gaps.add(gap.publisher().address());
	}

	boolean hasChanged(String symbol) {
		return this.changed.contains(symbol);
	}

	List<NodeAddress> gaps() {
		return this.gaps;
	}

}
