package io.clusterboot.internal.spring.jobs;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Objects;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;

import io.clusterboot.internal.jobs.schedule.SchedulePolicy;
import org.jspecify.annotations.Nullable;

import org.springframework.scheduling.SchedulingAwareRunnable;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.Trigger;

/**
 * What Spring has made of one {@code @Scheduled} annotation, or of a task.
 *
 * @param task calls the method and returns when its work has ended, however Spring and
 * agents have wrapped it
 * @param qualifier names the scheduler that the annotation asks for; empty for the
 * default
 * @param policy returns the rules of the trigger, given the time zone of the scheduler
 * @param maxRunTime the longest time of a run; null for that of the watchdog
 * @param trigger the trigger of the application that the owner asks; null if the policy
 * knows the times
 */
public record ScheduledCall(Runnable task, String qualifier, Function<ZoneId, SchedulePolicy> policy,
		@Nullable Duration maxRunTime, @Nullable Trigger trigger) {

	public ScheduledCall(Runnable task, String qualifier, Function<ZoneId, SchedulePolicy> policy) {
		this(task, qualifier, policy, null, null);
	}

	public ScheduledCall withMaxRunTime(@Nullable Duration time) {
		return new ScheduledCall(this.task, this.qualifier, this.policy, time, this.trigger);
	}

	/** Only a trigger gets the clock of the scheduler that the qualifier stands for. */
	@SuppressWarnings("FutureReturnValueIgnored") // the trigger never fires
	Clock clock(TaskScheduler scheduler) {
		AtomicReference<Clock> clock = new AtomicReference<>(scheduler.getClock());
		scheduler.schedule(new Qualified(() -> {
		}, this.qualifier, this.task), (context) -> {
			clock.set(context.getClock());
			return null;
		});
		return Objects.requireNonNull(clock.get());
	}

	/**
	 * Runs an action once. Some schedulers ask a trigger for the next time before a run
	 * has ended, so the job plans each run itself.
	 */
	@Nullable ScheduledFuture<?> schedule(TaskScheduler scheduler, Runnable action, Instant time) {
		return scheduler.schedule(new Qualified(action, this.qualifier, this.task),
				(context) -> (context.lastScheduledExecution() == null) ? time : null);
	}

	record Qualified(Runnable action, String qualifier, Runnable task) implements SchedulingAwareRunnable {

		@Override
		public void run() {
			this.action.run();
		}

		@Override
		public String getQualifier() {
			return this.qualifier;
		}

		@Override
		public String toString() {
			return this.task.toString();
		}

	}

}
