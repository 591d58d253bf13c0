package com.example.orders;

import org.springframework.cloud.openfeign.FeignClient;
import org.springframework.web.bind.annotation.GetMapping;

/**
 * Names the service in upper case, as Eureka shows it.
 */
@FeignClient("STOCK")
interface StockFeignClient {

	@GetMapping("/instance")
	String instance();

}
