package io.clusterboot.internal.entities.protocol;

import java.time.Instant;
import java.util.concurrent.Future;

import io.clusterboot.internal.jobs.schedule.RunRecord;
import org.jspecify.annotations.Nullable;

/**
 * The next run of one schedule of one listed id. It outlasts an instance, so a failure
 * neither repeats nor skips a run. Its {@link RunScheduler} changes it.
 */
public final class ScheduledRun implements Chore {

	final ListedId listed;

	final RunScheduler.Schedule schedule;

	State state = State.UNPLANNED;

	/** Null until the schedule has begun. */
	@Nullable RunRecord record;

	/** Null if the schedule has not begun, or has no further run. */
	@Nullable Instant due;

	@Nullable Future<?> alarm;

	/** Its place among the runs that this host has announced; 0 before that. */
	long number;

	/** Orders the runs of an id whose turn came while it was busy; 0 for any other. */
	int passedOver;

	/** Whether its id was failing when it entered its lane. */
	boolean failing;

	ScheduledRun(ListedId listed, RunScheduler.Schedule schedule) {
		this.listed = listed;
		this.schedule = schedule;
	}

	/** Returns the position of its rule among those of the type. */
	public int index() {
		return this.schedule.index();
	}

	RunRule rule() {
		return this.schedule.rule();
	}

	/** Whether the other hosts must learn of it before it starts, and have not. */
	boolean needsAnnouncement() {
		return this.schedule.isAnnounced() && this.number == 0;
	}

	/** Gives up its place in the lane, or the turn that it has got. */
	void withdraw() {
		this.schedule.lane().remove(this);
		this.schedule.unconfirmed().remove(this);
		if (this.state == State.ADMITTED) {
			this.listed.shard.runs--;
		}
		if (equals(this.listed.current)) {
			this.listed.current = null;
		}
		this.state = State.DUE;
	}

	@Override
	public void refuse(Reply reply) {
		withdraw();
	}

	@Override
	public String toString() {
		return "a run of " + rule().method() + "()";
	}

	enum State {

		/** Its id has no instance, or its schedule has no further run. */
		UNPLANNED,

		/** Its alarm is set. */
		PLANNED,

		/** It waits for its shard, for a new instance, or for another run of its id. */
		DUE,

		/** It waits in its lane. */
		QUEUED,

		/** Its turn has come, and it waits outside its lane until all hosts know that. */
		UNCONFIRMED,

		/** It has its turn in the lane, and is in the mailbox or runs. */
		ADMITTED

	}

}
