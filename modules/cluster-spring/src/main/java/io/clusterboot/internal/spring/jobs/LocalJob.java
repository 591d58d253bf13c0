package io.clusterboot.internal.spring.jobs;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

import io.clusterboot.internal.jobs.CurrentRun;
import io.clusterboot.spring.JobRun;
import org.jspecify.annotations.Nullable;

import org.springframework.scheduling.SchedulingAwareRunnable;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.Trigger;

/** Gives the runs of a job their {@link JobRun} in an application without a cluster. */
public final class LocalJob {

	/**
	 * A leader also starts from the time, so both can follow each other at a database.
	 */
	private static final long TOKEN = TimeUnit.MILLISECONDS.toMicros(System.currentTimeMillis());

	private final Supplier<String> name;

	private volatile Supplier<Instant> dueTime = Instant::now;

	public LocalJob(Supplier<String> name) {
		this.name = name;
	}

	public void run(Runnable work) {
		CurrentRun.runWith(new CurrentRun.Local(new Run(this.name, this.dueTime.get())), work);
	}

	/**
	 * Returns a trigger from which the runs learn their due times. Some schedulers ask
	 * for the next time before the present run begins.
	 */
	public Trigger follow(Trigger trigger) {
		return (context) -> {
			Instant last = context.lastScheduledExecution();
			Instant next = trigger.nextExecution(context);
			Clock clock = context.getClock();
			if (next != null) {
				this.dueTime = () -> (last != null
						&& clock.instant().isBefore(last.plus(Duration.between(last, next).dividedBy(2)))) ? last
								: next;
			}
			return next;
		};
	}

	/** Returns a scheduler whose task is this job. */
	public TaskScheduler on(TaskScheduler scheduler) {
		return new TaskScheduler() {

			@Override
			public @Nullable ScheduledFuture<?> schedule(Runnable task, Trigger trigger) {
				return scheduler.schedule(wrap(task), follow(trigger));
			}

			@Override
			public ScheduledFuture<?> schedule(Runnable task, Instant start) {
				return scheduler.schedule(wrap(task), start);
			}

			@Override
			public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, Instant start, Duration period) {
				return scheduler.scheduleAtFixedRate(wrap(task), start, period);
			}

			@Override
			public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, Duration period) {
				return scheduler.scheduleAtFixedRate(wrap(task), period);
			}

			@Override
			public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, Instant start, Duration delay) {
				return scheduler.scheduleWithFixedDelay(wrap(task), start, delay);
			}

			@Override
			public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, Duration delay) {
				return scheduler.scheduleWithFixedDelay(wrap(task), delay);
			}

			@Override
			public Clock getClock() {
				return scheduler.getClock();
			}

		};
	}

	private Runnable wrap(Runnable task) {
		String qualifier = (task instanceof SchedulingAwareRunnable aware) ? aware.getQualifier() : null;
		return new ScheduledCall.Qualified(() -> run(task), (qualifier != null) ? qualifier : "", task);
	}

	private record Run(Supplier<String> name, Instant dueTime) implements JobRun {

		@Override
		public String job() {
			return this.name.get();
		}

		@Override
		public long token() {
			return TOKEN;
		}

		@Override
		public boolean isOwner() {
			return true;
		}

	}

}
