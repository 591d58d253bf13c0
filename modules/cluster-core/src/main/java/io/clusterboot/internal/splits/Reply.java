package io.clusterboot.internal.splits;

import io.clusterboot.ClusterId;
import io.clusterboot.internal.joining.Response;
import io.clusterboot.internal.protocol.Disconnect;
import org.jspecify.annotations.Nullable;

/**
 * The result of the last call to an address.
 *
 * @param answer its kind
 * @param detail the result as text, which follows the address in a message
 */
record Reply(Answer answer, String detail) {

	static final Reply NONE = new Reply(Answer.NONE, "has not answered");

	static Reply of(Response response, @Nullable ClusterId own) {
		if (response instanceof Response.Rejected rejected) {
			return new Reply(rejected.reason().isTemporary() ? Answer.NOT_YET : Answer.FOREIGN,
					"is not accepted (" + rejected.message() + ")");
		}
		String detail = "answers, but is not in this group";
		if (response instanceof Response.Clustered other && own != null && !own.equals(other.summary().clusterId())) {
			return new Reply(Answer.FOREIGN, detail);
		}
		return new Reply((response instanceof Response.Starting) ? Answer.STARTING : Answer.MEMBER, detail);
	}

	/** Returns the result of a call that has failed after this one. */
	Reply then(Disconnect reason, String detail) {
		boolean held = this.answer.mayBeSlow() || this.answer == Answer.SILENT;
		Answer answer = switch (reason) {
			case OTHER_SECRET -> Answer.DISTRUSTS;
			case SLOW -> Answer.SLOW;
			case MUTE -> Answer.MUTE;
			case UNREACHABLE -> Answer.SILENT;
			case REFUSED -> Answer.REFUSES;
			// These may come from a sidecar in front of a process that does not run.
			case RESET, CLOSED, PROTOCOL, SECURITY -> held ? Answer.GIVES_UP : Answer.REFUSES;
		};
		return new Reply(answer,
				((answer == Answer.DISTRUSTS) ? "is not accepted (" : "does not answer (") + detail + ")");
	}

	enum Answer {

		/** It has not been called. */
		NONE,

		/** It looks for a group. */
		STARTING,

		/** It is a member of this cluster, or of one that this node is about to join. */
		MEMBER,

		/** It rejects this node for a reason that passes. */
		NOT_YET,

		/** It accepts connections, but does not answer in time. */
		SLOW,

		/** It accepts connections, but has sent nothing in the time of a handshake. */
		MUTE,

		/** A connection breaks after a timeout, as when a proxy gives up. */
		GIVES_UP,

		/** It is a member of another cluster, or rejects this node permanently. */
		FOREIGN,

		/** It has another secret. */
		DISTRUSTS,

		/** Connections are refused, or broken at once. */
		REFUSES,

		/** Connections time out. */
		SILENT;

		/** Whether a connection was accepted, which proves neither life nor an end. */
		boolean onlyAccepts() {
			return mayBeSlow() || this == GIVES_UP;
		}

		boolean mayBeSlow() {
			return this == SLOW || this == MUTE;
		}

		boolean answers() {
			return this == MEMBER || this == NOT_YET || this == FOREIGN;
		}

		/** Whether waiting alone does not bring the two nodes together. */
		boolean keepsApart() {
			return this == FOREIGN || this == DISTRUSTS || this == REFUSES || this == GIVES_UP || this == SILENT;
		}

	}

}
