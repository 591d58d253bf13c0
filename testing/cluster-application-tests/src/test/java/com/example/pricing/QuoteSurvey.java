package com.example.pricing;

import java.time.Duration;

import com.example.pricing.QuoteListener.Quote;
import com.example.pricing.QuoteListener.QuoteRequested;
import io.clusterboot.routing.GatheredAnswers;
import io.clusterboot.spring.ClusterTemplate;

import org.springframework.stereotype.Component;

@Component
class QuoteSurvey {

	private final ClusterTemplate template;

	QuoteSurvey(ClusterTemplate template) {
		this.template = template;
	}

	int lowestPrice(String symbol) {
		GatheredAnswers<Quote> quotes = this.template.allMembers("pricing")
			.withTimeout(Duration.ofSeconds(2))
			.gather("quotes", new QuoteRequested(symbol), Quote.class)
			.join();
		return quotes.answers().values().stream().mapToInt(Quote::price).min().orElseThrow();
	}

}
