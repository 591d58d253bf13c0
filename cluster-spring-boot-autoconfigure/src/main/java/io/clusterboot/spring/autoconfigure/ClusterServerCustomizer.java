package io.clusterboot.spring.autoconfigure;

import io.grpc.netty.NettyServerBuilder;

/**
 * Callback interface that can be implemented by beans wishing to customize the gRPC
 * server on which this member listens for the other members of the cluster.
 * <p>
 * The cluster has its own gRPC server, so the settings and interceptors of Spring's gRPC
 * server do not apply to it.
 * <p>
 * A bean of this type makes calls and locks slower, because all messages then pass
 * through gRPC, so that your interceptors see them. Without such a bean, a member writes
 * small messages directly to the socket.
 */
@FunctionalInterface
public interface ClusterServerCustomizer {

	/**
	 * Customize the server.
	 * @param server the builder to customize
	 */
	void customize(NettyServerBuilder server);

}
