package io.clusterboot.internal.spring.ports;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

import io.clusterboot.Cluster;
import io.clusterboot.Member;
import io.clusterboot.NotMemberException;
import io.clusterboot.internal.ServerKind;
import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.runtime.ClusterRuntime;
import io.clusterboot.internal.spring.membership.address.LocalMachine;
import org.jspecify.annotations.Nullable;

/**
 * Publishes where a server listens in the metadata of this node, so that other members
 * find the server. An entry that the application has set itself is kept. If that entry is
 * the port, it leads to another server than this one, so nothing else is published
 * either. Safe for use by many threads.
 */
final class PortPublisher {

	private final Cluster cluster;

	private final ServerKind kind;

	/** All published entries, to distinguish them from those of the application. */
	private final Set<Map.Entry<String, String>> published = new HashSet<>();

	private final Map<String, String> current = new TreeMap<>();

	PortPublisher(Cluster cluster, ServerKind kind) {
		this.cluster = cluster;
		this.kind = kind;
	}

	/**
	 * Publishes a server that has started.
	 * @param port its port; ignored if it is not positive
	 * @param address the address on which it listens; null for all
	 * @param more its further entries
	 */
	synchronized void publish(int port, @Nullable InetAddress address, Map<String, String> more) {
		if (port > 0 && !isOfApplication(this.kind.portKey())) {
			Map<String, String> entries = new TreeMap<>(more);
			entries.put(this.kind.portKey(), String.valueOf(port));
			if (address != null && missesHostOfNode(address)) {
				entries.put(this.kind.hostKey(), (address instanceof Inet6Address && address.isLoopbackAddress())
						? "::1" : address.getHostAddress());
			}
			put(entries);
		}
	}

	/** Clears the published port, because the server has stopped. */
	synchronized void withdraw() {
		if (this.current.containsKey(this.kind.portKey())) {
			put(Map.of(this.kind.portKey(), ""));
		}
	}

	/** Publishes those of some entries that the application has not set. */
	synchronized void put(Map<String, String> wanted) {
		Map<String, String> entries = new TreeMap<>(wanted);
		entries.keySet().removeIf(this::isOfApplication);
		entries.entrySet().removeAll(this.current.entrySet());
		if (!entries.isEmpty()) {
			this.published.addAll(Map.copyOf(entries).entrySet());
			this.current.putAll(entries);
			put(this.cluster, entries);
		}
	}

	synchronized Map<String, String> entries() {
		return Map.copyOf(this.current);
	}

	private boolean isOfApplication(String key) {
		String value = this.cluster.state()
			.selfMember()
			.map(Member::metadata)
			.or(() -> ClusterRuntime.of(this.cluster).map(ClusterRuntime::initialMetadata))
			.orElse(Map.of())
			.get(key);
		return value != null && !this.published.contains(Map.entry(key, value));
	}

	/**
	 * Returns whether the host of this node is an address of this machine on which a
	 * server does not listen. In all other cases clients keep that host: a certificate
	 * may name it, or the network may translate it.
	 */
	private boolean missesHostOfNode(InetAddress listening) {
		if (listening.isAnyLocalAddress()) {
			return false;
		}
		LocalMachine machine = new LocalMachine();
		String host = this.cluster.self().address().host();
		List<InetAddress> addresses = machine.lookUp(List.of(host)).getOrDefault(host, List.of());
		return !addresses.contains(listening)
				&& addresses.stream().anyMatch((address) -> address.isLoopbackAddress() || machine.has(address));
	}

	@SuppressWarnings("FutureReturnValueIgnored") // the stage logs the failure
	static void put(Cluster cluster, Map<String, String> entries) {
		// a mock of the cluster returns null
		Objects.requireNonNullElseGet(cluster.putMetadata(entries), CompletableFuture<Void>::new)
			.whenComplete((result, failure) -> {
				// no member calls a node that has stopped
				if (failure != null && !(failure instanceof NotMemberException)) {
					Loggers.MEMBERSHIP.warn(
							"Could not publish the metadata {}. Other members do not know the current "
									+ "state of this server. Correct the cause, and restart the application",
							entries, failure);
				}
			});
	}

}
