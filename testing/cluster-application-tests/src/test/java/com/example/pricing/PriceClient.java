package com.example.pricing;

import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.stereotype.Component;
import org.springframework.web.client.RestClient;

@Component
class PriceClient {

	private final RestClient client;

	PriceClient(@LoadBalanced RestClient.Builder builder) {
		this.client = builder.clone().baseUrl("http://pricing").build();
	}

	String price(String item) {
		return this.client.get().uri("/prices/{item}", item).retrieve().body(String.class);
	}

}
