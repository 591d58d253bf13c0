package io.clusterboot.internal.health;

import java.time.Instant;

import io.clusterboot.NodeId;

/**
 * A reachable member to which this node cannot open a connection for messages. Its text
 * is the same in the log, the endpoint and the health indicator, so that it can be
 * searched.
 *
 * @param member the member
 * @param since when the first attempt failed
 * @param cause the last failure as text
 * @param advice what to check
 */
public record UncallableMember(NodeId member, Instant since, String cause, String advice) {

	static final String ADVICE = "Check the firewall, the host name and the certificate for this direction, or make the member leave";

	/** Creates the report of a node that is not late itself. */
	public UncallableMember(NodeId member, Instant since, String cause) {
		this(member, since, cause, ADVICE);
	}

	/** Returns the fault, its cause and the remedy. */
	public String describe() {
		return "This member cannot connect to " + this.member.address() + ", although that member is reachable: "
				+ this.cause + ". Messages to it fail, and so do locks and jobs here while it is the leader. "
				+ this.advice;
	}

}
