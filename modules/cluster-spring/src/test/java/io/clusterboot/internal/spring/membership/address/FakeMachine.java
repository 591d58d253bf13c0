package io.clusterboot.internal.spring.membership.address;

import java.net.InetAddress;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

import io.clusterboot.NodeAddress;
import io.netty.util.NetUtil;

/**
 * A {@link Machine} with names and interfaces that a test sets.
 */
public final class FakeMachine implements Machine {

	final List<String> lookups = new CopyOnWriteArrayList<>();

	private final Map<String, List<InetAddress>> names = new ConcurrentHashMap<>();

	private final List<InetAddress> interfaces;

	private String name = "machine";

	FakeMachine(String... interfaces) {
		this.interfaces = addresses("127.0.0.1 ::1 " + String.join(" ", interfaces));
		resolve("localhost", "::1 127.0.0.1");
	}

	/** Sets the addresses of a name, which are separated by spaces. */
	FakeMachine resolve(String host, String addresses) {
		this.names.put(host, addresses(addresses));
		return this;
	}

	FakeMachine named(String name) {
		this.name = name;
		return this;
	}

	static List<InetAddress> addresses(String text) {
		return Stream.of(text.split(" +"))
			.filter((address) -> !address.isEmpty())
			.map(NetUtil::createInetAddressFromIpAddressString)
			.toList();
	}

	public static List<NodeAddress> seeds(String text) {
		return Stream.of(text.split(" +")).map((seed) -> NodeAddress.parse(seed, 7946)).toList();
	}

	@Override
	public Map<String, List<InetAddress>> lookUp(Collection<String> hosts) {
		Map<String, List<InetAddress>> found = new HashMap<>();
		for (String host : hosts) {
			boolean literal = NetUtil.createByteArrayFromIpAddressString(host) != null;
			found.put(host, literal ? addresses(host) : this.names.getOrDefault(host, List.of()));
		}
		this.lookups.addAll(hosts);
		return found;
	}

	@Override
	public boolean has(InetAddress address) {
		return this.interfaces.contains(address);
	}

	@Override
	public String name() {
		return this.name;
	}

}
