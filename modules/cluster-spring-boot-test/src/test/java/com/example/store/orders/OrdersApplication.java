package com.example.store.orders;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * An application with a web server.
 */
@SpringBootApplication
@RestController
public class OrdersApplication {

	private final String currency;

	OrdersApplication(@Value("${orders.currency:USD}") String currency) {
		this.currency = currency;
	}

	@GetMapping("/currency")
	String currency() {
		return this.currency;
	}

}
