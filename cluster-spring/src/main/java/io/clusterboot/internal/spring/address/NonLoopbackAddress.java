package io.clusterboot.internal.spring.address;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/**
 * Finds the address at which other machines are likely to reach this one. It prefers
 * private IPv4 addresses, then other IPv4 addresses, then IPv6 addresses, each in the
 * order of the network interfaces. Loopback and link-local addresses are ignored.
 */
public final class NonLoopbackAddress {

	private static final Comparator<InetAddress> PREFERENCE = Comparator
		.comparing((InetAddress address) -> !(address instanceof Inet4Address))
		.thenComparing((address) -> !address.isSiteLocalAddress());

	private NonLoopbackAddress() {
	}

	/**
	 * Find the address of this machine.
	 * @return the IP address; null if there is none
	 */
	public static @Nullable String find() {
		try {
			return select(NetworkInterface.networkInterfaces()
				.filter(NonLoopbackAddress::isUp)
				.sorted(Comparator.comparingInt(NetworkInterface::getIndex))
				.flatMap(NetworkInterface::inetAddresses)
				.toList());
		}
		catch (SocketException ex) {
			return null;
		}
	}

	static @Nullable String select(List<InetAddress> addresses) {
		Stream<InetAddress> candidates = addresses.stream()
			.filter((address) -> !address.isLoopbackAddress() && !address.isLinkLocalAddress()
					&& !address.isAnyLocalAddress() && !address.isMulticastAddress());
		return candidates.min(PREFERENCE).map(NonLoopbackAddress::literal).orElse(null);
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
