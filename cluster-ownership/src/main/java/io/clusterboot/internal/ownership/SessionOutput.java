package io.clusterboot.internal.ownership;

import io.clusterboot.NodeId;

/** An action that a {@link Session} requests from its environment. */
public sealed interface SessionOutput {

	/** Send a message to a coordinator. */
	record Send(NodeId to, Message.Report report) implements SessionOutput {
	}

	/**
	 * This process now owns the key of a claim, and may start its work.
	 *
	 * @param claim the number of the claim
	 * @param token the fencing token
	 * @param checkpoint what the former owners have recorded
	 * @param released whether the former owner has released the key; otherwise it crashed
	 * or lost its lease
	 * @param vacancy for how long a lock has been free
	 */
	record Granted(long claim, long token, Checkpoint checkpoint, boolean released,
			Vacancy vacancy) implements SessionOutput {
	}

	/** Another process owns the key of a new claim, so the claim has to wait. */
	record Waiting(long claim) implements SessionOutput {
	}

	/**
	 * The key must be released soon, because it shall move to another process. Running
	 * work may end first.
	 */
	record Recalled(long claim) implements SessionOutput {
	}

	/**
	 * This process no longer owns the key of a claim. Its work must be interrupted, and
	 * the claim must be released when it has ended.
	 */
	record Lost(long claim) implements SessionOutput {
	}

	/** The next owner will know the checkpoint of a claim. */
	record BackedUp(long claim, long checkpoint) implements SessionOutput {
	}

}
