package io.clusterboot.internal.entities.protocol;

/** Limits how many turns of one kind run, and keeps the mailboxes that wait for that. */
final class Lane {

	final MailboxList waiting = new MailboxList();

	private final int limit;

	int running;

	Lane(int limit) {
		this.limit = limit;
	}

	int room() {
		return this.limit - this.running;
	}

	/** Returns how many turns could start. */
	int startable() {
		return Math.min(this.waiting.size(), room());
	}

	/** Returns this lane if it can start a turn, and otherwise the other one. */
	Lane or(Lane other) {
		return (startable() > 0) ? this : other;
	}

}
