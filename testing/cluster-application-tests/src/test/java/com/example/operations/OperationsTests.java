package com.example.operations;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.security.config.Customizer;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.annotation.web.configuration.EnableWebSecurity;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.test.util.TestSocketUtils;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Tests the examples of the pages on operations, monitoring, the endpoint and the
 * dashboard.
 */
@Tag("slow")
class OperationsTests {

	private static final Duration TIMEOUT = Duration.ofSeconds(60);

	private static final String READINESS = "/actuator/health/readiness";

	private final HttpClient client = HttpClient.newHttpClient();

	private final List<ConfigurableApplicationContext> replicas = new ArrayList<>();

	private final int seedPort = TestSocketUtils.findAvailableTcpPort();

	@AfterEach
	void stopReplicas() {
		this.replicas.forEach(ConfigurableApplicationContext::close);
	}

	@Test
	void membersAreReadyAndShownUntilTheyStop() throws Exception {
		String first = start(this.seedPort, Shop.class);
		// A replica that joins before the first election may win it.
		await().atMost(TIMEOUT).until(() -> json(first + "/actuator/cluster").hasNonNull("leader"));
		String second = start(0, Shop.class, WebSecurity.class);
		await().atMost(TIMEOUT).untilAsserted(() -> {
			assertThat(get(first + "/actuator/metrics/clusterboot.members?tag=status:UP").body())
				.contains("\"measurements\":[{\"statistic\":\"VALUE\",\"value\":2.0}]");
			assertThat(get(second + READINESS).body()).isEqualTo("{\"status\":\"UP\"}");
		});
		assertThat(get(second + "/actuator/cluster").statusCode()).isEqualTo(302);
		assertThat(json(first + "/actuator/cluster").path("leader").asString()).endsWith(":" + this.seedPort);
		assertThat(get(first + "/actuator/cluster/dashboard").body()).contains("data-commands=\"false\"");

		CompletableFuture<Void> stopped = CompletableFuture.runAsync(this.replicas.get(1)::close);
		await().atMost(TIMEOUT).until(() -> get(second + READINESS).statusCode() == 503);
		assertThat(get(second + READINESS).body()).isEqualTo("{\"status\":\"OUT_OF_SERVICE\"}");
		assertThat(get(second + "/login").statusCode()).as("a request during the delay").isEqualTo(200);
		stopped.get();
		await().atMost(TIMEOUT).until(() -> json(first + "/actuator/cluster").path("members").size() == 1);
		assertThat(json(first + "/actuator/cluster/history").findValuesAsString("type")).contains("leaving")
			.doesNotContain("unreachable");
	}

	@Test
	void readinessRedirectsToTheLoginUnlessItIsPermitted() throws Exception {
		HttpResponse<String> answer = get(start(this.seedPort, Shop.class, LoginEverywhere.class) + READINESS);
		assertThat(answer.statusCode()).isEqualTo(302);
		assertThat(answer.headers().firstValue("Location").orElseThrow()).contains("/login");
	}

	/**
	 * Starts a replica and returns its URL. It starts on another thread, as an
	 * application that a test starts is isolated.
	 */
	private String start(int port, Class<?>... sources) {
		ConfigurableApplicationContext replica = CompletableFuture
			.supplyAsync(() -> new SpringApplicationBuilder(sources).run(
					"--spring.config.location=classpath:/com/example/operations/application.yml",
					"--clusterboot.seed-nodes=localhost:" + this.seedPort, "--clusterboot.port=" + port,
					"--server.port=0", "--server.address=127.0.0.1", "--spring.grpc.server.enabled=false"))
			.join();
		this.replicas.add(replica);
		return "http://127.0.0.1:" + replica.getEnvironment().getProperty("local.server.port");
	}

	private JsonNode json(String url) throws IOException, InterruptedException {
		return JsonMapper.shared().readTree(get(url).body());
	}

	private HttpResponse<String> get(String url) throws IOException, InterruptedException {
		return this.client.send(HttpRequest.newBuilder(URI.create(url)).build(), HttpResponse.BodyHandlers.ofString());
	}

	@EnableAutoConfiguration
	static class Shop {

	}

	@EnableWebSecurity
	static class LoginEverywhere {

		@Bean
		SecurityFilterChain requests(HttpSecurity http) {
			return http.authorizeHttpRequests((requests) -> requests.anyRequest().authenticated())
				.formLogin(Customizer.withDefaults())
				.build();
		}

	}

}
