package com.example.pricing;

import io.clusterboot.routing.RoutingStrategy;
import io.clusterboot.spring.ClusterExchange;
import io.clusterboot.spring.RoutingKey;

@ClusterExchange(role = "pricing", strategy = RoutingStrategy.CONSISTENT_HASH)
interface Discounts {

	@ClusterExchange(idempotent = true)
	int percentFor(@RoutingKey String customer);

}
