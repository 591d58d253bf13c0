package io.clusterboot.internal.spring.membership.address;

import java.net.InetAddress;
import java.util.List;

import io.clusterboot.NodeAddress;

/**
 * The address of a node without a configured host.
 *
 * @param address the address at which other nodes reach this node
 * @param listenOn if the address was taken from the seed nodes, the IP addresses to
 * listen on unless a bind host is configured; otherwise empty
 */
public record OwnAddress(NodeAddress address, List<InetAddress> listenOn) {

	OwnAddress(NodeAddress address) {
		this(address, List.of());
	}

}
