package com.example.shop;

import java.util.Map;

import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

@RestController
class AuctionController {

	private final Auction auction;

	AuctionController(Auction auction) {
		this.auction = auction;
	}

	@GetMapping("/auction")
	Map<String, String> call() {
		return Map.of("api", this.auction.api());
	}

}
