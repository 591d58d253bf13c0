package io.clusterboot.sample;

import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

import io.clusterboot.Cluster;
import io.clusterboot.ClusterState;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Starts three nodes in one JVM. Each of them is a {@link SampleApplication} with its own
 * web server and cluster port.
 */
public final class ThreeNodeDemo {

	private static final Logger logger = LoggerFactory.getLogger(ThreeNodeDemo.class);

	static final List<Node> NODES = List.of(new Node(8080, 7946, "web"), new Node(8081, 7947, "web,pricing"),
			new Node(8082, 7948, "web,pricing"));

	private ThreeNodeDemo() {
	}

	public static void main(String[] args) throws InterruptedException {
		long start = System.nanoTime();
		List<ConfigurableApplicationContext> contexts = start(NODES);
		while (!contexts.stream().allMatch(ThreeNodeDemo::seesAllNodes)) {
			Thread.sleep(20);
		}
		logger.info("Three nodes are one cluster, {} ms after the start of the first\n{}",
				Duration.ofNanos(System.nanoTime() - start).toMillis(),
				NODES.stream().map(Node::toString).collect(Collectors.joining("\n")));
	}

	static List<ConfigurableApplicationContext> start(List<Node> nodes) {
		return nodes.stream().map((node) -> start(node, nodes)).toList();
	}

	static ConfigurableApplicationContext start(Node node, List<Node> seedNodes) {
		return SpringApplication.run(SampleApplication.class, "--server.address=127.0.0.1",
				"--server.port=" + node.httpPort(), "--clusterboot.port=" + node.clusterPort(),
				"--clusterboot.seed-nodes=" + seedNodes.stream().map(Node::address).collect(Collectors.joining(",")),
				"--clusterboot.roles=" + node.roles(), "--management.endpoint.cluster.access=unrestricted",
				"--spring.main.banner-mode=off", "--spring.main.log-startup-info=false", "--logging.level.root=warn",
				"--logging.level.io.clusterboot=info",
				"--logging.pattern.console=%d{HH:mm:ss.SSS} %-5level %msg%n%wEx");
	}

	private static boolean seesAllNodes(ConfigurableApplicationContext context) {
		ClusterState state = context.getBean(Cluster.class).state();
		return state.agreed() && state.members().size() == NODES.size();
	}

	record Node(int httpPort, int clusterPort, String roles) {

		String address() {
			return "127.0.0.1:" + this.clusterPort;
		}

		@Override
		public String toString() {
			return "  http://localhost:%d/actuator/cluster/dashboard  member %s, roles %s".formatted(this.httpPort,
					address(), this.roles);
		}

	}

}
