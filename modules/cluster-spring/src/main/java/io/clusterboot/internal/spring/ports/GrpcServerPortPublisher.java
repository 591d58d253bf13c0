package io.clusterboot.internal.spring.ports;

import java.util.Map;

import io.clusterboot.Cluster;
import io.clusterboot.ClusterEvent;
import io.clusterboot.MemberEvent;
import io.clusterboot.grpc.ClusterNameResolverProvider;
import io.clusterboot.internal.spring.membership.MembershipObserver;

import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.EventListener;
import org.springframework.grpc.server.lifecycle.GrpcServerShutdownEvent;
import org.springframework.grpc.server.lifecycle.GrpcServerStartedEvent;

/**
 * Publishes the port of Spring's gRPC server to the other members.
 */
public final class GrpcServerPortPublisher implements MembershipObserver {

	private final ConfigurableApplicationContext context;

	private final PortPublisher port;

	public GrpcServerPortPublisher(Cluster cluster, ConfigurableApplicationContext context) {
		this.context = context;
		this.port = new PortPublisher(cluster, ClusterNameResolverProvider.PORT);
	}

	@EventListener
	void onServerStarted(GrpcServerStartedEvent event) {
		// The port is negative for an in-process server or a domain socket.
		this.port.publish(event.getPort(), Map.of());
	}

	/**
	 * Withdraws the port if only the server stops. When the application closes,
	 * {@link ShutdownDelay} withdraws it earlier.
	 */
	@EventListener
	void onServerShutdown(GrpcServerShutdownEvent event) {
		if (!this.context.isClosed()) {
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
