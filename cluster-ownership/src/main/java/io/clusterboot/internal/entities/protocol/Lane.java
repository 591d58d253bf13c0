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

}
