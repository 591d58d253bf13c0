package io.clusterboot.system;

import java.io.UncheckedIOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

import org.junit.jupiter.api.Assumptions;

/**
 * The ways in which the firewall of a host in a {@link Network} blocks another host. Each
 * rule has a table of nftables to itself, so rules can overlap and end in any order.
 */
enum Firewall {

	/** Drops all packets of the other host. */
	DROP("drop"),

	/** Refuses and resets the connections that the other host opens. */
	RESET("tcp dport %d reject with tcp reset"),

	/** Refuses new connections with ICMP, as kube-router does. Open ones stall. */
	UNREACHABLE("tcp dport %d reject");

	private static final AtomicInteger tables = new AtomicInteger();

	private final String rule;

	Firewall(String rule) {
		this.rule = rule;
	}

	/** Skips the test if nftables is missing. */
	static void assumeInstalled() {
		try {
			ClusterProcess.command("nft", "--version");
		}
		catch (UncheckedIOException ex) {
			Assumptions.abort("nft is not installed: " + ex.getMessage());
		}
	}

	/** Blocks one direction between two nodes. */
	Fault block(ClusterProcess from, ClusterProcess to) {
		return add(to.host(), "ip saddr " + from.host() + " " + this.rule.replace("%d", "" + to.clusterPort()));
	}

	/** Blocks both directions between a node and some others. */
	Fault isolate(ClusterProcess node, List<ClusterProcess> others) {
		return Fault
			.all(others.stream().flatMap((other) -> Stream.of(block(other, node), block(node, other))).toList());
	}

	/** Adds a rule for the packets that a host receives. */
	static Fault add(Host host, String rule) {
		String table = "table ip fault" + tables.incrementAndGet();
		nft(host, table + " { chain input { type filter hook input priority 0; " + rule + "; }; }");
		return () -> nft(host, "delete " + table);
	}

	private static void nft(Host host, String command) {
		if (host.commandPrefix().isEmpty()) {
			throw new IllegalArgumentException(host + " is this machine, whose firewall a test must not change");
		}
		ClusterProcess
			.command(Stream.concat(host.commandPrefix().stream(), Stream.of("nft", command)).toArray(String[]::new));
	}

}
