package io.clusterboot.gateway;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

import io.clusterboot.Cluster;
import io.clusterboot.MemberStatus;
import io.clusterboot.testsupport.Patience;

import org.springframework.boot.SpringApplication;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Gateways of one cluster in this JVM. The header {@code X-Key} names the client.
 */
final class Gateways implements AutoCloseable {

	private static final List<String> PROPERTIES = List.of("spring.main.banner-mode=off", "server.address=127.0.0.1",
			"server.port=0", "server.shutdown=immediate", "spring.application.name=gateway",
			"clusterboot.host=127.0.0.1", "clusterboot.port=0", "clusterboot.shutdown-delay=0s",
			"clusterboot.timeout-factor=4", "clusterboot.bucket4j.enabled=true");

	private final List<ConfigurableApplicationContext> running = new ArrayList<>();

	/** Starts a gateway, and waits until all gateways see each other as UP. */
	ConfigurableApplicationContext start(List<String> properties, Class<?>... sources) {
		List<String> all = new ArrayList<>(PROPERTIES);
		all.addAll(properties);
		if (!this.running.isEmpty()) {
			all.add("clusterboot.seed-nodes=" + cluster(this.running.get(0)).self().address());
		}
		ConfigurableApplicationContext gateway = SpringApplication.run(sources,
				all.stream().map((property) -> "--" + property).toArray(String[]::new));
		this.running.add(gateway);
		await().atMost(Patience.LIMIT)
			.until(() -> this.running.stream().allMatch((each) -> membersUp(each) == this.running.size()));
		return gateway;
	}

	private static long membersUp(ApplicationContext gateway) {
		return cluster(gateway).state().members().stream().filter((each) -> each.status() == MemberStatus.UP).count();
	}

	private static Cluster cluster(ApplicationContext gateway) {
		return gateway.getBean(Cluster.class);
	}

	void stop(ConfigurableApplicationContext gateway) {
		this.running.remove(gateway);
		gateway.close();
	}

	static long admitted(ApplicationContext gateway, String path, String client, int requests) {
		return IntStream.range(0, requests).filter((request) -> admits(gateway, path, client)).count();
	}

	private static boolean admits(ApplicationContext gateway, String path, String client) {
		URI uri = URI.create("http://127.0.0.1:" + gateway.getEnvironment().getProperty("local.server.port") + path);
		try {
			HttpURLConnection connection = (HttpURLConnection) uri.toURL().openConnection(Proxy.NO_PROXY);
			connection.setRequestProperty("X-Key", client);
			int status = connection.getResponseCode();
			connection.disconnect();
			assertThat(status).isIn(200, 429);
			return status == 200;
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	@Override
	public void close() {
		while (!this.running.isEmpty()) {
			stop(this.running.get(this.running.size() - 1));
		}
	}

}
