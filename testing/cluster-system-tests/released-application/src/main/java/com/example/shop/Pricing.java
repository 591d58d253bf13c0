package com.example.shop;

import io.clusterboot.routing.RoutingStrategy;
import io.clusterboot.spring.ClusterExchange;
import io.clusterboot.spring.RoutingKey;

/** A service of all members. It is not idempotent, so no retry hides a lost call. */
@ClusterExchange(role = "pricing", strategy = RoutingStrategy.CONSISTENT_HASH)
public interface Pricing extends Directory<String> {

	Quote quote(@RoutingKey String symbol);

	record Quote(String symbol, int cents) {
	}

}
