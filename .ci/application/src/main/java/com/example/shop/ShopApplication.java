package com.example.shop;

import java.time.LocalDate;

import io.clusterboot.Cluster;
import io.clusterboot.ClusterState;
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

	private static boolean isFormed(ClusterState state) {
		return state.leader() != null && !state.upMembers("pricing").isEmpty()
				&& !state.upMembers("checkout").isEmpty();
	}

	record QuoteRequested(String symbol, LocalDate day) {
	}

	record Quote(String symbol, LocalDate validUntil) {
	}

}
