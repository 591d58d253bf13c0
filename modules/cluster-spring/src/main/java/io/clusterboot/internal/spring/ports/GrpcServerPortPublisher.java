package io.clusterboot.internal.spring.ports;

import java.net.InetSocketAddress;
import java.util.Map;

import io.clusterboot.Cluster;
import io.clusterboot.internal.ServerKind;
import io.grpc.Server;
import org.jspecify.annotations.Nullable;

import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.EventListener;
import org.springframework.grpc.server.lifecycle.GrpcServerShutdownEvent;
import org.springframework.grpc.server.lifecycle.GrpcServerStartedEvent;

/**
 * Publishes Spring's gRPC server to the other members. Of several servers with a port, as
 * with a child context, that is the first one for as long as it runs.
 */
public final class GrpcServerPortPublisher {

	private final ConfigurableApplicationContext context;

	private final PortPublisher port;

	private @Nullable Server server;

	public GrpcServerPortPublisher(Cluster cluster, ConfigurableApplicationContext context) {
		this.context = context;
		this.port = new PortPublisher(cluster, ServerKind.GRPC);
	}

	@EventListener
	synchronized void onServerStarted(GrpcServerStartedEvent event) {
		// An in-process server or a domain socket has another kind of address.
		if (this.server == null && event.getPort() > 0
				&& event.getServer().getListenSockets().get(0) instanceof InetSocketAddress socket) {
			this.server = event.getServer();
			this.port.publish(event.getPort(), socket.getAddress(), Map.of());
		}
	}

	/**
	 * Withdraws the port if only the server stops. When the application closes,
	 * {@link ShutdownDelay} withdraws it earlier.
	 */
	@EventListener
	synchronized void onServerShutdown(GrpcServerShutdownEvent event) {
		if (event.getServer() == this.server && !this.context.isClosed()) {
			this.server = null;
			this.port.withdraw();
		}
	}

}
