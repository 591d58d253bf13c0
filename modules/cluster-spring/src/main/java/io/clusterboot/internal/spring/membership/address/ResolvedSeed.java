package io.clusterboot.internal.spring.membership.address;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

import io.clusterboot.NodeAddress;

/**
 * An entry of the seed nodes, and the addresses that its host has on this machine.
 *
 * @param entry the entry as it is listed
 * @param local the addresses that belong to this machine, IPv4 first
 * @param foreign the other addresses
 */
record ResolvedSeed(NodeAddress entry, List<InetAddress> local, List<InetAddress> foreign) {

	static List<ResolvedSeed> lookUp(List<NodeAddress> entries, Machine machine) {
		return lookUp(entries, machine, List.of());
	}

	/**
	 * Look up entries.
	 * @param own addresses that are local even if no interface is up with them
	 */
	static List<ResolvedSeed> lookUp(List<NodeAddress> entries, Machine machine, List<InetAddress> own) {
		Map<String, List<InetAddress>> found = machine.lookUp(entries.stream().map(NodeAddress::host).toList());
		Predicate<InetAddress> isLocal = (address) -> own.contains(address) || machine.has(address);
		return entries.stream()
			.map((entry) -> of(entry, found.getOrDefault(entry.host(), List.of()), isLocal))
			.toList();
	}

	/**
	 * No interface has 127.0.1.1, to which Debian maps the name of the machine. In
	 * contrast, a literal such as 127.0.0.2 is that of a process that was configured with
	 * it.
	 */
	private static ResolvedSeed of(NodeAddress entry, List<InetAddress> addresses, Predicate<InetAddress> isLocal) {
		List<InetAddress> local = addresses.stream()
			.filter((address) -> isLocal.test(address)
					|| (address instanceof Inet4Address && address.isLoopbackAddress() && !entry.isLoopback()))
			.distinct()
			.sorted(Comparator.comparing((address) -> !(address instanceof Inet4Address)))
			.toList();
		return new ResolvedSeed(entry, local,
				addresses.stream().filter((address) -> !local.contains(address)).toList());
	}

	/**
	 * A foreign address of the other IP version is no sign of another machine: a name may
	 * have an IPv6 address where IPv6 is switched off.
	 */
	Destination destination() {
		if (this.local.isEmpty()) {
			return this.foreign.isEmpty() ? Destination.UNKNOWN : Destination.OTHER_MACHINE;
		}
		boolean shared = this.local.stream()
			.filter((own) -> !own.isLoopbackAddress())
			.anyMatch((own) -> this.foreign.stream().anyMatch((other) -> other.getClass() == own.getClass()));
		return shared ? Destination.SEVERAL_MACHINES : Destination.THIS_MACHINE;
	}

	/** Whether the host has only loopback addresses here. */
	boolean isLoopback() {
		return destination() != Destination.UNKNOWN && addresses().allMatch(InetAddress::isLoopbackAddress);
	}

	/** Whether the host is loopback on each machine, unlike the name of a machine. */
	boolean isLoopbackEverywhere() {
		return this.entry.isLoopback() || (isLoopback() && this.entry.host().contains("localhost"));
	}

	/** Names the entry and its addresses, for operators. */
	String describe() {
		return this.entry + " " + addresses().map(InetAddress::getHostAddress).toList();
	}

	private Stream<InetAddress> addresses() {
		return Stream.concat(this.local.stream(), this.foreign.stream());
	}

	/** Where an entry leads. */
	enum Destination {

		THIS_MACHINE,

		/** This machine and others, as the name of a scaled service does. */
		SEVERAL_MACHINES,

		OTHER_MACHINE,

		UNKNOWN

	}

}
