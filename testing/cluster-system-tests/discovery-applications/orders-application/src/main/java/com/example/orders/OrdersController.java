package com.example.orders;

import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * Passes on the answer of the service {@code stock}, with a path for each client.
 */
@RestController
class OrdersController {

	private final StockFeignClient feignClient;

	private final StockHttpClient httpClient;

	OrdersController(StockFeignClient feignClient, StockHttpClient httpClient) {
		this.feignClient = feignClient;
		this.httpClient = httpClient;
	}

	@GetMapping("/feign")
	String withFeign() {
		return this.feignClient.instance();
	}

	@GetMapping("/http-interface")
	String withHttpInterface() {
		return this.httpClient.instance();
	}

}
