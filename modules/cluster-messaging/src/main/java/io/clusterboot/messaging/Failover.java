package io.clusterboot.messaging;

/**
 * Determines when an ask fails before its timeout, so that the caller can send it to
 * another member.
 */
public enum Failover {

	/** The ask does not fail early. */
	NONE,

	/**
	 * An ask that has not been sent yet fails if the connection is refused or takes too
	 * long to open.
	 */
	UNTIL_SENT,

	/**
	 * As with {@link #UNTIL_SENT}. In addition, an ask that has been sent fails as soon
	 * as the member is unreachable. Use this constant only if it does no harm that two
	 * members handle the ask.
	 */
	ALWAYS

}
