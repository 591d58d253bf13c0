package com.example.shop;

import org.springframework.util.Assert;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

@RestController
class QuoteController {

	private final Pricing pricing;

	QuoteController(Pricing pricing) {
		this.pricing = pricing;
	}

	@GetMapping("/quotes/{symbol}")
	Pricing.Quote quote(@PathVariable String symbol) {
		Pricing.Quote quote = this.pricing.quote(this.pricing.canonical(symbol));
		Assert.state(quote.symbol().equals(symbol), () -> "The answer for " + symbol + " is " + quote);
		return quote;
	}

}
