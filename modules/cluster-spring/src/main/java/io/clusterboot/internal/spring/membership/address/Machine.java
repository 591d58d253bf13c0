package io.clusterboot.internal.spring.membership.address;

import java.net.InetAddress;
import java.util.Collection;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

/**
 * What the machine of this node knows about names and addresses.
 */
interface Machine {

	/**
	 * Look up hosts, within a limited time.
	 * @param hosts host names and IP addresses
	 * @return the addresses of each host; an empty list if it is unknown or if the name
	 * server does not answer in time
	 */
	Map<String, List<InetAddress>> lookUp(Collection<String> hosts);

	/** Return whether a network interface that is up has an address. */
	boolean has(InetAddress address);

	/** Return the full host name in lower case; null if it is unknown. */
	@Nullable String name();

}
