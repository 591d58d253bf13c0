package io.clusterboot.system;

import java.time.Duration;

import io.clusterboot.ownership.ClusterLock;
import io.clusterboot.ownership.ClusterLocks;
import io.clusterboot.spring.ClusterExchange;
import io.clusterboot.spring.ImportClusterServices;

import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/**
 * The part of a {@link Replica} that serves a {@link RequestLoad}. Each request takes a
 * lock and calls the next member, and nothing is tried twice.
 */
@Configuration(proxyBeanMethods = false)
@ConditionalOnProperty("replica.checkout")
@ImportClusterServices(Checkout.Prices.class)
@Import({ Checkout.PriceList.class, Checkout.QuoteController.class })
class Checkout {

	@ClusterExchange
	interface Prices {

		int price(String symbol);

		long process();

	}

	static class PriceList implements Prices {

		@Override
		public int price(String symbol) {
			return symbol.length();
		}

		@Override
		public long process() {
			return ProcessHandle.current().pid();
		}

	}

	@RestController
	static class QuoteController {

		private final Prices prices;

		private final ClusterLocks locks;

		QuoteController(Prices prices, ClusterLocks locks) {
			this.prices = prices;
			this.locks = locks;
		}

		/** Returns the process that has answered a call. */
		@GetMapping("/routee")
		long routee() {
			return this.prices.process();
		}

		@GetMapping("/quotes/{symbol}")
		int quote(@PathVariable String symbol) throws InterruptedException {
			try (ClusterLock ignored = this.locks.acquire("quote-" + symbol, Duration.ofSeconds(10))) {
				return this.prices.price(symbol);
			}
		}

	}

}
