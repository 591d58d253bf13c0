package com.example.shop;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import com.example.orders.Orders;
import io.clusterboot.ownership.ClusterLock;
import io.clusterboot.ownership.ClusterLocks;
import io.clusterboot.spring.JobRun;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.io.ClassPathResource;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.test.util.TestSocketUtils;
import org.springframework.web.client.RestClient;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Tests the examples of the README with three replicas on free ports.
 */
class ShopClusterTests {

	private final List<ConfigurableApplicationContext> replicas = new ArrayList<>();

	private final SharedStore store = new SharedStore();

	@AfterEach
	void stopReplicas() {
		this.replicas.forEach(ConfigurableApplicationContext::close);
	}

	@Test
	@Tag("slow")
	void threeReplicasShareAJobALockAndACache(@TempDir Path directory) throws Exception {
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
		assertThatTheLockHasOneHolder();
		assertThatAnEvictionReachesAllReplicas();
		await().atMost(Duration.ofSeconds(30)).until(() -> !this.store.reminders.isEmpty());
		stopReplicas();
		assertThat(this.store.reminders).doesNotHaveDuplicates();
	}

	private void assertThatTheLockHasOneHolder() throws Exception {
		FutureTask<Boolean> payment = new FutureTask<>(() -> {
			orders().get(1).pay("17");
			return true;
		});
		ClusterLocks locks = this.replicas.get(0).getBean(ClusterLocks.class);
		long token;
		try (ClusterLock lock = locks.acquire("order-17", Duration.ofSeconds(30))) {
			token = lock.token();
			new Thread(payment).start();
			await().during(Duration.ofMillis(300)).until(this.store.payments::isEmpty);
		}
		payment.get();
		assertThat(this.store.payments).singleElement().matches((next) -> next > token);
	}

	private void assertThatAnEvictionReachesAllReplicas() {
		await().untilAsserted(() -> {
			orders().get(0).setPrice("tea", 3);
			assertThat(orders()).extracting((orders) -> orders.price("tea")).containsOnly(3);
			this.store.setPrice("tea", 4);
			assertThat(orders()).extracting((orders) -> orders.price("tea")).as("cached prices").containsOnly(3);
		});
		orders().get(0).setPrice("tea", 5);
		await().untilAsserted(() -> assertThat(orders()).extracting((orders) -> orders.price("tea")).containsOnly(5));
	}

	private List<Orders> orders() {
		return this.replicas.stream().map((replica) -> replica.getBean(Orders.class)).toList();
	}

	/** Starts on another thread, as an application that a test starts is isolated. */
	private ConfigurableApplicationContext start(Path configuration, int port) {
		SpringApplicationBuilder application = new SpringApplicationBuilder(ShopApplication.class, Features.class,
				Orders.class)
			.initializers((context) -> context.getBeanFactory().registerSingleton("store", this.store));
		return CompletableFuture.supplyAsync(() -> application.run("--spring.config.location=" + configuration.toUri(),
				"--clusterboot.port=" + port, "--server.port=0", "--server.address=127.0.0.1",
				"--spring.grpc.server.enabled=false", "--clusterboot.shutdown-delay=0", "--spring.cache.type=simple"))
			.join();
	}

	private static JsonNode endpoint(ConfigurableApplicationContext replica) {
		return RestClient.create()
			.get()
			.uri("http://127.0.0.1:{port}/actuator/cluster", replica.getEnvironment().getProperty("local.server.port"))
			.retrieve()
			.body(JsonNode.class);
	}

	@EnableCaching
	@EnableScheduling
	static class Features {

	}

	private static final class SharedStore implements Orders.Store {

		private final List<Instant> reminders = new CopyOnWriteArrayList<>();

		private final List<Long> payments = new CopyOnWriteArrayList<>();

		private volatile int price;

		@Override
		public void sendReminders() {
			this.reminders.add(JobRun.current().dueTime());
		}

		@Override
		public void pay(String order, long token) {
			this.payments.add(token);
		}

		@Override
		public void setPrice(String item, int price) {
			this.price = price;
		}

		@Override
		public int price(String item) {
			return this.price;
		}

	}

}
