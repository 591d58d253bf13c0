package io.clusterboot.spring.autoconfigure;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Arrays;

import io.clusterboot.internal.spring.membership.address.OwnAddress;
import io.clusterboot.settings.ClusterSettings;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a node without TLS uses loopback addresses only. Otherwise any process that
 * can reach the port could join the cluster and remove members.
 */
final class LoopbackAddressCheck {

	private LoopbackAddressCheck() {
	}

	/**
	 * Check the advertised host and the bind host.
	 * @param settings the settings of the node
	 * @param seedEntry the address of the node if it is from the seed nodes
	 * @throws InsecureClusterException if one of them is not a loopback address
	 */
	static void requireLoopback(ClusterSettings settings, @Nullable OwnAddress seedEntry) {
		if (seedEntry == null) {
			requireLoopback("clusterboot.host", settings.address().host());
		}
		else if (!seedEntry.listenOn().stream().allMatch(InetAddress::isLoopbackAddress)) {
			throw new InsecureClusterException("clusterboot.seed-nodes", settings.address().host());
		}
		requireLoopback("clusterboot.bind-host", settings.bindHost());
	}

	private static void requireLoopback(String property, String host) {
		if (!isLoopback(host)) {
			throw new InsecureClusterException(property, host);
		}
	}

	/** All addresses of a host name must be loopback addresses. */
	private static boolean isLoopback(String host) {
		try {
			return Arrays.stream(InetAddress.getAllByName(host)).allMatch(InetAddress::isLoopbackAddress);
		}
		catch (UnknownHostException ex) {
			return false;
		}
	}

}
