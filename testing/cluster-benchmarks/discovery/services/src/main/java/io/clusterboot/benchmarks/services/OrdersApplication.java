package io.clusterboot.benchmarks.services;

import java.net.http.HttpClient;
import java.time.Duration;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.context.annotation.Bean;
import org.springframework.http.client.JdkClientHttpRequestFactory;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;

/**
 * Calls {@link StockApplication}, and answers with the names of both instances.
 */
@SpringBootConfiguration(proxyBeanMethods = false)
@EnableAutoConfiguration
@RestController
public final class OrdersApplication {

	private final String instance;

	private final RestClient stock;

	OrdersApplication(@Value("${instance}") String instance, @LoadBalanced RestClient.Builder builder) {
		this.instance = instance;
		this.stock = builder.clone().baseUrl("http://stock").build();
	}

	public static void main(String[] args) {
		new SpringApplicationBuilder(OrdersApplication.class).profiles("orders").run(args);
	}

	/**
	 * Names its HTTP client, because Eureka brings that of Apache, which Spring would
	 * prefer and which repeats requests. The builder is no default candidate, or Eureka
	 * would call its own server through the load balancer.
	 */
	@Bean(defaultCandidate = false)
	@LoadBalanced
	static RestClient.Builder restClientBuilder(@Value("${timeout}") Duration timeout) {
		JdkClientHttpRequestFactory requests = new JdkClientHttpRequestFactory(
				HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(timeout).build());
		requests.setReadTimeout(timeout);
		return RestClient.builder().requestFactory(requests);
	}

	@PostMapping("/orders")
	String order() {
		return this.instance + " " + this.stock.post().uri("/reservations").retrieve().body(String.class);
	}

}
