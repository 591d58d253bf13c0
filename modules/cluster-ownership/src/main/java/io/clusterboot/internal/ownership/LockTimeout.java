package io.clusterboot.internal.ownership;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

import io.clusterboot.internal.Validity;
import io.clusterboot.internal.time.LeaseTimes;

/**
 * How long an attempt waits for a lock, and which grant it accepts. Times are ns from the
 * begin of the attempt.
 *
 * @param forHolder how long it waits for another holder
 * @param forFirstLeader how long it waits for the first leader; 0 if it does not
 * @param overdue for how long a wait for the first leader has delayed its begin
 */
record LockTimeout(long forHolder, long forFirstLeader, long overdue) {

	/** How long each attempt waits at least for the answer of the leader. */
	static final long ANSWER_NANOS = TimeUnit.SECONDS.toNanos(1);

	/** How long an attempt takes that cannot succeed, so that a loop does not spin. */
	static final long FUTILE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

	/** Accepts any duration. A long one is cut to 292 years. */
	static LockTimeout of(Duration timeout, long forFirstLeader, Duration overdue) {
		return new LockTimeout(Math.max(0, TimeUnit.NANOSECONDS.convert(timeout)), forFirstLeader, overdue.toNanos());
	}

	/**
	 * Returns when the attempt ends.
	 * @param held whether the leader has answered that the lock has another holder
	 */
	long limit(boolean held) {
		return held ? this.forHolder : Math.max(this.forHolder, Math.max(ANSWER_NANOS, this.forFirstLeader));
	}

	/**
	 * Returns the times for a node whose group cannot elect a leader. The factor covers
	 * the end of former leases, and would only delay a start that other nodes may wait
	 * for.
	 */
	LockTimeout withoutFactor(LeaseTimes leases) {
		long added = TimeUnit.MILLISECONDS.toNanos(leases.failover() - LeaseTimes.PLAIN.failover());
		return new LockTimeout(this.forHolder, Math.max(0, this.forFirstLeader - added), this.overdue);
	}

	/**
	 * Judges a grant. An attempt that has outlasted its timeout for the sake of the first
	 * leader would repeat a job that another member has finished meanwhile. So it needs
	 * the proof that the lock has been free all the time.
	 * @param held as for {@link #limit}
	 */
	Verdict judge(Vacancy vacancy, boolean held, long waited) {
		long due = this.overdue + waited;
		if ((this.forFirstLeader == 0 && this.overdue == 0) || due <= this.forHolder) {
			return Verdict.ACCEPTED;
		}
		if (vacancy.millis() > Validity.withDrift(TimeUnit.NANOSECONDS.toMillis(due))) {
			return Verdict.ACCEPTED;
		}
		if (held || vacancy.heldBefore()) {
			return Verdict.HELD_MEANWHILE;
		}
		// each attempt may take this long, so it is no later than any other
		return (due <= ANSWER_NANOS) ? Verdict.ACCEPTED : Verdict.UNPROVEN;
	}

	/** Whether an attempt uses its grant. */
	enum Verdict {

		ACCEPTED,

		/** The lock had another holder while the attempt waited. */
		HELD_MEANWHILE,

		/** The leader does not know whether the lock had another holder. */
		UNPROVEN

	}

}
