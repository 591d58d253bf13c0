package io.clusterboot.internal.spring.ownership;

import java.lang.reflect.Method;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ScheduledFuture;
import java.util.function.Function;

import io.clusterboot.internal.jobs.schedule.CronPolicy;
import io.clusterboot.internal.jobs.schedule.IntervalPolicy;
import io.clusterboot.internal.jobs.schedule.OncePolicy;
import io.clusterboot.internal.jobs.schedule.SchedulePolicy;
import io.clusterboot.internal.jobs.schedule.TriggerPolicy;
import io.clusterboot.internal.spring.compatibility.SpringInternal;
import io.clusterboot.internal.spring.jobs.ScheduledCall;
import io.clusterboot.internal.spring.jobs.SpringCron;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.Advisor;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.scheduling.SchedulingAwareRunnable;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.Trigger;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.scheduling.config.CronTask;
import org.springframework.scheduling.config.FixedDelayTask;
import org.springframework.scheduling.config.FixedRateTask;
import org.springframework.scheduling.config.IntervalTask;
import org.springframework.scheduling.config.OneTimeTask;
import org.springframework.scheduling.config.ScheduledTask;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;
import org.springframework.scheduling.config.Task;
import org.springframework.scheduling.config.TriggerTask;
import org.springframework.scheduling.support.CronTrigger;
import org.springframework.scheduling.support.PeriodicTrigger;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;
import org.springframework.util.StringValueResolver;

/**
 * Lets Spring read one {@link Scheduled @Scheduled} annotation, with a scheduler that
 * runs nothing. So the annotation means what it means to Spring, agents wrap the task as
 * they wrap any other, and whatever they make of it cannot start a run.
 */
public final class ScheduleReader extends ScheduledAnnotationBeanPostProcessor {

	/** Spring would call a reactive method while it reads the annotation. */
	private static final Method STAND_IN = ClassUtils.getMethod(Runnable.class, "run");

	private final Runnable runnable;

	private ScheduleReader(ScheduledTaskRegistrar registrar, Runnable runnable) {
		super(registrar);
		this.runnable = runnable;
	}

	/**
	 * Reads an annotation.
	 * @param place the method, for messages
	 * @param runnable calls the method
	 * @param future stands for the schedule in the task of Spring
	 * @return null if the schedule is disabled
	 */
	static @Nullable Result read(Scheduled scheduled, String place, Runnable runnable, StringValueResolver resolver,
			ScheduledFuture<?> future) {
		Receiver receiver = new Receiver(future);
		ScheduledTaskRegistrar registrar = new ScheduledTaskRegistrar();
		registrar.setTaskScheduler(receiver);
		ScheduledTask task = process(scheduled, place, runnable, resolver, registrar);
		return (task == null) ? null : new Result(task, new ScheduledCall(Objects.requireNonNull(receiver.task),
				scheduled.scheduler(), policy(task.getTask(), resolver.resolveStringValue(scheduled.zone()), place)));
	}

	/**
	 * Reads when an annotation is due, for a method that no scheduler runs.
	 * @param place the method, for messages
	 * @return null if the schedule is disabled
	 * @throws IllegalStateException if the annotation is not valid
	 */
	public static @Nullable SchedulePolicy readPolicy(Scheduled scheduled, String place, StringValueResolver resolver) {
		ScheduledTask task = process(scheduled, place, () -> {
		}, resolver, new ScheduledTaskRegistrar());
		return (task == null) ? null : policy(task.getTask(), resolver.resolveStringValue(scheduled.zone()), place)
			.apply(ZoneId.systemDefault());
	}

	private static @Nullable ScheduledTask process(Scheduled scheduled, String place, Runnable runnable,
			StringValueResolver resolver, ScheduledTaskRegistrar registrar) {
		ScheduleReader reader = new ScheduleReader(registrar, runnable);
		reader.setEmbeddedValueResolver(resolver);
		try {
			reader.processScheduled(scheduled, STAND_IN, runnable);
		}
		catch (IllegalStateException ex) {
			throw new IllegalStateException(
					String.valueOf(ex.getMessage()).replace("'" + STAND_IN.getName() + "'", "'" + place + "'"), ex);
		}
		return reader.getScheduledTasks().stream().findFirst().orElse(null);
	}

	/** Reads a task of {@code ClusterTasks}. */
	static Result read(Task task, String name, ScheduledFuture<?> future) {
		Receiver receiver = new Receiver(future);
		ScheduledTaskRegistrar registrar = new ScheduledTaskRegistrar();
		registrar.setTaskScheduler(receiver);
		ScheduledTask scheduled = schedule(registrar, task, name);
		Runnable runnable = Objects.requireNonNull(receiver.task);
		String qualifier = (task.getRunnable() instanceof SchedulingAwareRunnable aware)
				? Objects.requireNonNullElse(aware.getQualifier(), "") : "";
		if (!(task instanceof TriggerTask triggered)) {
			return new Result(scheduled, new ScheduledCall(runnable, qualifier, policy(task, null, name)));
		}
		Trigger trigger = triggered.getTrigger();
		Function<ZoneId, SchedulePolicy> known = policy(trigger);
		return new Result(scheduled, (known != null) ? new ScheduledCall(runnable, qualifier, known)
				: new ScheduledCall(runnable, qualifier, (zone) -> new TriggerPolicy(), null, trigger));
	}

