package io.clusterboot.internal.transport.grpc;

import io.clusterboot.NodeAddress;
import io.grpc.CallOptions;

/**
 * Tells an interceptor to which node a call leads. The authority of the channel does not:
 * with a secret or a shared certificate, all nodes have the same one.
 */
public final class DialledAddress {

	/** The option that each call to another node has. */
	public static final CallOptions.Key<NodeAddress> KEY = CallOptions.Key.create("clusterboot.dialled-address");

	private DialledAddress() {
	}

}
