package com.example.pricing;

import com.example.pricing.QuoteListener.Quote;
import com.example.pricing.QuoteListener.QuoteRequested;
import io.clusterboot.spring.ClusterTemplate;

import org.springframework.stereotype.Component;

@Component
class QuoteClient {

	private final ClusterTemplate template;

	QuoteClient(ClusterTemplate template) {
		this.template = template;
	}

	Quote quote(String symbol) {
		return this.template.anyMember("pricing").askAndWait("quotes", new QuoteRequested(symbol), Quote.class);
	}

}
