package com.example.auction;

import io.clusterboot.spring.ClusterEntities;

import org.springframework.stereotype.Service;

/** The caller in the example of {@code docs/reference/entities.md}. */
@Service
class Bidding {

	private final ClusterEntities entities;

	Bidding(ClusterEntities entities) {
		this.entities = entities;
	}

	void bid(String lot, long amount) throws BidTooLowException {
		this.entities.get(Auction.class, lot).bid(amount);
	}

}
