package io.clusterboot.internal.spring.entities;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;

import io.clusterboot.internal.entities.EntitySchedule;
import io.clusterboot.internal.spring.messaging.Invocation;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.EmbeddedValueResolver;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.ReactiveAdapterRegistry;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.scheduling.annotation.Schedules;
import org.springframework.scheduling.config.CronTask;
import org.springframework.scheduling.config.DelayedTask;
import org.springframework.scheduling.config.FixedDelayTask;
import org.springframework.scheduling.config.FixedRateTask;
import org.springframework.scheduling.config.IntervalTask;
import org.springframework.scheduling.config.ScheduledTask;
import org.springframework.scheduling.config.Task;
import org.springframework.scheduling.support.ScheduledMethodRunnable;
import org.springframework.scheduling.support.SimpleTriggerContext;
import org.springframework.util.Assert;
import org.springframework.util.ReflectionUtils;

/**
 * One {@link Scheduled @Scheduled} annotation of an entity.
 *
 * @param method the method of its class
 * @param task what Spring makes of the annotation
 */
record ScheduledMethod(Method method, Task task) implements EntitySchedule {

	ScheduledMethod {
		Assert.state(
				!(task instanceof FixedRateTask || task instanceof FixedDelayTask)
						|| ((IntervalTask) task).getIntervalDuration().compareTo(Duration.ZERO) > 0,
				() -> "The interval of " + method.getName() + "() must be positive");
	}

	/**
	 * The clock of the former host may be ahead, so a time this near may have had its
	 * run.
	 */
	private static final Duration CLOCK_DIFFERENCE = Duration.ofSeconds(1);

	/**
	 * Reads the schedules of an entity.
	 * @throws InvalidEntityException if one cannot run as a call
	 */
	static List<EntitySchedule> of(EntityDefinition entity, ConfigurableListableBeanFactory beans) {
		List<EntitySchedule> schedules = new ArrayList<>();
		for (Method method : methodsOf(entity.beanClass())) {
			for (Scheduled scheduled : annotationsOf(method)) {
				check(entity, method, scheduled);
				try {
					new Reader(beans).read(scheduled, method)
						.forEach((read) -> schedules.add(new ScheduledMethod(method, read.getTask())));
				}
				catch (IllegalStateException ex) {
					throw entity.invalid("has an invalid schedule: " + ex.getMessage(), "Correct its @Scheduled");
				}
			}
		}
		return schedules;
	}

	static Set<Method> methodsOf(Class<?> type) {
		return MethodIntrospector.selectMethods(type,
				(ReflectionUtils.MethodFilter) (method) -> !annotationsOf(method).isEmpty());
	}

	private static Set<Scheduled> annotationsOf(Method method) {
		return AnnotatedElementUtils.getMergedRepeatableAnnotations(method, Scheduled.class, Schedules.class);
	}

	private static void check(EntityDefinition entity, Method method, Scheduled scheduled) {
		String place = "has @Scheduled on " + method.getName() + "(), which ";
		Class<?> result = method.getReturnType();
		if (method.getParameterCount() > 0 || Future.class.isAssignableFrom(result)
				|| CompletionStage.class.isAssignableFrom(result)
				|| ReactiveAdapterRegistry.getSharedInstance().getAdapter(result) != null) {
			throw entity.invalid(place + "has parameters, suspends or is asynchronous",
					"Let it take nothing, and return when its work has ended");
		}
		if ((method.getModifiers() & (Modifier.PRIVATE | Modifier.STATIC)) != 0) {
			throw entity.invalid(place + "is private or static", "Remove that modifier");
		}
		if (MergedAnnotations.from(method, SearchStrategy.TYPE_HIERARCHY)
			.isPresent("net.javacrumbs.shedlock.spring.annotation.SchedulerLock")) {
			throw entity.invalid(place + "has @SchedulerLock",
					"Remove the lock, which all ids would share. Each id is on one member anyway");
		}
		if (!scheduled.scheduler().isEmpty()) {
			throw entity.invalid(place + "names a scheduler", "Remove 'scheduler', as it runs like a call");
		}
	}

	@Override
	public @Nullable Instant first(Instant now) {
		if (this.task instanceof CronTask cron) {
			return after(now.plus(CLOCK_DIFFERENCE), cron);
		}
		return now.plus((this.task instanceof IntervalTask interval) ? interval.getInitialDelayDuration()
				: ((DelayedTask) this.task).getInitialDelayDuration());
	}

	/** A fixed rate makes up for one run that it has missed, and cron for none. */
	@Override
	public @Nullable Instant next(Instant due, Instant now) {
		if (this.task instanceof CronTask cron) {
			return after(Collections.max(List.of(due, now)), cron);
		}
		if (this.task instanceof FixedRateTask rate) {
			Duration period = rate.getIntervalDuration();
			return Collections.max(List.of(Collections.min(List.of(due, now)).plus(period), now));
		}
		return (this.task instanceof FixedDelayTask delay) ? now.plus(delay.getIntervalDuration()) : null;
	}

	private static @Nullable Instant after(Instant time, CronTask cron) {
		return cron.getTrigger().nextExecution(new SimpleTriggerContext(time, time, time));
	}

	@Override
	public boolean isCron() {
		return this.task instanceof CronTask;
	}

	@Override
	public void run(Object entity) throws Exception {
		EntityBean instance = (EntityBean) entity;
		Method invocable = AopUtils.selectInvocableMethod(this.method, instance.exposed.getClass());
		ReflectionUtils.makeAccessible(invocable);
		instance.enter(true);
		try {
			Invocation.of(invocable, instance.exposed).invoke(new Object[0]);
		}
		finally {
			instance.leave();
		}
	}

	@Override
	public String toString() {
		return "a run of " + this.method.getName() + "()";
	}

	/** Lets Spring read an annotation. Without a scheduler, it runs nothing. */
	private static final class Reader extends ScheduledAnnotationBeanPostProcessor {

		private Reader(ConfigurableListableBeanFactory beans) {
			setEmbeddedValueResolver(new EmbeddedValueResolver(beans));
		}

		/** Returns none for a disabled schedule. */
		private Set<ScheduledTask> read(Scheduled scheduled, Method method) {
			processScheduled(scheduled, method, this);
			return getScheduledTasks();
		}

		@Override
		protected Runnable createRunnable(Object target, Method method, @Nullable String qualifier) {
			return new ScheduledMethodRunnable(target, method);
		}

	}

}
