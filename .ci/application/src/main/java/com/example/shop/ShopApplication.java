package com.example.shop;

import java.time.LocalDate;

import io.clusterboot.Cluster;
import io.clusterboot.ClusterState;
import io.clusterboot.spring.ClusterEntities;
import io.clusterboot.spring.ClusterEntity;
import io.clusterboot.spring.ClusterListener;
import io.clusterboot.spring.ClusterTemplate;

import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.annotation.Bean;
import org.springframework.core.annotation.Order;

@SpringBootApplication
public class ShopApplication {

	public static void main(String[] args) {
		SpringApplication.run(ShopApplication.class, args);
	}

	@ClusterListener("quotes")
	Quote quote(QuoteRequested request) {
		return new Quote(request.symbol(), request.day().plusDays(1));
	}

	@Bean
	@ConditionalOnProperty(name = "clusterboot.roles", havingValue = "pricing")
	ApplicationRunner printAddress(Cluster cluster) {
		return (args) -> System.out.println("address: " + cluster.self().address());
	}

	@Bean
	@Order(0)
	@ConditionalOnProperty(name = "clusterboot.roles", havingValue = "checkout")
	ApplicationRunner askForQuote(Cluster cluster, ClusterTemplate template) {
		return (args) -> {
			while (!isFormed(cluster.state())) {
				Thread.sleep(20);
			}
			QuoteRequested request = new QuoteRequested("ACME", LocalDate.of(2030, 1, 1));
			System.out.println("answer: " + template.anyMember("pricing").askAndWait("quotes", request, Quote.class));
		};
	}

	@Bean
	@ConditionalOnProperty(name = "clusterboot.roles", havingValue = "checkout")
	ApplicationRunner fillCart(ClusterEntities entities) {
		return (args) -> {
			entities.get(Cart.class, "ann").add(2);
			System.out.println("items in the cart: " + entities.get(Cart.class, "ann").add(3));
		};
	}

	private static boolean isFormed(ClusterState state) {
		return state.leader() != null && !state.upMembers("pricing").isEmpty()
				&& !state.upMembers("checkout").isEmpty();
	}

	interface Cart {

		int add(int items);

	}

	@ClusterEntity(value = Cart.class, role = "pricing")
	static class OpenCart implements Cart {

		private int items;

		@Override
		public int add(int items) {
			this.items += items;
			return this.items;
		}

	}

	record QuoteRequested(String symbol, LocalDate day) {
	}

	record Quote(String symbol, LocalDate validUntil) {
	}

}
