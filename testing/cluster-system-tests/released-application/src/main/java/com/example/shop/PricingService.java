package com.example.shop;

import org.springframework.stereotype.Service;

@Service
class PricingService implements Pricing {

	@Override
	public String canonical(String symbol) {
		return symbol.strip();
	}

	@Override
	public Quote quote(String symbol) {
		return new Quote(symbol, 100 * symbol.length());
	}

}
