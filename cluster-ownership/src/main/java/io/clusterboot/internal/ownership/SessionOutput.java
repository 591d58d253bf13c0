package io.clusterboot.internal.ownership;

import io.clusterboot.NodeId;
import org.jspecify.annotations.Nullable;

/** An action that a {@link Session} requests from its environment. */
public sealed interface SessionOutput {

	/** Performs the action. */
	void passTo(Receiver receiver);

	/** Send a message to a coordinator. */
	record Send(NodeId to, Message.Report report) implements SessionOutput {

		@Override
		public void passTo(Receiver receiver) {
			receiver.send(this.to, this.report);
		}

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

		@Override
		public void passTo(Receiver receiver) {
			ClaimListener listener = receiver.listener(this.claim);
			listener.onVacancy(this.vacancy);
			listener.onGranted(this.token, this.checkpoint, this.released);
		}

	}

	/**
	 * Another process owns the key of a new claim, so the claim has to wait.
	 *
	 * @param claim the number of the claim
	 * @param owner null if the leader has not named it
	 */
	record Waiting(long claim, Message.@Nullable KeyState owner) implements SessionOutput {

		@Override
		public void passTo(Receiver receiver) {
			receiver.listener(this.claim).onWaiting(this.owner);
		}

	}

	/**
	 * The key must be released soon, because it shall move to another process. Running
	 * work may end first.
	 */
	record Recalled(long claim) implements SessionOutput {

		@Override
		public void passTo(Receiver receiver) {
			receiver.listener(this.claim).onRecalled();
		}

	}

	/**
	 * This process no longer owns the key of a claim. Its work must be interrupted, and
	 * the claim must be released when it has ended.
	 */
	record Lost(long claim) implements SessionOutput {

		@Override
		public void passTo(Receiver receiver) {
			receiver.listener(this.claim).onLost();
		}

	}

	/**
	 * The lock of a claim does not fit into the reports that the leader needs. The claim
	 * ends as after {@link Lost}.
	 */
	record Refused(long claim) implements SessionOutput {

		@Override
		public void passTo(Receiver receiver) {
			receiver.listener(this.claim).onRefused();
		}

	}

	/** The next owner will know the checkpoint of a claim. */
	record BackedUp(long claim, long checkpoint) implements SessionOutput {

		@Override
		public void passTo(Receiver receiver) {
			receiver.listener(this.claim).onBackedUp(this.checkpoint);
		}

	}

	/** The environment of a session. */
	interface Receiver {

		void send(NodeId to, Message.Report report);

		ClaimListener listener(long claim);

	}

}
