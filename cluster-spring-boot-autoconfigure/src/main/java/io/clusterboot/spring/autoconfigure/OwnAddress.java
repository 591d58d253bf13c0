package io.clusterboot.spring.autoconfigure;

import java.net.InetAddress;
import java.util.List;

import io.clusterboot.NodeAddress;
import io.clusterboot.settings.ClusterSettings;

/**
 * The address of this node before customizers are applied.
 *
 * @param address the address at which other nodes reach this node
 * @param listenOn if the address was taken from the seed nodes, the IP addresses to
 * listen on unless a bind host is configured; otherwise empty
 */
record OwnAddress(NodeAddress address, List<InetAddress> listenOn) {

	OwnAddress(NodeAddress address) {
		this(address, List.of());
	}

	/** Whether the node runs under this address, and it is from the seed nodes. */
	boolean isSeedEntryOf(ClusterSettings settings) {
		return !this.listenOn.isEmpty() && this.address.equals(settings.address());
	}

	/** The addresses to listen on in addition to a bind host that is the first one. */
	List<InetAddress> furtherAddresses(ClusterSettings settings) {
		boolean first = this.listenOn.get(0).getHostAddress().equals(settings.bindHost());
		return first ? this.listenOn.subList(1, this.listenOn.size()) : List.of();
	}

}
