package io.clusterboot.internal;

import java.util.Map;

import io.clusterboot.InvalidAddressException;
import io.clusterboot.Member;
import io.clusterboot.NodeAddress;
import org.jspecify.annotations.Nullable;

/**
 * A server of an application, and the entries of the metadata that say where it listens.
 */
public enum ServerKind {

	/** The web server. */
	HTTP("http-port", "clusterboot.http-host"),

	/** The gRPC server. */
	GRPC("grpc-port", "clusterboot.grpc-host"),

	/** The server of the actuator, if it has one of its own. */
	MANAGEMENT("management.port", "clusterboot.management-host");

	/** The key that is {@code false} while the servers of a member must get no calls. */
	public static final String READY_KEY = "clusterboot.ready";

	/** The key that is {@code true} if the web server uses TLS. */
	public static final String SECURE_KEY = "http-secure";

	/** The key of {@code http} or {@code https} for {@link #MANAGEMENT}. */
	public static final String MANAGEMENT_SCHEME_KEY = "management.scheme";

	/** The key of the path below which the actuator has its endpoints. */
	public static final String MANAGEMENT_PATH_KEY = "management.context-path";

	private final String portKey;

	private final String hostKey;

	ServerKind(String portKey, String hostKey) {
		this.portKey = portKey;
		this.hostKey = hostKey;
	}

	/** Returns whether the servers of a member may get calls. */
	public static boolean isReady(Member member) {
		return !"false".equals(member.metadata().get(READY_KEY));
	}

	/** Returns the key of the port. Its value is empty after the server has stopped. */
	public String portKey() {
		return this.portKey;
	}

	/**
	 * Returns the key of the IP address. A member has that entry only if the server does
	 * not listen on the member's own host.
	 */
	public String hostKey() {
		return this.hostKey;
	}

	/**
	 * Returns where a node reaches this server of a member; null if the member has none.
	 * On another machine, a loopback address would lead to a server of the caller. Such a
	 * caller gets the member's host, where a proxy may listen.
	 */
	public @Nullable NodeAddress of(Member member, NodeAddress caller) {
		NodeAddress node = member.address();
		NodeAddress server = parse(member.metadata(), node.host());
		if (server == null || !server.isLoopback() || node.isLoopback() || node.host().equals(caller.host())) {
			return server;
		}
		return node.withPort(server.port());
	}

	private @Nullable NodeAddress parse(Map<String, String> metadata, String defaultHost) {
		String port = metadata.getOrDefault(this.portKey, "");
		if (port.isEmpty()) {
			return null;
		}
		try {
			NodeAddress server = new NodeAddress(metadata.getOrDefault(this.hostKey, defaultHost),
					Integer.parseInt(port));
			return (server.port() > 0) ? server : null;
		}
		catch (NumberFormatException | InvalidAddressException ex) {
			// the metadata of another node may contain anything
			return null;
		}
	}

}
