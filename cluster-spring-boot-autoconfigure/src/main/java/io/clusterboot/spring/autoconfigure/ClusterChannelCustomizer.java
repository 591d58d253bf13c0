package io.clusterboot.spring.autoconfigure;

import io.grpc.netty.NettyChannelBuilder;

/**
 * Callback interface that can be implemented by beans wishing to customize the gRPC
 * channels to other members of the cluster.
 * <p>
 * A bean of this type makes calls and locks slower, because all messages then pass
 * through gRPC, so that your interceptors see them. Without such a bean, a member writes
 * small messages directly to the socket.
 * <p>
 * Do not turn on compression, because members accept no compressed messages.
 */
@FunctionalInterface
public interface ClusterChannelCustomizer {

	/**
	 * Customize a channel.
	 * @param channel the builder to customize
	 */
	void customize(NettyChannelBuilder channel);

}
