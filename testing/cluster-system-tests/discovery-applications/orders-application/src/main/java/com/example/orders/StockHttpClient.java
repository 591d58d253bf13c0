package com.example.orders;

import org.springframework.web.service.annotation.GetExchange;

/**
 * The group of this client has no base URL, so Spring Cloud LoadBalancer uses the name of
 * the group as the service.
 */
interface StockHttpClient {

	@GetExchange("/instance")
	String instance();

}
