package io.clusterboot.internal.transport.grpc;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketAddress;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;

import io.clusterboot.NodeAddress;
import io.clusterboot.internal.Limits;
import io.clusterboot.internal.logging.Loggers;
import io.netty.util.NetUtil;

/** Selects the IP addresses that a node announces for the {@link Routes} of others. */
final class OwnIpAddresses {

	/**
	 * The default names of the bridges of Docker, Podman, CNI, LXC and libvirt. Many
	 * machines have the same address there.
	 */
	private static final Pattern CONTAINER_BRIDGE = Pattern
		.compile("docker_gwbridge|br-[0-9a-f]{12}|(docker|podman|cni-podman|cni|lxcbr|lxdbr|virbr)[0-9]+");

	private OwnIpAddresses() {
	}

	/**
	 * Returns where a node with a host name listens on its advertised port. Behind a
	 * mapping of ports, only the name leads to it.
	 * @param advertised the address that other nodes dial
	 * @param sockets the sockets on which the node listens
	 */
	static List<String> of(NodeAddress advertised, List<? extends SocketAddress> sockets) {
		if (advertised.isLoopback() || NetUtil.createByteArrayFromIpAddressString(advertised.host()) != null) {
			return List.of();
		}
		List<InetAddress> addresses = new ArrayList<>();
		for (SocketAddress socket : sockets) {
			if (socket instanceof InetSocketAddress bound && bound.getPort() == advertised.port()) {
				addresses.addAll(bound.getAddress().isAnyLocalAddress() ? ofMachine() : List.of(bound.getAddress()));
			}
		}
		return addresses.stream()
			.filter((address) -> !address.isLinkLocalAddress())
			.map(NetUtil::toAddressString)
			.distinct()
			.limit(Limits.IP_ADDRESSES)
			.toList();
	}

	/** Returns whether a connection to an address would reach one of some sockets. */
	static boolean isListening(List<? extends SocketAddress> sockets, InetAddress address, int port) {
		return sockets.stream()
			.anyMatch((socket) -> socket instanceof InetSocketAddress bound && bound.getPort() == port
					&& (bound.getAddress().isAnyLocalAddress() ? isOfMachine(address)
							: bound.getAddress().equals(address)));
	}

	private static boolean isOfMachine(InetAddress address) {
		try {
			return address.isLoopbackAddress() || NetworkInterface.getByInetAddress(address) != null;
		}
		catch (SocketException ex) {
			Loggers.NETWORK.debug("{} counts as remote, as the network interfaces are unknown", address, ex);
			return false;
		}
	}

	static boolean isContainerBridge(String device) {
		return CONTAINER_BRIDGE.matcher(device).matches();
	}

	/**
	 * Other bridges and tunnels come last, as they are created after the network cards.
	 */
	private static List<InetAddress> ofMachine() {
		try {
			return NetworkInterface.networkInterfaces()
				.filter((device) -> !isContainerBridge(device.getName()))
				.sorted(Comparator.comparingInt(NetworkInterface::getIndex))
				.flatMap(
						(device) -> device.inetAddresses().sorted(Comparator.comparing(Inet6Address.class::isInstance)))
				.filter((address) -> !address.isLoopbackAddress())
				.toList();
		}
		catch (SocketException ex) {
			Loggers.NETWORK.debug("This member announces no IP address, as the network interfaces are unknown", ex);
			return List.of();
		}
	}

}
