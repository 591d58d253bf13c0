package io.clusterboot.internal.spring.ownership;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.Delayed;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;

import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.ownership.KeyClaim;
import io.clusterboot.spring.AfterCrash;
import org.jspecify.annotations.Nullable;

import org.springframework.core.task.TaskRejectedException;
import org.springframework.scheduling.SchedulingAwareRunnable;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.Trigger;
import org.springframework.scheduling.support.CronTrigger;
import org.springframework.scheduling.support.PeriodicTrigger;
import org.springframework.scheduling.support.SimpleTriggerContext;

/**
 * A schedule that runs while this member owns its {@link Singleton}. It continues where
 * the former owner has stopped: no run is repeated or skipped. If several cron runs were
 * missed, it makes up for the last one.
 */
final class OwnedSchedule implements ScheduledFuture<@Nullable Object>, SchedulingAwareRunnable {

	/** Follows the time of a run that has not ended yet. */
	private static final String UNFINISHED = "*";

	/** Pause until a run is tried again, if the lease is not valid at the moment. */
	private static final Duration RETRY = Duration.ofMillis(50);

	/** Minimum time between two checkpoints of a schedule with fixed intervals. */
	private static final Duration CHECKPOINT_INTERVAL = Duration.ofSeconds(1);

	private final Singleton singleton;

	private final String name;

	private final String id;

	private final Runnable task;

	private final Trigger trigger;

	private final TaskScheduler scheduler;

	private final boolean repeats;

	private SimpleTriggerContext context = new SimpleTriggerContext();

	private @Nullable KeyClaim claim;

	private @Nullable ScheduledFuture<?> future;

	/** The thread of the present run. */
	private @Nullable Thread running;

	/** Whether the present run had to end early. */
	private boolean interrupted;

	/** Whether the next time is the first one since this member became the owner. */
	private boolean resumes;

	/** Whether the last run is still due, because the leader did not answer. */
	private boolean postponed;

	/** The time for which the next run is scheduled. */
	private Instant nominal = Instant.MIN;

	private Instant recordedAt = Instant.MIN;

	private boolean cancelled;

	OwnedSchedule(Singleton singleton, String method, Runnable task, Trigger trigger, TaskScheduler scheduler,
			AfterCrash afterCrash) {
		this.singleton = singleton;
		// after a change of the cron expression, no run was missed
		this.name = (trigger instanceof CronTrigger) ? method + " " + trigger : method;
		this.id = singleton.scheduleId(this.name);
		this.task = task;
		this.trigger = trigger;
		this.scheduler = scheduler;
		this.repeats = afterCrash == AfterCrash.REPEAT;
	}

	String name() {
		return this.name;
	}

	/** Called when this member has become the owner. */
	synchronized void start(KeyClaim claim) {
		if (this.cancelled) {
			return;
		}
		this.claim = claim;
		this.context = new SimpleTriggerContext(this.scheduler.getClock());
		this.interrupted = false;
		this.resumes = true;
		this.postponed = false;
		scheduleNext();
	}

	/** Called when this member must no longer be the owner. */
	void stop(boolean interrupt) {
		ScheduledFuture<?> future;
		synchronized (this) {
			this.claim = null;
			future = this.future;
			this.future = null;
			if (interrupt && this.postponed) {
				this.postponed = false;
				Loggers.OWNERSHIP.warn("'{}' did not start the run that was due at {}, because no leader answered. "
						+ "Check whether the next owner makes up for it", this.singleton.name(), this.nominal);
			}
			if (interrupt && this.running != null) {
				this.interrupted = true;
				this.running.interrupt();
			}
		}
		if (future != null) {
			future.cancel(false);
		}
	}

	synchronized void awaitEnd() throws InterruptedException {
		while (this.running != null) {
			wait();
		}
	}

	/**
	 * Schedules one run. Some schedulers ask a trigger for the next time before a run has
	 * ended, so that runs could overlap.
	 */
	private void scheduleNext() {
		Instant next = (this.claim != null) ? next(this.claim) : null;
		if (next == null) {
			return;
		}
		try {
			this.future = this.scheduler.schedule(this,
					(context) -> (context.lastScheduledExecution() == null) ? next : null);
		}
		catch (TaskRejectedException ex) {
			// An application that stops shuts its scheduler down before its singletons.
			Loggers.OWNERSHIP.debug("'{}' is not scheduled again", this.singleton.name(), ex);
		}
	}

	private @Nullable Instant next(KeyClaim claim) {
		if (this.postponed) {
			Instant retry = now().plus(RETRY);
			skipTo(retry);
			return retry;
		}
		Instant next = this.resumes ? resume(claim) : this.trigger.nextExecution(this.context);
		this.resumes = false;
		this.nominal = (next != null) ? next : Instant.MAX;
		return next;
	}

	/** One run makes up for all that were due while there was no valid lease. */
	private void skipTo(Instant time) {
		if (this.trigger instanceof CronTrigger) {
			Instant last = MissedRuns.next(this.trigger, this.nominal, time);
			this.nominal = (last != null && !last.isAfter(time)) ? last : this.nominal;
		}
	}

