package com.example.shop;

import java.time.LocalDate;

import io.clusterboot.spring.ClusterListener;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.stereotype.Component;

@Component
class Messages implements Feature {

	@ClusterListener("quotes")
	Quote quote(QuoteRequested request) {
		return new Quote(request.symbol(), request.day().plusDays(1));
	}

	@Override
	public String use(BeanFactory beans) {
		QuoteRequested request = new QuoteRequested("ACME", LocalDate.of(2030, 1, 1));
		return "answer: " + Feature.askPricing(beans, "quotes", request, Quote.class);
	}

	record QuoteRequested(String symbol, LocalDate day) {
	}

	record Quote(String symbol, LocalDate validUntil) {
	}

}
