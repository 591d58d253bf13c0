package io.clusterboot.sample.quotes;

import io.clusterboot.routing.RoutingStrategy;
import io.clusterboot.spring.ClusterExchange;
import io.clusterboot.spring.RoutingKey;

/**
 * Returns prices. Each call goes to a member with the role {@code pricing}, and calls for
 * the same symbol go to the same member. If that member is lost during a call, the call
 * is retried on another member.
 */
@ClusterExchange(role = "pricing", strategy = RoutingStrategy.CONSISTENT_HASH, idempotent = true)
public interface Pricing {

	/** Returns the price of a symbol, such as {@code ACME}. */
	Quote quote(@RoutingKey String symbol);

}
