package io.clusterboot.internal.spring.membership.address;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

import io.clusterboot.InvalidSettingException;
import io.clusterboot.internal.logging.Loggers;
import org.jspecify.annotations.Nullable;

import org.springframework.util.StringUtils;

/**
 * Finds the address at which other machines are likely to reach this one. It prefers
 * private IPv4 addresses, then other IPv4 addresses, then IPv6 addresses, each in the
 * order of the network interfaces. Loopback and link-local addresses are ignored.
 */
public final class NonLoopbackAddress {

	public static final String PREFERRED_NETWORKS = "clusterboot.preferred-networks";

	private static final Comparator<InetAddress> PREFERENCE = Comparator
		.comparing((InetAddress address) -> !(address instanceof Inet4Address))
		.thenComparing((address) -> !address.isSiteLocalAddress());

	private NonLoopbackAddress() {
	}

	/**
	 * Find the address of this machine.
	 * @param networks the networks to choose from, in order; empty for any
	 * @return the IP address; null if there is none, and no network is given
	 */
	public static @Nullable String find(List<String> networks) {
		try {
			return select(NetworkInterface.networkInterfaces()
				.filter(NonLoopbackAddress::isUp)
				.sorted(Comparator.comparingInt(NetworkInterface::getIndex))
				.flatMap(NetworkInterface::inetAddresses)
				.toList(), networks);
		}
		catch (SocketException ex) {
			return select(List.of(), networks);
		}
	}

	static @Nullable String select(List<InetAddress> addresses, List<String> networks) {
		List<IpNetwork> preferred = networks.stream().filter(StringUtils::hasText).map(IpNetwork::parse).toList();
		List<InetAddress> candidates = addresses.stream()
			.filter((address) -> !address.isLoopbackAddress() && !address.isLinkLocalAddress()
					&& !address.isAnyLocalAddress() && !address.isMulticastAddress())
			.sorted(PREFERENCE)
			.toList();
		Stream<InetAddress> matches = preferred.isEmpty() ? candidates.stream()
				: preferred.stream().flatMap((network) -> candidates.stream().filter(network::contains));
		String choice = matches.findFirst().map(NonLoopbackAddress::literal).orElse(null);
		List<String> all = candidates.stream().map(NonLoopbackAddress::literal).toList();
		if (choice == null && !preferred.isEmpty()) {
			throw new InvalidSettingException(PREFERRED_NETWORKS,
					"none of " + networks + " contains an address of this machine, which has " + all);
		}
		if (all.size() > 1) {
			Loggers.NETWORK.info("This machine has several addresses: {}. Preferring {}. To choose another, set {}",
					all, choice, PREFERRED_NETWORKS);
		}
		return choice;
	}

	private static boolean isUp(NetworkInterface networkInterface) {
		try {
			return networkInterface.isUp() && !networkInterface.isLoopback();
		}
		catch (SocketException ex) {
			return false;
		}
	}

	/** Removes the zone of an IPv6 address, which is valid on this machine only. */
	private static String literal(InetAddress address) {
		String literal = address.getHostAddress();
		int zone = literal.indexOf('%');
		return (zone < 0) ? literal : literal.substring(0, zone);
	}

}
