package com.example.shop;

import io.clusterboot.Cluster;
import io.clusterboot.routing.RoutingStrategy;
import io.clusterboot.spring.ClusterExchange;
import io.clusterboot.spring.ImportClusterServices;
import io.clusterboot.spring.RoutingKey;

import org.springframework.stereotype.Service;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

@RestController
@ImportClusterServices(QuoteController.Quotes.class)
class QuoteController {

	private final Quotes quotes;

	QuoteController(Quotes quotes) {
		this.quotes = quotes;
	}

	@GetMapping("/quotes/{item}")
	String quote(@PathVariable String item) {
		return this.quotes.quote(item);
	}

	@ClusterExchange(strategy = RoutingStrategy.CONSISTENT_HASH, idempotent = true)
	interface Quotes {

		String quote(@RoutingKey String item);

	}

	@Service
	static class QuoteService implements Quotes {

		private final Cluster cluster;

		QuoteService(Cluster cluster) {
			this.cluster = cluster;
		}

		@Override
		public String quote(String item) {
			return item + " was quoted by " + this.cluster.self().address();
		}

	}

}
