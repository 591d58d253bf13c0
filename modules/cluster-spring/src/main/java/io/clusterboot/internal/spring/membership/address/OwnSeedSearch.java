package io.clusterboot.internal.spring.membership.address;

import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

import io.clusterboot.InvalidSettingException;
import io.clusterboot.NodeAddress;
import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.spring.membership.address.ResolvedSeed.Destination;
import io.netty.util.NetUtil;
import org.jspecify.annotations.Nullable;

/**
 * Finds the address of a node without {@code clusterboot.host}: the entry of the seed
 * nodes that leads to this machine and has the port of this node.
 * <p>
 * The node takes the entry as its address, as written. The list itself never changes with
 * the result of a lookup. Therefore all nodes count the same voters, and a process has
 * one vote at most, however many entries lead to it.
 */
public final class OwnSeedSearch {

	/** Longer than the 30 s for which the name server of Kubernetes caches an answer. */
	private static final Duration OWN_NAME_TIMEOUT = Duration.ofSeconds(40);

	private static final long RETRY_PAUSE_MS = 250;

	private final Machine machine;

	private final Duration ownNameTimeout;

	public OwnSeedSearch(Machine machine) {
		this(machine, OWN_NAME_TIMEOUT);
	}

	public OwnSeedSearch(Machine machine, Duration ownNameTimeout) {
		this.machine = machine;
		this.ownNameTimeout = ownNameTimeout;
	}

	/**
	 * Find the address.
	 * @param fallback the IP address if no entry leads to this node. It is loopback
	 * unless other machines may reach the node
	 * @param seedNodes the seed nodes
	 * @param bindHost the configured host to listen on; null if there is none
	 * @param certified whether other nodes accept this node under a host
	 * @return the address
	 */
	public OwnAddress find(NodeAddress fallback, List<NodeAddress> seedNodes, @Nullable String bindHost,
			Predicate<String> certified) {
		if (seedNodes.contains(fallback) || seedNodes.stream().noneMatch((seed) -> seed.port() == fallback.port())) {
			return new OwnAddress(fallback);
		}
		List<InetAddress> bound = (bindHost == null || bindHost.equals("*")) ? List.of()
				: addressesOf(bindHost).stream().filter((address) -> !address.isAnyLocalAddress()).toList();
		List<ResolvedSeed> seeds = awaitOwnName(seedNodes, fallback, bound);
		if (seeds.stream().allMatch((seed) -> seed.destination() == Destination.SEVERAL_MACHINES)) {
			throw new InvalidSettingException("clusterboot.seed-nodes", leadsToSeveralMachines(seeds.get(0)));
		}
		InetAddress usual = NetUtil.createInetAddressFromIpAddressString(fallback.host());
		List<OwnAddress> matches = new ArrayList<>();
		for (ResolvedSeed seed : seeds) {
			// several processes may use one port on different addresses of a machine
			if (!leadsTo(fallback, seed) || (!bound.isEmpty() && Collections.disjoint(bound, listenOn(seed, usual)))) {
				continue;
			}
			if (fallback.isLoopback() && !seed.isLoopbackEverywhere() && hasRemote(seeds)) {
				// on loopback, each machine would form a cluster of its own
				throw new LoopbackSeedException(seed.entry().host());
			}
			String obstacle = findObstacle(seed, seeds, fallback, certified);
			if (obstacle != null) {
				warnNoVote(seed.entry(), obstacle);
			}
			else {
				matches.add(new OwnAddress(seed.entry(), listenOn(seed, usual)));
			}
		}
		return choose(matches, fallback, usual);
	}

	private static boolean leadsTo(NodeAddress own, ResolvedSeed seed) {
		return seed.entry().port() == own.port() && !seed.local().isEmpty();
	}

