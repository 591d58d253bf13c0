package com.example.pricing;

import com.example.pricing.QuoteListener.Quote;
import com.example.pricing.QuoteListener.QuoteRequested;
import io.clusterboot.spring.ClusterRouter;

import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.stereotype.Component;

@Component
class QuoteSender {

	private final ClusterRouter router;

	QuoteSender(@Qualifier("quotes") ClusterRouter router) {
		this.router = router;
	}

	Quote quote(String symbol) {
		return this.router.withKey(symbol).askAndWait(new QuoteRequested(symbol), Quote.class);
	}

}
