package io.clusterboot.internal.entities.protocol;

import org.jspecify.annotations.Nullable;

/**
 * An id that is always on, while this host holds its shard. It is also the call that
 * wakes it: that activates an instance if there is none, and starts its schedules.
 */
public final class ListedId implements Chore {

	/** From this number of failures in a row, an id counts as failing. */
	private static final int FAILING = 2;

	private static final ScheduledRun[] NO_RUNS = {};

	final Shard shard;

	final String id;

	/** Its last pause that doubles; 0 for none. */
	int pauseMs;

	/** Whether it has had an instance at this host. */
	boolean hasStarted;

	/**
	 * Whether a run has succeeded at this host, or its activation if it has no schedule.
	 */
	boolean hasSucceeded;

	/** When it has failed last. */
	long failedAt;

	/** The time between its last two failures. */
	int failureIntervalMs;

	State state = State.ASLEEP;

	/** The end of its pause. It changes only while the id is in no queue. */
	long wakeAt = Long.MIN_VALUE;

	/** Its failures in a row. */
	int failures;

	/** Why it has failed last. */
	String cause = "";

	/** The schedule that has failed last, whose success ends the failures. */
	@Nullable Call failedRun;

	/** One for each schedule of its type. */
	ScheduledRun[] runs = NO_RUNS;

	/** The one of them that has its turn, or gets the next one. */
	@Nullable ScheduledRun current;

	ListedId(Shard shard, String id) {
		this.shard = shard;
		this.id = id;
	}

	boolean isFailing() {
		return this.failures >= FAILING;
	}

	@Override
	public boolean isTimer() {
		return false;
	}

	@Override
	public String toString() {
		return "its start";
	}

	enum State {

		/** It needs to be woken. */
		ASLEEP,

		/** It is in the mailbox. */
		WAKING,

		/** The present instance has its schedules. */
		AWAKE

	}

}
