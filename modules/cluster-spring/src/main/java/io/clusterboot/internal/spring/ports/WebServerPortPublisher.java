package io.clusterboot.internal.spring.ports;

import java.util.Map;

import io.clusterboot.Cluster;
import io.clusterboot.internal.ServerKind;

import org.springframework.boot.web.server.context.WebServerInitializedEvent;
import org.springframework.context.ApplicationContext;
import org.springframework.context.event.ContextPausedEvent;
import org.springframework.context.event.ContextStoppedEvent;
import org.springframework.context.event.EventListener;

/**
 * Publishes the web server of one context to the other members. The events of its
 * children arrive here as well, and concern other servers.
 */
public final class WebServerPortPublisher implements ServerPublisher {

	private final PortPublisher port;

	private final ServerKind kind;

	private final ApplicationContext context;

	/** Creates a publisher. The kind is GRPC for a gRPC server inside the web server. */
	public WebServerPortPublisher(Cluster cluster, ServerKind kind, ApplicationContext context) {
		this.port = new PortPublisher(cluster, kind);
		this.kind = kind;
		this.context = context;
	}

	@EventListener
	void onWebServerInitialized(WebServerInitializedEvent event) {
		if (event.getApplicationContext() == this.context) {
			StartedWebServer server = StartedWebServer.of(event);
			this.port.publish(server.port(), server.address(), (server.secure() && this.kind == ServerKind.HTTP)
					? Map.of(ServerKind.SECURE_KEY, "true") : Map.of());
		}
	}

	/** A context that is stopped remains a member, but its web server has stopped. */
	@EventListener
	void onContextStopped(ContextStoppedEvent event) {
		if (event.getApplicationContext() == this.context && !(event instanceof ContextPausedEvent)) {
			this.port.withdraw();
		}
	}

	@Override
	public Map<String, String> entries() {
		return this.port.entries();
	}

}
