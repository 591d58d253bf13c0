package io.clusterboot.sample;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

import io.clusterboot.Cluster;
import io.clusterboot.ClusterState;
import jakarta.servlet.Filter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.web.servlet.function.RouterFunction;
import org.springframework.web.servlet.function.RouterFunctions;
import org.springframework.web.servlet.function.ServerRequest;
import org.springframework.web.servlet.function.ServerResponse;

/**
 * Starts three members in one JVM. Each member is a {@link SampleApplication} with its
 * own web server and cluster port. Only this demo lets the page stop and start members.
 */
public final class ThreeNodeDemo {

	private static final Logger logger = LoggerFactory.getLogger(ThreeNodeDemo.class);

	static final List<Node> NODES = List.of(new Node(8080, 7946, "web"), new Node(8081, 7947, "web,pricing"),
			new Node(8082, 7948, "web,pricing"));

	private final Map<Node, ConfigurableApplicationContext> running = new HashMap<>();

	private final List<Node> nodes;

	ThreeNodeDemo(List<Node> nodes) {
		this.nodes = nodes;
	}

	public static void main(String[] args) throws InterruptedException {
		long start = System.nanoTime();
		List<ConfigurableApplicationContext> contexts = NODES.stream().map(new ThreeNodeDemo(NODES)::start).toList();
		while (!contexts.stream().allMatch(ThreeNodeDemo::seesAllNodes)) {
			Thread.sleep(20);
		}
		logger.info("Three members are one cluster, {} ms after the start of the first\n{}",
				Duration.ofNanos(System.nanoTime() - start).toMillis(),
				NODES.stream().map(Node::toString).collect(Collectors.joining("\n")));
	}

	/** Starts a member, unless it is running. */
	synchronized ConfigurableApplicationContext start(Node node) {
		String seeds = this.nodes.stream().map(Node::address).collect(Collectors.joining(","));
		// The first member would wait for the other seed nodes, which start after it.
		String formationTimeout = this.running.isEmpty() ? "1s" : "5s";
		return this.running.computeIfAbsent(node,
				(absent) -> new SpringApplicationBuilder(SampleApplication.class).profiles("tour")
					.initializers((context) -> addButtons((GenericApplicationContext) context))
					.run("--server.address=127.0.0.1", "--server.port=" + node.httpPort(),
							"--clusterboot.port=" + node.clusterPort(), "--clusterboot.seed-nodes=" + seeds,
							"--clusterboot.formation-timeout=" + formationTimeout,
							"--clusterboot.roles=" + node.roles(), "--management.endpoint.cluster.access=unrestricted",
							"--spring.main.banner-mode=off", "--spring.main.log-startup-info=false",
							"--logging.level.root=warn", "--logging.level.io.clusterboot=info",
							"--logging.pattern.console=%d{HH:mm:ss.SSS} %-5level %msg%n%wEx"));
	}

	/** Stops a member, unless it is the last one, which the page needs. */
	private synchronized void stop(Node node) {
		if (this.running.size() > 1 && this.running.containsKey(node)) {
			this.running.remove(node).close();
		}
	}

	private void addButtons(GenericApplicationContext context) {
		Map<Integer, String> addresses = this.nodes.stream().collect(Collectors.toMap(Node::httpPort, Node::address));
		RouterFunctions.Builder routes = RouterFunctions.route()
			.GET("/demo", (request) -> ServerResponse.ok().body(addresses));
		for (Node node : this.nodes) {
			routes.POST("/demo/" + node.httpPort() + "/start", (request) -> press(request, () -> start(node)));
			routes.POST("/demo/" + node.httpPort() + "/stop", (request) -> press(request, () -> stop(node)));
		}
		context.registerBean(RouterFunction.class, routes::build);
		context.registerBean(Filter.class, this::ownPagesOnly);
	}

	/**
	 * Refuses the requests of other sites, also to the actuator, which accepts commands
	 * in the demo. CORS alone would admit a site whose name resolves to this machine.
	 */
	private Filter ownPagesOnly() {
		return (request, response, chain) -> {
			String origin = ((HttpServletRequest) request).getHeader("Origin");
			if (origin == null || isOwnPage(origin) || origin.equals("http://127.0.0.1:" + request.getLocalPort())) {
				chain.doFilter(request, response);
			}
			else {
				((HttpServletResponse) response).setStatus(HttpServletResponse.SC_FORBIDDEN);
			}
		};
	}

	private boolean isOwnPage(@Nullable String origin) {
		return this.nodes.stream().anyMatch((node) -> node.origin().equals(origin));
	}

	private ServerResponse press(ServerRequest request, Runnable action) {
		if (!isOwnPage(request.headers().firstHeader("Origin"))) {
			return ServerResponse.status(403).build();
		}
		// A member that stops waits for its requests, and its class loader ends with it.
		Thread thread = new Thread(action, "demo-button");
		thread.setContextClassLoader(ThreeNodeDemo.class.getClassLoader());
		thread.start();
		return ServerResponse.accepted().build();
	}

	private static boolean seesAllNodes(ConfigurableApplicationContext context) {
		ClusterState state = context.getBean(Cluster.class).state();
		return state.agreed() && state.members().size() == NODES.size();
	}

	record Node(int httpPort, int clusterPort, String roles) {

		String address() {
			return "127.0.0.1:" + this.clusterPort;
		}

		String origin() {
			return "http://localhost:" + this.httpPort;
		}

		@Override
		public String toString() {
			return "  %s/  member %s, roles %s".formatted(origin(), address(), this.roles);
		}

	}

}
