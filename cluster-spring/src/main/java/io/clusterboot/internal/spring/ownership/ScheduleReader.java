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
import io.clusterboot.internal.spring.jobs.ScheduledCall;
import io.clusterboot.internal.spring.jobs.SpringCron;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.Advisor;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.Trigger;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.scheduling.config.CronTask;
import org.springframework.scheduling.config.FixedDelayTask;
import org.springframework.scheduling.config.FixedRateTask;
import org.springframework.scheduling.config.OneTimeTask;
import org.springframework.scheduling.config.ScheduledTask;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;
import org.springframework.scheduling.config.Task;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;
import org.springframework.util.StringValueResolver;

/**
 * Lets Spring read one {@link Scheduled @Scheduled} annotation, with a scheduler that
 * runs nothing. So the annotation means what it means to Spring, agents wrap the task as
 * they wrap any other, and whatever they make of it cannot start a run.
 */
final class ScheduleReader extends ScheduledAnnotationBeanPostProcessor {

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
		ScheduleReader reader = new ScheduleReader(registrar, runnable);
		reader.setEmbeddedValueResolver(resolver);
		try {
			reader.processScheduled(scheduled, STAND_IN, runnable);
		}
		catch (IllegalStateException ex) {
			throw new IllegalStateException(
					String.valueOf(ex.getMessage()).replace("'" + STAND_IN.getName() + "'", "'" + place + "'"), ex);
		}
		ScheduledTask task = reader.getScheduledTasks().stream().findFirst().orElse(null);
		if (task == null) {
			return null;
		}
		return new Result(task, new ScheduledCall(Objects.requireNonNull(receiver.task), scheduled.scheduler(),
				policy(task.getTask(), resolver.resolveStringValue(scheduled.zone()), place)));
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
