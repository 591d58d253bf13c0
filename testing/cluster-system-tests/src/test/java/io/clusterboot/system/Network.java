package io.clusterboot.system;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.junit.jupiter.api.Assumptions;

/**
 * A virtual network on this machine, which can drop and delay packets. Each host is a
 * network namespace, connected to a bridge by a pair of virtual Ethernet devices. This
 * machine has an address on the bridge and reaches every host.
 * <p>
 * Packets are dropped where they enter the bridge. If they were dropped where they leave
 * the host, the kernel of the sender would notice, and TCP would repeat them every half
 * second. It does not do that in a real network.
 */
public final class Network implements AutoCloseable {

	private static final String PREFIX = "cbt";

	private static final Pattern NAME = Pattern.compile(PREFIX + "(\\d+)[a-z](-\\d+)?");

	private static final AtomicInteger count = new AtomicInteger();

	/**
	 * Held to create or delete a network. Two JVMs could otherwise choose the same subnet
	 * or delete the same orphan, and ip fails to list what another process changes.
	 */
	private static final FileMutex changes = new FileMutex(FileMutex.sharedFile("networks"));

	private final String name = PREFIX + ProcessHandle.current().pid() + (char) ('a' + count.getAndIncrement() % 26);

	private final List<Host> hosts = new ArrayList<>();

	private final Map<Host, PacketLoss> losses = new HashMap<>();

	private final Set<Host> slow = new HashSet<>();

	private final Thread cleaner = new Thread(this::delete, "network-cleaner");

	private String subnet = "";

	private Network() {
	}

	/**
	 * Creates a network of up to 99 hosts. Skips the test if this needs rights or
	 * commands that are missing.
	 */
	public static Network create(int hosts) {
		Network network = new Network();
		try {
			run("tc", "-Version");
			changes.run(() -> delete(Network::isOrphaned));
		}
		catch (CommandException | UncheckedIOException ex) {
			return Assumptions.abort("Commands for network namespaces are missing: " + ex.getMessage());
		}
		try {
			changes.run(() -> network.build(hosts));
		}
		catch (CommandException ex) {
			network.delete();
			return Assumptions.abort("Network namespaces are not available: " + ex.getMessage());
		}
		Runtime.getRuntime().addShutdownHook(network.cleaner);
		return network;
	}

	private void build(int size) {
		this.subnet = freeSubnet();
		run("ip", "link", "add", this.name, "type", "bridge");
		run("ip", "address", "add", machine() + "/24", "dev", this.name);
		run("ip", "link", "set", this.name, "up");
		for (int i = 0; i < size; i++) {
			String device = device(i);
			String address = this.subnet + (101 + i);
			run("ip", "netns", "add", device);
			run("ip", "link", "add", device, "type", "veth", "peer", "name", "eth0", "netns", device);
			run("ip", "link", "set", device, "master", this.name, "up");
			run("ip", "-n", device, "address", "add", address + "/24", "dev", "eth0");
			run("ip", "-n", device, "link", "set", "eth0", "up");
			run("ip", "-n", device, "link", "set", "lo", "up");
			run("tc", "qdisc", "add", "dev", device, "clsact");
			Host host = new Host(address, List.of("ip", "netns", "exec", device));
			this.hosts.add(host);
			this.losses.put(host, new PacketLoss());
			apply(i);
		}
	}

	private static String freeSubnet() {
		String taken = run("ip", "-4", "-oneline", "address");
		int number = (int) (ProcessHandle.current().pid() % 250);
		while (taken.contains(" 10.213." + number + ".")) {
			number = (number + 1) % 250;
		}
		return "10.213." + number + ".";
	}

	private String device(int index) {
		return this.name + "-" + index;
	}

	/** Returns this machine, with the address under which the hosts reach it. */
	public Host machine() {
		return new Host(this.subnet + 1, List.of());
	}

	public int size() {
		return this.hosts.size();
	}

	public Host host(int index) {
		return this.hosts.get(index);
	}

	/** Drops a share of the packets, from 0 to 1, in one direction. */
	public void lose(double rate, Collection<Host> from, Collection<Host> to) {
		for (Host sender : from) {
			to.stream()
				.filter((receiver) -> !receiver.equals(sender))
				.forEach((receiver) -> this.losses.get(sender).set(receiver, rate));
			apply(this.hosts.indexOf(sender));
		}
	}

	/** Drops a share of the packets, from 0 to 1, in both directions. */
	public void loseBetween(double rate, Collection<Host> some, Collection<Host> others) {
		lose(rate, some, others);
		lose(rate, others, some);
	}

	/** Limits the bandwidth to a host. Packets wait and are not dropped. */
	public void slow(Host to, int bytesPerSecond) {
		run("tc", "qdisc", "replace", "dev", device(this.hosts.indexOf(to)), "root", "tbf", "rate",
				8 * bytesPerSecond + "bit", "burst", "2kb", "limit", "16mb");
		this.slow.add(to);
	}

	/** Ends all packet loss and bandwidth limits. */
	public void heal() {
		this.losses.values().forEach(PacketLoss::clear);
		for (int i = 0; i < this.hosts.size(); i++) {
			apply(i);
		}
		this.slow.forEach((host) -> run("tc", "qdisc", "delete", "dev", device(this.hosts.indexOf(host)), "root"));
		this.slow.clear();
	}

	private void apply(int sender) {
		run("tc", "filter", "replace", "dev", device(sender), "ingress", "protocol", "ip", "prio", "5", "handle", "1",
				"bpf", "da", "bytecode", this.losses.get(this.hosts.get(sender)).program());
	}

	/** Kills the processes that still run on the hosts, and removes the network. */
	@Override
	public void close() {
		Runtime.getRuntime().removeShutdownHook(this.cleaner);
		delete();
	}

	private void delete() {
		changes.run(() -> delete((found) -> found.equals(this.name) || found.startsWith(this.name + "-")));
	}

	private static boolean isOrphaned(String found) {
		Matcher owned = NAME.matcher(found);
		return owned.matches() && ProcessHandle.of(Long.parseLong(owned.group(1))).isEmpty();
	}

	private static void delete(Predicate<String> which) {
		// A line is "2: name@peer: <...>" or "2: name: <...>".
		names("ip -oneline link show", ": ", 1).map((device) -> device.split("@")[0])
			.filter(which)
			.forEach((device) -> run("ip", "link", "delete", device));
		names("ip netns list", " ", 0).filter(which).forEach((namespace) -> {
			names("ip netns pids " + namespace, " ", 0).flatMap((pid) -> ProcessHandle.of(Long.parseLong(pid)).stream())
				.forEach(ProcessHandle::destroyForcibly);
			run("ip", "netns", "delete", namespace);
		});
	}

	private static Stream<String> names(String command, String separator, int column) {
		return run(command.split(" ")).lines().map((line) -> line.split(separator)[column]);
	}

	private static String run(String... command) {
		try {
			Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
			String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
			if (process.waitFor() != 0) {
				throw new CommandException(String.join(" ", command) + " failed: " + output.trim());
			}
			return output;
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		catch (InterruptedException ex) {
			throw new IllegalStateException(ex);
		}
	}

	private static final class CommandException extends RuntimeException {

		private CommandException(String message) {
			super(message);
		}

	}

}
