package io.clusterboot.internal.ownership;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Set;

import io.clusterboot.internal.ownership.v1.OwnershipAnswer;
import io.clusterboot.internal.ownership.v1.OwnershipPosition;
import io.clusterboot.internal.ownership.v1.OwnershipReport;

/**
 * Sends all claims once, and then only their changes, in numbered batches that the
 * coordinator applies once and in order. Changes that occur while a batch awaits its
 * answer share the next one, which a renewal takes along if the answer is late. A batch
 * is repeated only when an answer shows that it is missing, so a silent coordinator soon
 * gets nothing but empty renewals.
 */
final class BatchReporter {

	/**
	 * How many batches may be unconfirmed. The coordinator answers those with nothing but
	 * releases only at each half of this number.
	 */
	static final int WINDOW = 64;

	/** How many batches may be under way to a late coordinator. */
	private static final int LATE_WINDOW = 6;

	private final Sender sender;

	private final Capacity capacity;

	/** The claims whose change or end is not sent yet, in order. */
	private final Set<LocalClaim> unsent = new LinkedHashSet<>();

	private final Deque<Batch> unconfirmed = new ArrayDeque<>();

	/** The newest claim at the registration. */
	private long lastInitial;

	/** Whether the batches have all claims that existed at the registration. */
	private boolean whole;

	private long sent;

	/** The last batch that has claims. */
	private long awaited;

	private long confirmed;

	/** The last batch of the coordinator that has arrived, with all before it. */
	private long received;

	private long check = 1;

	BatchReporter(Sender sender, Capacity capacity) {
		this.sender = sender;
		this.capacity = capacity;
	}

	/** Returns the reporter of a new registration, which begins with all claims. */
	BatchReporter restart(LocalClaims claims) {
		BatchReporter next = new BatchReporter(this.sender, this.capacity);
		// the same coordinator may lack the last checkpoint of a claim that has ended
		this.unsent.stream().filter((claim) -> claim.ended).forEach(next.unsent::add);
		next.unsent.addAll(claims.all());
		next.unsent.forEach((claim) -> next.lastInitial = Math.max(next.lastInitial, claim.number));
		return next;
	}

	void onChange(LocalClaim claim) {
		if (claim.ended) {
			this.unsent.remove(claim);
		}
		if (!claim.ended || claim.reported) {
			this.unsent.add(claim);
		}
	}

	/** Sends the changes, as far as the coordinator is ready for them. */
	void flush(long now) {
		while (!this.unsent.isEmpty() && !awaitsAnswer()) {
			sendNext(now);
		}
	}

	/** Sends the changes even if earlier ones await their answer. */
	void flushAll(long now) {
		while (!this.unsent.isEmpty()) {
			sendNext(now);
		}
	}

	private void sendNext(long now) {
		Batch batch = nextBatch(now);
		this.unconfirmed.add(batch);
		if (batch.content.getClaimsCount() > 0) {
			this.awaited = batch.number;
		}
		send(batch, now);
	}

	private Batch nextBatch(long now) {
		Batch batch = new Batch(++this.sent);
		int room = this.capacity.batchBytes();
		for (Iterator<LocalClaim> next = this.unsent.iterator(); next.hasNext();) {
			LocalClaim claim = next.next();
			if (claim.bytes > room && room < this.capacity.batchBytes()) {
				break;
			}
			room -= claim.bytes;
			claim.addTo(batch.content, now);
			next.remove();
		}
		batch.whole = isWhole();
		return batch;
	}

	private boolean isWhole() {
		this.whole = this.whole || this.unsent.isEmpty() || this.unsent.iterator().next().number > this.lastInitial;
		return this.whole;
	}

	private void send(Batch batch, long now) {
		batch.report = this.sender.send(batch.content.setPosition(position(batch.number, batch.whole)), now);
	}

	private OwnershipPosition position(long batch, boolean whole) {
		boolean hasAllReleases = batch == this.sent && this.unsent.isEmpty();
		return OwnershipPosition.newBuilder()
			.setSent(batch)
			.setReceived(this.received)
			.setWhole(whole)
			.setCheck(hasAllReleases ? this.check : 1)
			.build();
	}

	/** Sends a report that the coordinator answers. */
	void renew(long now) {
		long awaitedBefore = this.awaited;
		if (awaitsAnswer() && !this.unsent.isEmpty() && this.unconfirmed.size() < LATE_WINDOW) {
			sendNext(now);
		}
		flush(now);
		if (this.awaited == awaitedBefore) {
			this.sender.send(OwnershipReport.newBuilder().setPosition(position(this.sent, isWhole())), now);
		}
	}

	/** Handles an answer under this registration. */
	void onAnswer(OwnershipAnswer answer, long now) {
		OwnershipPosition position = answer.getPosition();
		boolean hasChanges = answer.getGrantsCount() + answer.getRecalledCount() + answer.getWaitingCount()
				+ answer.getKeysCount() > 0;
		if (hasChanges && position.getSent() == this.received + 1) {
			this.received++;
		}
		onReceipt(position);
		if (!this.unconfirmed.isEmpty() && this.unconfirmed.getFirst().report <= answer.getNumber()) {
			this.unconfirmed.forEach((batch) -> send(batch, now));
		}
		if (position.getCheck() > this.check) {
			this.check = position.getCheck();
			renew(now);
		}
	}

	/** Notes which reports have arrived, which even an outdated answer shows. */
	void onReceipt(OwnershipPosition position) {
		this.confirmed = Math.max(this.confirmed, position.getReceived());
		while (!this.unconfirmed.isEmpty() && this.unconfirmed.getFirst().number <= this.confirmed) {
			this.unconfirmed.removeFirst();
		}
	}

	/** Whether changes wait for an answer, so that its loss must be noticed early. */
	boolean awaitsAnswer() {
		return this.confirmed < this.awaited || this.unconfirmed.size() >= WINDOW;
	}

	/** Whether no change remains to be sent or repeated. */
	boolean isSettled() {
		return this.unsent.isEmpty() && this.unconfirmed.isEmpty();
	}

	/** Sends a report to the coordinator. */
	interface Sender {

		/** Adds the header, and returns the number of the report. */
		long send(OwnershipReport.Builder report, long now);

	}

	private static final class Batch {

		private final long number;

		private final OwnershipReport.Builder content = OwnershipReport.newBuilder();

		private boolean whole;

		/** The last report that had this batch. */
		private long report;

		private Batch(long number) {
			this.number = number;
		}

	}

}
