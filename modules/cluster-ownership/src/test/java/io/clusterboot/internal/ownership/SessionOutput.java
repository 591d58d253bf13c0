package io.clusterboot.internal.ownership;

import java.util.List;

/** One call of a {@link ClaimListener}, as a value that a test can compare. */
interface SessionOutput {

	/** Returns a listener that adds each call to a list. */
	static ClaimListener recorder(long claim, List<SessionOutput> outputs) {
		return new ClaimListener() {

			@Override
			public void onGranted(Message.Grant grant) {
				outputs.add(new Granted(claim, grant.token(), grant.checkpoint(), grant.released(), grant.vacancy(),
						grant.formerToken()));
			}

			@Override
			public void onWaiting(Message.KeyState owner) {
				outputs.add(new Waiting(claim, owner));
			}

			@Override
			public void onRecalled() {
				outputs.add(new Recalled(claim));
			}

			@Override
			public void onLost() {
				outputs.add(new Lost(claim));
			}

			@Override
			public void onBackedUp(long checkpoint) {
				outputs.add(new BackedUp(claim, checkpoint));
			}

		};
	}

	record Granted(long claim, long token, Checkpoint checkpoint, boolean released, Vacancy vacancy,
			long formerToken) implements SessionOutput {
	}

	record Waiting(long claim, Message.KeyState owner) implements SessionOutput {
	}

	record Recalled(long claim) implements SessionOutput {
	}

	record Lost(long claim) implements SessionOutput {
	}

	record BackedUp(long claim, long checkpoint) implements SessionOutput {
	}

}