	/**
	 * Looks up the seed nodes. A platform may publish the name of a machine after it has
	 * started the process. The name of the machine is only a reason to wait for that, as
	 * it does not prove where other nodes arrive.
	 */
	private List<ResolvedSeed> awaitOwnName(List<NodeAddress> seedNodes, NodeAddress fallback,
			List<InetAddress> bound) {
		List<ResolvedSeed> seeds = ResolvedSeed.lookUp(seedNodes, this.machine, bound);
		boolean settled = fallback.isLoopback() || seeds.stream().anyMatch((seed) -> leadsTo(fallback, seed));
		NodeAddress expected = settled ? null : findNamedLikeMachine(seedNodes, fallback.port());
		if (expected == null) {
			return seeds;
		}
		Loggers.MEMBERSHIP.info("Waiting up to {} s until the seed node {} leads to this machine, which has that name",
				this.ownNameTimeout.toSeconds(), expected);
		long deadline = System.nanoTime() + this.ownNameTimeout.toNanos();
		while (ResolvedSeed.lookUp(List.of(expected), this.machine).get(0).local().isEmpty()) {
			if (System.nanoTime() - deadline >= 0) {
				warnNoVote(expected, "it is the name of this machine, but does not lead to one of its addresses. "
						+ "If other members reach this member under it, set clusterboot.host and clusterboot.bind-host");
				return seeds;
			}
			pause();
		}
		return ResolvedSeed.lookUp(seedNodes, this.machine, bound);
	}

	/** The entry or the machine may have the name without its domain. */
	private @Nullable NodeAddress findNamedLikeMachine(List<NodeAddress> seedNodes, int port) {
		List<NodeAddress> names = seedNodes.stream()
			.filter((seed) -> seed.port() == port && !seed.isLoopback() && !seed.host().matches("[0-9.]+|.*:.*"))
			.toList();
		String name = names.isEmpty() ? null : this.machine.name();
		return names.stream()
			.filter((seed) -> name != null
					&& ((name + ".").startsWith(seed.host() + ".") || seed.host().startsWith(name + ".")))
			.findFirst()
			.orElse(null);
	}

	private static void pause() {
		try {
			Thread.sleep(RETRY_PAUSE_MS);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new IllegalStateException("Interrupted while waiting for the name of this machine", ex);
		}
	}

	/**
	 * Other machines do not see the loopback address that the name of a machine may have
	 * on the machine itself, so the node listens on its usual address as well.
	 */
	private static List<InetAddress> listenOn(ResolvedSeed seed, InetAddress usual) {
		if (seed.isLoopbackEverywhere() || (seed.isLoopback() && usual.isLoopbackAddress())) {
			return List.of(seed.local().get(0));
		}
		Stream<InetAddress> outside = seed.isLoopback() ? Stream.of(usual) : Stream.empty();
		return Stream.concat(outside, seed.local().stream()).toList();
	}

	private static @Nullable String findObstacle(ResolvedSeed seed, List<ResolvedSeed> seeds, NodeAddress fallback,
			Predicate<String> certified) {
		if (seed.destination() == Destination.SEVERAL_MACHINES) {
			return leadsToSeveralMachines(seed);
		}
		if (seed.isLoopbackEverywhere() && !fallback.isLoopback() && hasRemote(seeds)) {
			return "the seed nodes on other machines do not reach it there. List each seed node under a name or an "
					+ "address at which all members reach it";
		}
		if (!certified.test(seed.entry().host())) {
			return "the certificate of this member does not name that host. Add it to the subject alternative names, "
					+ "or set clusterboot.ssl.peer-name";
		}
		return null;
	}

	private static boolean hasRemote(List<ResolvedSeed> seeds) {
		return seeds.stream().anyMatch((seed) -> seed.local().isEmpty() && !seed.isLoopback());
	}

	static String leadsToSeveralMachines(ResolvedSeed seed) {
		return seed.describe() + " leads to several machines, but a seed node is one process with one vote. "
				+ "List a name for each seed node, or use clusterboot.contact-points.dns-name=" + seed.entry().host();
	}

	/**
	 * Chooses the same one of several names at each start. Entries for different
	 * addresses of the machine may belong to different processes.
	 */
	private static OwnAddress choose(List<OwnAddress> matches, NodeAddress fallback, InetAddress usual) {
		List<OwnAddress> sorted = matches.stream().sorted(Comparator.comparing(OwnAddress::address)).toList();
		for (OwnAddress match : sorted) {
			if (match.listenOn().contains(usual)) {
				return match;
			}
		}
		if (sorted.stream().map(OwnAddress::listenOn).distinct().count() == 1) {
			return sorted.get(0);
		}
		sorted.forEach((match) -> warnNoVote(match.address(),
				"several seed nodes lead to different addresses of this machine. Choose one with clusterboot.host"));
		return new OwnAddress(fallback);
	}

	private List<InetAddress> addressesOf(String host) {
		return this.machine.lookUp(List.of(host)).getOrDefault(host, List.of());
	}

	private static void warnNoVote(NodeAddress seed, String reason) {
		Loggers.MEMBERSHIP.warn("This node does not vote as the seed node {}: {}", seed, reason);
	}

}
