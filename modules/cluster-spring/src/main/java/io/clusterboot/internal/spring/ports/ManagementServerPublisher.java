package io.clusterboot.internal.spring.ports;

import java.util.Map;
import java.util.Objects;

import io.clusterboot.Cluster;
import io.clusterboot.internal.ServerKind;

import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.boot.web.server.context.WebServerInitializedEvent;
import org.springframework.context.ApplicationContext;
import org.springframework.context.event.EventListener;
import org.springframework.web.context.WebApplicationContext;

/**
 * Publishes where the actuator has its endpoints, as far as that differs from
 * {@code /actuator} on the web server. Spring Boot Admin reads these entries.
 */
public final class ManagementServerPublisher implements ServerPublisher {

	private static final String DEFAULT_PATH = "/actuator";

	private final PortPublisher port;

	private final ApplicationContext context;

	private final boolean ownServer;

	private final String path;

	/**
	 * Creates a publisher.
	 * @param ownServer whether the actuator has a server of its own
	 * @param path the path of the endpoints, below the context path of a servlet
	 * application that shares its server with them
	 */
	public ManagementServerPublisher(Cluster cluster, ApplicationContext context, boolean ownServer, String path) {
		this.port = new PortPublisher(cluster, ServerKind.MANAGEMENT);
		this.context = context;
		this.ownServer = ownServer;
		this.path = path;
	}

	@EventListener
	void onWebServerInitialized(WebServerInitializedEvent event) {
		WebServerApplicationContext started = event.getApplicationContext();
		if (!this.ownServer && started == this.context) {
			publishPath(contextPath() + "/" + this.path);
		}
		else if (this.ownServer && started.getParent() == this.context
				&& "management".equals(started.getServerNamespace())) {
			StartedWebServer server = StartedWebServer.of(event);
			this.port.publish(server.port(), server.address(),
					Map.of(ServerKind.MANAGEMENT_SCHEME_KEY, server.secure() ? "https" : "http"));
			publishPath(this.path);
		}
	}

	private String contextPath() {
		return (this.context instanceof WebApplicationContext servlet)
				? Objects.requireNonNull(servlet.getServletContext(), "its server has started").getContextPath() : "";
	}

	private void publishPath(String parts) {
		String path = ("/" + parts).replaceAll("/+", "/").replaceFirst("(?<=.)/$", "");
		if (!path.equals(DEFAULT_PATH)) {
			this.port.put(Map.of(ServerKind.MANAGEMENT_PATH_KEY, path));
		}
	}

	@Override
	public Map<String, String> entries() {
		return this.port.entries();
	}

}
