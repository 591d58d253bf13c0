package com.example.pricing;

import io.clusterboot.spring.ClusterListener;

import org.springframework.stereotype.Component;

@Component
class QuoteListener {

	@ClusterListener("quotes")
	Quote quote(QuoteRequested request) {
		return new Quote(request.symbol(), 42);
	}

	record QuoteRequested(String symbol) {
	}

	record Quote(String symbol, int price) {
	}

}
