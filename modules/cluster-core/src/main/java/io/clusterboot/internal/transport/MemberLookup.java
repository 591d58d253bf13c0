package io.clusterboot.internal.transport;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;

import io.clusterboot.NodeAddress;

/** Finds the IP addresses at which to dial a node. */
@FunctionalInterface
public interface MemberLookup {

	/** Relies on the name server alone. */
	MemberLookup BY_NAME = (address) -> HostLookup.find(address.host());

	/**
	 * Looks up a node. Blocks until the answer is known.
	 * @param address its address in the cluster
	 * @return its IP addresses, at least one
	 * @throws UnknownHostException if none is known
	 */
	List<InetAddress> lookUp(NodeAddress address) throws UnknownHostException;

}
