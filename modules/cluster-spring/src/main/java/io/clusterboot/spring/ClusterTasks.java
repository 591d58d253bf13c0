package io.clusterboot.spring;

import java.time.Duration;

import io.clusterboot.internal.spring.ownership.tasks.NamedTask;
import org.jspecify.annotations.Nullable;

import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.config.ScheduledTask;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;
import org.springframework.scheduling.config.Task;
import org.springframework.util.Assert;

/**
 * Lets only one member run a task of a {@link SchedulingConfigurer}, as
 * {@link OnOneMember @OnOneMember} does for a scheduled method. The task is then a job,
 * with a history and commands, and each run can read its {@link JobRun}.
 *
 * <pre class="code">
 * ClusterTasks.onOneMember("invoices").schedule(registrar, new CronTask(this::send, cron));
 * </pre>
 *
 * If {@code clusterboot.enabled} is {@code false}, it is an ordinary task. Instances are
 * immutable.
 */
public final class ClusterTasks {

	private final String name;

	private final String role;

	private final AfterCrash afterCrash;

	private final @Nullable Duration maxRunTime;

	private ClusterTasks(String name, String role, AfterCrash afterCrash, @Nullable Duration maxRunTime) {
		this.name = name;
		this.role = role;
		this.afterCrash = afterCrash;
		this.maxRunTime = maxRunTime;
	}

	/**
	 * Names a job.
	 * @param name the name that the members agree on, with 1 to 255 characters. No other
	 * task and no annotation may have it. Placeholders are not resolved
	 * @return the job, which has yet to be {@linkplain #schedule scheduled}
	 */
	public static ClusterTasks onOneMember(String name) {
		Assert.hasText(name, "The name of a task must not be empty");
		Assert.isTrue(name.length() <= 255, () -> "The name of the task '" + name + "' exceeds 255 characters");
		return new ClusterTasks(name, "", AfterCrash.SKIP, null);
	}

	/**
	 * Sets the role that a member must have to run the task.
	 * @param role the role; empty for any member, which is the default
	 * @return a copy with this role
	 */
	public ClusterTasks role(String role) {
		Assert.notNull(role, () -> "The role of the task '" + this.name + "' must not be null");
		return new ClusterTasks(this.name, role, this.afterCrash, this.maxRunTime);
	}

	/**
	 * Sets what happens to a run that a crash has interrupted.
	 * @param afterCrash whether the next member repeats it; by default it does not
	 * @return a copy with this choice
	 */
	public ClusterTasks afterCrash(AfterCrash afterCrash) {
		Assert.notNull(afterCrash, () -> "The afterCrash of the task '" + this.name + "' must not be null");
		return new ClusterTasks(this.name, this.role, afterCrash, this.maxRunTime);
	}

	/**
	 * Sets the time after which a run is interrupted.
	 * @param maxRunTime the time; by default {@code clusterboot.watchdog.max-run-time}
	 * @return a copy with this time
	 */
	public ClusterTasks maxRunTime(Duration maxRunTime) {
		Assert.isTrue(maxRunTime.compareTo(Duration.ofMillis(1)) >= 0,
				() -> "The maxRunTime of the task '" + this.name + "' is below 1 ms: " + maxRunTime);
		return new ClusterTasks(this.name, this.role, this.afterCrash, maxRunTime);
	}

	/**
	 * Schedules the task, during {@code configureTasks} or at any later time. Only the
	 * members that have called this method can run it.
	 * @param registrar the registrar that Spring has passed to the configurer. The task
	 * runs on its scheduler
	 * @param task a {@code CronTask}, {@code FixedRateTask}, {@code FixedDelayTask},
	 * {@code OneTimeTask} or {@code TriggerTask}. Do not add it to the registrar too
	 * @return the scheduled task. Cancelling it affects only this member, and frees the
	 * name for another schedule
	 * @throws IllegalStateException if the name is taken, or if the task cannot be kept
	 * to one member
	 */
	public ScheduledTask schedule(ScheduledTaskRegistrar registrar, Task task) {
		return new NamedTask(task, this.name, this.role, this.afterCrash == AfterCrash.REPEAT, this.maxRunTime)
			.schedule(registrar);
	}

}
