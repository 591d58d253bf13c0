package io.clusterboot.internal.protocol;

/**
 * The reason why a connection ended or could not be opened.
 */
public enum Disconnect {

	/** The host refused the connection, or the node rejected the link. */
	REFUSED,

	/** No answer in time, no route, or an unknown host. */
	UNREACHABLE,

	/** An established connection broke. */
	RESET,

	/** The other side closed the connection gracefully. */
	CLOSED,

	/** The other side violated the protocol or its limits. */
	PROTOCOL,

	/**
	 * TLS failed: an unknown certificate authority, a wrong name, or plain text instead
	 * of TLS.
	 */
	SECURITY,

	/**
	 * TLS failed, and the other side is certainly a node with a shared secret that does
	 * not fit this node. Only calls tell this apart from {@link #SECURITY}.
	 */
	OTHER_SECRET,

	/**
	 * No answer in time, although the host has accepted the connection. So the network
	 * works, and one of the processes is busy or frozen. Only calls tell this apart from
	 * {@link #UNREACHABLE}.
	 */
	SLOW,

	/**
	 * Like {@link #SLOW}, but not one byte has arrived in the time of a handshake. So it
	 * may only be a proxy that has accepted the connection.
	 */
	MUTE;

	/** Returns whether a call has timed out on a connection that was accepted. */
	public boolean mayBeSlow() {
		return this == SLOW || this == MUTE;
	}

}
