package com.example.catalog;

import java.util.List;

import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;

@Component
class PriceWarmUp {

	private final Prices prices;

	PriceWarmUp(Prices prices) {
		this.prices = prices;
	}

	@EventListener(ApplicationReadyEvent.class)
	void loadBestsellers() {
		List.of("tea", "coffee").forEach(this.prices::find);
	}

}
