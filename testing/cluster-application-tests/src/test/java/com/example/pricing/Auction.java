package com.example.pricing;

import io.clusterboot.spring.ClusterExchange;

@ClusterExchange(singleton = true)
interface Auction {

	int bid(int amount);

}
