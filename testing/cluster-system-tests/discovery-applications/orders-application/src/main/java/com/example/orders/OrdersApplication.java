package com.example.orders;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.cloud.openfeign.EnableFeignClients;
import org.springframework.context.annotation.Bean;
import org.springframework.web.service.registry.ImportHttpServices;

/**
 * Calls the service {@code stock} once during its start, and then for each request.
 */
@SpringBootApplication
@EnableFeignClients
@ImportHttpServices(group = "stock", types = StockHttpClient.class)
public class OrdersApplication {

	private static final Log logger = LogFactory.getLog(OrdersApplication.class);

	public static void main(String[] args) {
		SpringApplication.run(OrdersApplication.class, args);
	}

	/** The start fails if this call does. */
	@Bean
	ApplicationRunner firstCall(StockFeignClient stock) {
		return (arguments) -> logger.info("The call during the start has reached " + stock.instance());
	}

}
