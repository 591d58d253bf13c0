package io.clusterboot.internal.transport.grpc;

/**
 * The kinds of events that a node refuses at its port. Each kind is counted, and logged
 * at most once in 10 seconds.
 */
public enum Refusal {

	/**
	 * A connection that does not come from a node, or that exceeds the limits for new
	 * connections.
	 */
	CONNECTION("network.connection-rejected", "Rejected a connection"),

	/** A link that broke the protocol or a limit. */
	LINK("network.link-closed", "Closed a link"),

	/** A conversation that broke the protocol or a limit. */
	CONVERSATION("network.conversation-closed", "Closed a conversation"),

	/** A call that broke the protocol or a limit. */
	CALL("network.call-rejected", "Rejected a call"),

	/** A node whose certificate does not name the host that it claims to be at. */
	CERTIFICATE("network.node-rejected", "Rejected a node");

	private final String notice;

	private final String topic;

	Refusal(String notice, String topic) {
		this.notice = notice;
		this.topic = topic;
	}

	/** Returns the start of the log line. */
	String topic() {
		return this.topic;
	}

	/** Returns the id of the notice. */
	String notice() {
		return this.notice;
	}

}
