package io.clusterboot.internal.transport.grpc;

import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.internal.transport.MemberLookup;
import io.netty.util.NetUtil;
import org.jspecify.annotations.Nullable;

/**
 * Where a connection leads. Only equal routes share a connection, so a member is never
 * dialled over one to the former IP address of its name.
 *
 * @param address the address of the node, whose host TLS checks
 * @param member the incarnation there; null unless it has announced IP addresses
 * @param lookup finds the IP addresses, if the host is a name
 */
record Route(NodeAddress address, @Nullable NodeId member, MemberLookup lookup) {

	boolean isByName() {
		return NetUtil.createByteArrayFromIpAddressString(this.address.host()) == null;
	}
}
