package io.clusterboot.internal.spring.ports;

import java.util.Map;

import io.clusterboot.Cluster;
import io.clusterboot.ClusterEvent;
import io.clusterboot.MemberEvent;
import io.clusterboot.internal.spring.membership.MembershipObserver;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.web.server.context.WebServerInitializedEvent;
import org.springframework.context.ApplicationContext;
import org.springframework.context.event.ContextPausedEvent;
import org.springframework.context.event.ContextStoppedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.util.StringUtils;

/**
 * Publishes the port of the web server to the other members.
 */
public final class WebServerPortPublisher implements MembershipObserver {

	private final PortPublisher port;

	private final Map<String, String> metadata;

	private volatile @Nullable ApplicationContext context;

	public WebServerPortPublisher(Cluster cluster, String key, Map<String, String> metadata) {
		this.port = new PortPublisher(cluster, key);
		this.metadata = metadata;
	}

	@EventListener
	void onWebServerInitialized(WebServerInitializedEvent event) {
		// The server of the management endpoints has a namespace.
		if (!StringUtils.hasText(event.getApplicationContext().getServerNamespace())) {
			this.context = event.getApplicationContext();
			this.port.publish(event.getWebServer().getPort(), this.metadata);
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
	public void onClusterEvent(ClusterEvent event) {
		if (event instanceof MemberEvent change) {
			this.port.onMemberEvent(change);
		}
	}

}
