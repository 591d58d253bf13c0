package io.clusterboot.internal.spring.ownership;

import java.time.Clock;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.Supplier;

import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.spring.jobs.JobReports;
import io.clusterboot.internal.spring.schedule.NextOwner;
import io.clusterboot.internal.spring.schedule.RunLedger;
import io.clusterboot.ownership.KeyClaim;

/**
 * The time during which this member owns a singleton with jobs: its claim, and the
 * records of its runs.
 */
final class Tenure {

	private final KeyClaim claim;

	private final long token;

	private final Origin origin;

	private final RunLedger ledger;

	private final Clock clock;

	private final Supplier<NextOwner> next;

	private final JobReports reports;

	/** Prevents an older checkpoint from replacing a newer one. */
	private final Lock saving = new ReentrantLock();

	private String confirmed = "";

	/**
	 * Begins a tenure.
	 * @param reader continues from the checkpoint of the former owner
	 */
	Tenure(KeyClaim claim, Function<String, RunLedger> reader, Clock clock, Supplier<NextOwner> next,
			JobReports reports) {
		String checkpoint = claim.checkpoint();
		String copy = checkpoint.isEmpty() ? reports.copyOfCheckpoint(claim.key()).orElse("") : "";
		this.claim = claim;
		this.token = claim.token();
		this.origin = !copy.isEmpty() ? Origin.COPY : (claim.isHandedOver() ? Origin.HAND_OVER : Origin.CRASH);
		this.ledger = reader.apply(copy.isEmpty() ? checkpoint : copy);
		this.clock = clock;
		this.next = next;
		this.reports = reports;
		if (this.ledger.isDamaged()) {
			Loggers.OWNERSHIP
				.warn("The checkpoint of '{}' is not that of a job, so its last runs are unknown. Its jobs "
						+ "begin anew. Check that no other code claims this name", claim.key());
		}
	}

	RunLedger ledger() {
		return this.ledger;
	}

	long token() {
		return this.token;
	}

	Origin origin() {
		return this.origin;
	}

	/** See {@link KeyClaim#isOwner}. The claim outlives this tenure. */
	boolean isValid() {
		return this.claim.isOwner() && this.claim.token() == this.token;
	}

	/**
	 * Saves the ledger for the next owner. Threads that wait for one another share a
	 * checkpoint.
	 * @return whether the leader has confirmed it; false also after an interruption
	 */
	boolean save() {
		try {
			this.saving.lockInterruptibly();
			try {
				return save(this.ledger.checkpoint(this.next.get(), this.clock.instant()));
			}
			finally {
				this.saving.unlock();
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			return false;
		}
	}

	private boolean save(String checkpoint) throws InterruptedException {
		if (checkpoint.equals(this.confirmed) && checkpoint.equals(this.claim.checkpoint())) {
			return true;
		}
		this.confirmed = "";
		try {
			if (this.claim.token() == this.token && this.claim.saveCheckpoint(checkpoint)) {
				this.confirmed = checkpoint;
				this.reports.onCheckpoint(this.claim.key(), this.token, checkpoint);
				return true;
			}
		}
		catch (IllegalStateException ex) {
			Loggers.OWNERSHIP.debug("The lease of '{}' expired before a checkpoint", this.claim.key(), ex);
		}
		return false;
	}

	/** Where the records of a new owner come from. */
	enum Origin {

		/** The former owner has released the key. */
		HAND_OVER,

		/** The former owner has failed. Each cron run that it has started is recorded. */
		CRASH,

		/** The leader had no checkpoint. The copy of a member may lack the last runs. */
		COPY

	}

}
