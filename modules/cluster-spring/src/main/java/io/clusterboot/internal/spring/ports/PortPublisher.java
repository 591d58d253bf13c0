package io.clusterboot.internal.spring.ports;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

import io.clusterboot.Cluster;
import io.clusterboot.Member;
import io.clusterboot.MemberEvent;
import io.clusterboot.NotMemberException;
import io.clusterboot.internal.logging.Loggers;

/**
 * Publishes the port of a server in the metadata of this node, so that other members find
 * the server. The metadata is published again with each new incarnation. A port that the
 * application has configured itself is kept. Safe for use by many threads.
 */
public final class PortPublisher {

	/** The metadata key for the port of the web server. */
	public static final String HTTP_PORT = "http-port";

	/** The metadata key that is {@code true} if the web server uses TLS. */
	public static final String HTTP_SECURE = "http-secure";

	private final Cluster cluster;

	private final String key;

	/** All published values, to distinguish them from those of the application. */
	private final Set<String> published = new HashSet<>();

	private Map<String, String> metadata = Map.of();

	/**
	 * Creates the publisher.
	 * @param cluster the cluster
	 * @param key the key of the port in the metadata
	 */
	PortPublisher(Cluster cluster, String key) {
		this.cluster = cluster;
		this.key = key;
	}

	/**
	 * Publishes the port, or waits until this node is a member.
	 * @param port the port; ignored if it is not positive
	 * @param more further metadata of the server
	 */
	synchronized void publish(int port, Map<String, String> more) {
		if (port > 0) {
			Map<String, String> metadata = new TreeMap<>(more);
			metadata.put(this.key, String.valueOf(port));
			this.metadata = metadata;
			update();
		}
	}

	/** Clears the published port, because the server has stopped. */
	synchronized void withdraw() {
		if (!this.metadata.isEmpty()) {
			this.metadata = Map.of(this.key, "");
			update();
		}
	}

	/** Publishes the port if this node has joined with a new incarnation. */
	synchronized void onMemberEvent(MemberEvent event) {
		if (event.isSelf()) {
			update();
		}
	}

	private void update() {
		Member self = this.cluster.state().selfMember().orElse(null);
		String port = this.metadata.get(this.key);
		if (self == null || port == null) {
			return;
		}
		String current = self.metadata().get(this.key);
		boolean fromApplication = current != null && !this.published.contains(current);
		if (fromApplication || port.equals(current)) {
			return;
		}
		this.published.add(port);
		this.cluster.putMetadata(this.metadata).whenComplete((result, failure) -> {
			// the next incarnation publishes the port
			if (failure != null && !(failure instanceof NotMemberException)) {
				Loggers.MEMBERSHIP.warn(
						"Could not publish the metadata {}={}. Other members do not have the "
								+ "current port of this server. Correct the cause, and restart the application",
						this.key, port, failure);
			}
		});
	}

}
