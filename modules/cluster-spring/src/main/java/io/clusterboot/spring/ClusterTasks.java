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
 * which has a history and can be run, paused and resumed with commands. Each run can read
 * its {@link JobRun}.
 *
 * <pre class="code">
 * ClusterTasks.onOneMember("invoices")
 *     .schedule(registrar, new CronTask(this::send, cron));
 * </pre>
 *
 * The usual way is {@link OnOneMember @OnOneMember} on a {@code @Scheduled} method, so
 * use this class only if your code schedules the task.
 * <p>
 * If {@code clusterboot.enabled} is {@code false}, and in a test slice, the task is
 * scheduled as an ordinary Spring task. Instances of this class are immutable.
 * <p>
 * An application can have up to 5,000 schedules, including those of annotated methods.
 * With more, the start fails, or {@link #schedule} throws an exception. Each name also
 * makes the start and each run a little slower, so if you have more than a few hundred
 * tenants, let one task work for several.
 * <h2>Triggers</h2>
 * <p>
 * If a task has a trigger of your own, Cluster Boot asks that trigger for the time of
 * each run. A subclass of Spring's {@code CronTrigger} or {@code PeriodicTrigger} counts
 * as a trigger of your own. Only the job's owner asks the trigger. The owner does so
 * right after each scheduled run, and also when it gets a job that has no planned run. A
 * change to the trigger's code therefore applies only after the next run. The job runs at
 * most once for each time that the trigger returns, and runs do not overlap.
 * <p>
 * When the job moves, the next owner keeps the planned time. Compute the next time from
 * the {@code TriggerContext} or the clock, and not from a field of your trigger, because
 * the next owner's trigger lacks that value.
 * <p>
 * If the last run took place on another member, {@code lastScheduledExecution()},
 * {@code lastActualExecution()} and {@code lastCompletion()} of the
 * {@code TriggerContext} all return the end of that run. After you have cancelled the
 * task, or after a crash during a run, these methods return the time at which the new
 * owner took over.
 * <ul>
 * <li>If the trigger returns a time in the past, the job runs at once. If the job is
 * paused, the job does not run, and the trigger is asked again after 5 s.</li>
 * <li>If the trigger returns {@code null}, the job has no further run on this member. The
 * next owner asks again, so keep returning {@code null} for a job that is finished.</li>
 * <li>If the trigger throws an exception, the member logs a warning, and asks again after
 * 5 s. If the trigger keeps failing or hangs, the job does not run, and is reported as
 * {@code overdue} after a minute.</li>
 * <li>If one of the trigger's times passes before the job has its first owner, the job
 * does not run for that time, unless the trigger still returns that time afterwards.</li>
 * <li>If the planned time passes while no member owns the job, the next owner starts the
 * run late. After a stop of all members, the planned time is forgotten, and the trigger
 * is asked for a new time.</li>
 * <li>When daylight saving time begins or ends, the trigger itself must handle a time of
 * day that is skipped or exists twice.</li>
 * <li>The trigger normally runs on a thread of the scheduler. If no thread is free, the
 * trigger is asked after 50 ms on one of up to four threads named
 * {@code cluster-trigger}, where the scheduler's {@code TaskDecorator} does not apply.
 * The run starts as soon as the scheduler has a free thread.</li>
 * </ul>
 */
public final class ClusterTasks {

	private final String name;

	private final String role;

	private final boolean shared;

	private final AfterCrash afterCrash;

	private final @Nullable Duration maxRunTime;

	private ClusterTasks(String name, String role, boolean shared, AfterCrash afterCrash,
			@Nullable Duration maxRunTime) {
		this.name = name;
		this.role = role;
		this.shared = shared;
		this.afterCrash = afterCrash;
		this.maxRunTime = maxRunTime;
	}

	/**
	 * Creates a job with the given name.
	 * @param name the name that identifies the job on all members, with 1 to 255
	 * characters. No other task and no annotation may have the same name. Placeholders
	 * are not resolved
	 * @return the job, which has yet to be {@linkplain #schedule scheduled}
	 */
	public static ClusterTasks onOneMember(String name) {
		Assert.hasText(name, "The name of a task must not be empty");
		Assert.isTrue(name.length() <= 255, () -> "The name of the task '" + name + "' exceeds 255 characters");
		return new ClusterTasks(name, "", false, AfterCrash.SKIP, null);
	}

	/**
	 * Sets the role that a member must have to run the task.
	 * @param role the role; empty for any member, which is the default
	 * @return a copy with this role
	 */
	public ClusterTasks role(String role) {
		Assert.notNull(role, () -> "The role of the task '" + this.name + "' must not be null");
		return new ClusterTasks(this.name, role, this.shared, this.afterCrash, this.maxRunTime);
	}

	/**
	 * States that other applications may have different code under this name; see
	 * {@link OnOneMember#shared()}. The code of a task is the class of its
	 * {@code Runnable}, or the class that contains its lambda.
	 * @return a copy that is shared
	 */
	public ClusterTasks shared() {
		return new ClusterTasks(this.name, this.role, true, this.afterCrash, this.maxRunTime);
	}

	/**
	 * Sets what happens to a run that a crash has interrupted.
	 * @param afterCrash whether the next owner repeats the run; by default the run is not
	 * repeated
	 * @return a copy with this choice
	 */
	public ClusterTasks afterCrash(AfterCrash afterCrash) {
		Assert.notNull(afterCrash, () -> "The afterCrash of the task '" + this.name + "' must not be null");
		return new ClusterTasks(this.name, this.role, this.shared, afterCrash, this.maxRunTime);
	}

	/**
	 * Sets the time after which a run is interrupted.
	 * @param maxRunTime the time; by default {@code clusterboot.watchdog.max-run-time}
	 * @return a copy with this time
	 */
	public ClusterTasks maxRunTime(Duration maxRunTime) {
		Assert.isTrue(maxRunTime.compareTo(Duration.ofMillis(1)) >= 0,
				() -> "The maxRunTime of the task '" + this.name + "' is below 1 ms: " + maxRunTime);
		return new ClusterTasks(this.name, this.role, this.shared, this.afterCrash, maxRunTime);
	}

	/**
	 * Schedules the task, during {@code configureTasks} or at any later time. Only the
	 * members that have called this method can run the task.
	 * <p>
	 * The job runs with the schedule that its owner was given. A {@code OneTimeTask}
	 * occupies its name even after its run, until you cancel it. A later
	 * {@code OneTimeTask} with the same name does not run for as long as the members
	 * remember the first task's run.
	 * <p>
	 * If you cancel the task on its owner, the schedule starts from scratch, even if you
	 * schedule the task again unchanged, or if another member still has the task. A run
	 * of a cron expression or a trigger is lost if it is due before the task has an owner
	 * again. An initial delay counts from the beginning again. Before you schedule the
	 * task again with another {@link #role role}, wait until its current run has ended.
	 * <p>
	 * A task that you cancel while no member owns it keeps its planned run. If you
	 * schedule the same name again later, that run can still take place, late. To rule
	 * that out, use a new name.
	 * <p>
	 * If you know a task when the application starts, schedule it in
	 * {@code configureTasks}. If a restarted member schedules a task only later, and no
	 * other member has that task, a run that was due during the restart is lost. If the
	 * bean {@code applicationEventMulticaster} has an executor, Spring may call
	 * {@code configureTasks} late, with the same result. In that case, also pass your
	 * {@code TaskScheduler} to the registrar's {@code setScheduler} before you schedule
	 * the first task, since Spring may not have chosen a scheduler yet.
	 * @param registrar the registrar that Spring has passed to the configurer. The task
	 * runs on its scheduler
	 * @param task a {@code CronTask}, {@code FixedRateTask}, {@code FixedDelayTask},
	 * {@code OneTimeTask} or {@code TriggerTask}. Do not also add the task to the
	 * registrar
	 * @return the scheduled task. Cancelling the task affects only this member, and frees
	 * the name for another schedule
	 * @throws IllegalStateException if the name is taken, or if the task cannot be kept
	 * to one member
	 */
	public ScheduledTask schedule(ScheduledTaskRegistrar registrar, Task task) {
		return new NamedTask(task, this.name, this.role, this.shared, this.afterCrash == AfterCrash.REPEAT,
				this.maxRunTime)
			.schedule(registrar);
	}

}
