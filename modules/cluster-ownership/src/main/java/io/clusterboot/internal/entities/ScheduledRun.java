package io.clusterboot.internal.entities;

import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

import org.jspecify.annotations.Nullable;

/**
 * The next run of one schedule of one id. It outlasts an instance, so a failure neither
 * repeats nor skips a run. Only turns use it, which follow each other.
 */
final class ScheduledRun implements OwnWork {

	private final EntitySchedule schedule;

	private final EntityWorkers workers;

	private @Nullable Instant due;

	private @Nullable Future<?> alarm;

	ScheduledRun(EntitySchedule schedule, EntityWorkers workers) {
		this.schedule = schedule;
		this.workers = workers;
	}

	/** Continues the schedule with a new instance. */
	void plan(EntityInstance instance) {
		if (this.due == null) {
			this.due = this.schedule.first(Instant.now());
		}
		setAlarm(instance);
	}

	private void setAlarm(EntityInstance instance) {
		if (this.due != null) {
			this.alarm = this.workers.timer.schedule(
					() -> this.workers
						.run((now) -> this.workers.mailboxes.onTimer(instance.mailbox, instance, this, now)),
					TimeUnit.NANOSECONDS.convert(Duration.between(Instant.now(), this.due)), TimeUnit.NANOSECONDS);
		}
	}

	@Override
	public void run(EntityInstance instance) throws Exception {
		try {
			this.schedule.run(instance.entity());
		}
		finally {
			this.due = this.schedule.next(Objects.requireNonNull(this.due), Instant.now());
		}
		setAlarm(instance);
	}

	void cancel() {
		if (this.alarm != null) {
			this.alarm.cancel(false);
		}
	}

	@Override
	public boolean isScheduled() {
		return true;
	}

	@Override
	public boolean mayWait() {
		return !this.schedule.isCron();
	}

	@Override
	public String toString() {
		return this.schedule.toString();
	}

}