	/** Passes a task to the method of a registrar for its kind. */
	static ScheduledTask schedule(ScheduledTaskRegistrar registrar, Task task, String name) {
		if (task instanceof IntervalTask interval && interval.getIntervalDuration().compareTo(Duration.ZERO) <= 0) {
			throw UnguardedAnnotationException.ofTask(name, "has the interval " + interval.getIntervalDuration(),
					"Use a positive duration");
		}
		if (task instanceof TriggerTask triggered) {
			return Objects.requireNonNull(registrar.scheduleTriggerTask(triggered));
		}
		if (task instanceof FixedRateTask rate) {
			return Objects.requireNonNull(registrar.scheduleFixedRateTask(rate));
		}
		if (task instanceof FixedDelayTask delay) {
			return Objects.requireNonNull(registrar.scheduleFixedDelayTask(delay));
		}
		if (task instanceof OneTimeTask once) {
			return Objects.requireNonNull(registrar.scheduleOneTimeTask(once));
		}
		throw UnguardedAnnotationException.ofTask(name, "is a " + task.getClass().getName() + ", which has no rule",
				"Use a CronTask, FixedRateTask, FixedDelayTask, OneTimeTask or TriggerTask");
	}

	/** Returns null for any other class, as even a subclass may have other times. */
	private static @Nullable Function<ZoneId, SchedulePolicy> policy(Trigger trigger) {
		if (trigger instanceof CronTrigger cron && cron.getClass() == CronTrigger.class) {
			ZoneId zone = (ZoneId) SpringInternal.CRON_ZONE.get(cron);
			return (defaultZone) -> new CronPolicy(new SpringCron(cron.getExpression()),
					(zone != null) ? zone : defaultZone);
		}
		if (trigger instanceof PeriodicTrigger periodic && periodic.getClass() == PeriodicTrigger.class) {
			SchedulePolicy policy = new IntervalPolicy(periodic.isFixedRate(), periodic.getPeriodDuration(),
					Objects.requireNonNullElse(periodic.getInitialDelayDuration(), Duration.ZERO));
			return (defaultZone) -> policy;
		}
		return null;
	}

	/** Returns what advisors of a scheduler make of a task. */
	static Runnable advise(Runnable task, List<Advisor> advisors) {
		Receiver receiver = new Receiver(null);
		ProxyFactory proxy = new ProxyFactory(receiver);
		proxy.addAdvisors(advisors);
		ScheduledFuture<?> unused = ((TaskScheduler) proxy.getProxy()).schedule(task, (context) -> null);
		return Objects.requireNonNull(receiver.task);
	}

	private static Function<ZoneId, SchedulePolicy> policy(Task task, @Nullable String zone, String place) {
		if (task instanceof CronTask cron) {
			return (defaultZone) -> new CronPolicy(new SpringCron(cron.getExpression()),
					StringUtils.hasText(zone) ? StringUtils.parseTimeZoneString(zone).toZoneId() : defaultZone);
		}
		SchedulePolicy policy = withoutZone(task, place);
		return (defaultZone) -> policy;
	}

	private static SchedulePolicy withoutZone(Task task, String place) {
		if (task instanceof FixedRateTask rate) {
			return new IntervalPolicy(true, rate.getIntervalDuration(), rate.getInitialDelayDuration());
		}
		if (task instanceof FixedDelayTask delay) {
			return new IntervalPolicy(false, delay.getIntervalDuration(), delay.getInitialDelayDuration());
		}
		if (task instanceof OneTimeTask once) {
			return new OncePolicy(once.getInitialDelayDuration());
		}
		throw new UnguardedAnnotationException(place, "does not know the schedule " + task.getClass().getName(),
				"Use cron, fixedRate, fixedDelay or initialDelay");
	}

	@Override
	protected Runnable createRunnable(Object target, Method method, @Nullable String qualifier) {
		return this.runnable;
	}

	/**
	 * What an annotation asks for.
	 *
	 * @param task the task that Actuator shows, and that an application can cancel
	 */
	record Result(ScheduledTask task, ScheduledCall call) {
	}

	private static final class Receiver implements TaskScheduler {

		private final @Nullable ScheduledFuture<?> future;

		private @Nullable Runnable task;

		private Receiver(@Nullable ScheduledFuture<?> future) {
			this.future = future;
		}

		private ScheduledFuture<?> receive(Runnable task) {
			this.task = task;
			return Objects.requireNonNull(this.future);
		}

		@Override
		public @Nullable ScheduledFuture<?> schedule(Runnable task, Trigger trigger) {
			this.task = task;
			return this.future;
		}

		@Override
		public ScheduledFuture<?> schedule(Runnable task, Instant startTime) {
			return receive(task);
		}

		@Override
		public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, Instant startTime, Duration period) {
			return receive(task);
		}

		@Override
		public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, Duration period) {
			return receive(task);
		}

		@Override
		public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, Instant startTime, Duration delay) {
			return receive(task);
		}

		@Override
		public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, Duration delay) {
			return receive(task);
		}

	}

}
