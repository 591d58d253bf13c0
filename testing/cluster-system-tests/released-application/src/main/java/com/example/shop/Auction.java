package com.example.shop;

import io.clusterboot.spring.ClusterExchange;

/** A service of the one member that has started the {@link Auctioneer}. */
@ClusterExchange(singleton = true)
public interface Auction {

	/** Returns the jar with the API of Cluster Boot at that member. */
	String api();

}