	private @Nullable Instant resume(KeyClaim claim) {
		String lastRun = this.singleton.lastRun(this.id);
		Instant now = now();
		if (lastRun == null) {
			if (this.trigger instanceof CronTrigger) {
				// the next owner makes up for a first run that falls into the change
				this.singleton.setLastRun(this.id, String.valueOf(now.toEpochMilli()));
			}
			return this.trigger.nextExecution(this.context);
		}
		Instant last = Instant.ofEpochMilli(Long.parseLong(lastRun.replace(UNFINISHED, "")));
		if (lastRun.endsWith(UNFINISHED) && this.repeats) {
			return last;
		}
		return (this.trigger instanceof CronTrigger) ? MissedRuns.next(this.trigger, last, now)
				: nextInterval(last, now, claim.isHandedOver());
	}

	/**
	 * After a crash, a full interval passes first, as the last run may have just ended.
	 */
	private @Nullable Instant nextInterval(Instant last, Instant now, boolean handedOver) {
		Instant latest = this.trigger.nextExecution(new SimpleTriggerContext(now, now, now));
		Instant next = this.trigger.nextExecution(new SimpleTriggerContext(last, last, last));
		if (latest == null || next == null || !handedOver || next.isAfter(latest)) {
			return latest;
		}
		return next.isBefore(now) ? now : next;
	}

	@Override
	public void run() {
		KeyClaim claim;
		synchronized (this) {
			claim = this.claim;
			if (claim == null) {
				return;
			}
			this.running = Thread.currentThread();
		}
		Instant started = now();
		try {
			run(claim);
		}
		finally {
			end(started);
		}
	}

	private void run(KeyClaim claim) {
		boolean valid = claim.isOwner() && recordStart(claim);
		synchronized (this) {
			this.postponed = !valid;
		}
		if (valid) {
			try {
				this.task.run();
			}
			finally {
				recordEnd(claim);
			}
		}
	}

	private synchronized void end(Instant started) {
		this.context.update(this.nominal, started, now());
		this.running = null;
		notifyAll();
		scheduleNext();
	}

	/**
	 * Records a run before it starts. Returns false if it must not start, because the
	 * next owner might not know of it.
	 */
	private boolean recordStart(KeyClaim claim) {
		Instant now = now();
		String before = this.singleton.lastRun(this.id);
		this.singleton.setLastRun(this.id, timeOfRun() + (this.repeats ? UNFINISHED : ""));
		boolean saves = this.trigger instanceof CronTrigger || this.repeats
				|| !now.isBefore(this.recordedAt.plus(CHECKPOINT_INTERVAL));
		if ((saves && !save(claim)) || !claim.isOwner()) {
			this.singleton.setLastRun(this.id, before);
			// the checkpoint may have arrived, and the next owner would skip the run
			save(claim);
			return false;
		}
		if (saves) {
			this.recordedAt = now;
		}
		return true;
	}

	/** The time from which the trigger derives the next run, in ms since the epoch. */
	private long timeOfRun() {
		boolean fixedDelay = this.trigger instanceof PeriodicTrigger periodic && !periodic.isFixedRate();
		return (fixedDelay ? now() : this.nominal).toEpochMilli();
	}

	private void recordEnd(KeyClaim claim) {
		synchronized (this) {
			if (this.interrupted) {
				return;
			}
		}
		this.singleton.setLastRun(this.id, String.valueOf(timeOfRun()));
		if (this.repeats) {
			save(claim);
		}
	}

	private boolean save(KeyClaim claim) {
		try {
			return this.singleton.saveCheckpoint(claim);
		}
		catch (IllegalStateException ex) {
			// The lease has expired in the meantime, and another member takes over.
			return false;
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			return false;
		}
	}

	private Instant now() {
		return this.scheduler.getClock().instant();
	}

	/** The scheduler that the method asks for. */
	@Override
	public @Nullable String getQualifier() {
		return (this.task instanceof SchedulingAwareRunnable aware) ? aware.getQualifier() : null;
	}

	@Override
	public boolean isLongLived() {
		return this.task instanceof SchedulingAwareRunnable aware && aware.isLongLived();
	}

	/** The application no longer needs this schedule. */
	@Override
	public boolean cancel(boolean mayInterruptIfRunning) {
		synchronized (this) {
			this.cancelled = true;
		}
		this.singleton.remove(this);
		stop(mayInterruptIfRunning);
		return true;
	}

	@Override
	public synchronized boolean isCancelled() {
		return this.cancelled;
	}

	@Override
	public boolean isDone() {
		return isCancelled();
	}

	@Override
	public @Nullable Object get() {
		throw new UnsupportedOperationException("A schedule has no result");
	}

	@Override
	public @Nullable Object get(long timeout, TimeUnit unit) {
		return get();
	}

	@Override
	public synchronized long getDelay(TimeUnit unit) {
		return (this.future != null) ? this.future.getDelay(unit) : 0;
	}

	@Override
	public int compareTo(Delayed other) {
		return Long.compare(getDelay(TimeUnit.MILLISECONDS), other.getDelay(TimeUnit.MILLISECONDS));
	}

}
