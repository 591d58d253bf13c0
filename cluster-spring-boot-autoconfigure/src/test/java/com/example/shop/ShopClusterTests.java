package com.example.shop;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.io.ClassPathResource;
import org.springframework.test.util.TestSocketUtils;
import org.springframework.web.client.RestClient;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Tests the steps of the README: three replicas with its configuration, but on free
 * ports.
 */
class ShopClusterTests {

	private final List<ConfigurableApplicationContext> replicas = new ArrayList<>();

	@AfterEach
	void stopReplicas() {
		this.replicas.forEach(ConfigurableApplicationContext::close);
	}

	@Test
	@Tag("slow")
	void threeReplicasShowOneClusterWithALeader(@TempDir Path directory) throws IOException {
		String configuration = new ClassPathResource("application.yml", getClass())
			.getContentAsString(StandardCharsets.UTF_8);
		List<Integer> ports = Stream.generate(TestSocketUtils::findAvailableTcpPort).distinct().limit(3).toList();
		configuration = Pattern.compile(":794([678])")
			.matcher(configuration)
			.replaceAll((port) -> ":" + ports.get(Integer.parseInt(port.group(1)) - 6));
		Path file = Files.writeString(directory.resolve("application.yml"), configuration);
		ports.forEach((port) -> this.replicas.add(start(file, port)));
		List<String> addresses = ports.stream().map((port) -> "localhost:" + port).toList();
		await().atMost(Duration.ofSeconds(60)).untilAsserted(() -> {
			List<JsonNode> answers = this.replicas.stream().map(ShopClusterTests::endpoint).toList();
			assertThat(answers.stream().map((answer) -> answer.path("leader").asString("")).distinct()).singleElement()
				.isIn(addresses);
			assertThat(answers).allSatisfy((answer) -> {
				assertThat(answer.path("members").findValuesAsString("status")).containsExactly("UP", "UP", "UP");
				assertThat(answer.path("voters").findValuesAsString("address")).hasSameElementsAs(addresses);
			});
		});
	}

	/** Starts on another thread, as an application that a test starts is isolated. */
	private static ConfigurableApplicationContext start(Path configuration, int port) {
		return CompletableFuture.supplyAsync(() -> SpringApplication.run(ShopApplication.class,
				"--spring.config.location=" + configuration.toUri(), "--clusterboot.port=" + port, "--server.port=0",
				"--server.address=127.0.0.1", "--spring.grpc.server.enabled=false", "--clusterboot.shutdown-delay=0"))
			.join();
	}

	private static JsonNode endpoint(ConfigurableApplicationContext replica) {
		return RestClient.create()
			.get()
			.uri("http://127.0.0.1:{port}/actuator/cluster", replica.getEnvironment().getProperty("local.server.port"))
			.retrieve()
			.body(JsonNode.class);
	}

}
