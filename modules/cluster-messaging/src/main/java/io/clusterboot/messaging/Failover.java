package io.clusterboot.messaging;

/**
 * When an ask fails early, so that the caller can send it to another member.
 */
public enum Failover {

	/** It does not fail early. */
	NONE,

	/**
	 * As long as it is not sent, if a connection is refused or takes too long.
	 */
	UNTIL_SENT,

	/**
	 * Also after it was sent, as soon as the member is unreachable. Only for asks that
	 * two members may handle.
	 */
	ALWAYS

}
