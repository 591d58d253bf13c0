package io.clusterboot.internal.spring.ownership;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.ScheduledFuture;

import io.clusterboot.spring.OnOneMember;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.support.AopUtils;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.Trigger;
import org.springframework.scheduling.support.PeriodicTrigger;
import org.springframework.scheduling.support.ScheduledMethodRunnable;
import org.springframework.util.Assert;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * {@link TaskScheduler} that turns the schedules of {@link OnOneMember @OnOneMember}
 * methods into {@link OwnedSchedule}s, and passes all others to another scheduler.
 */
final class OwnedTaskScheduler implements TaskScheduler {

	/** Spring's wrapper of each scheduled task. */
	static final String WRAPPER = "org.springframework.scheduling.config.Task$OutcomeTrackingRunnable";

	private final TaskScheduler scheduler;

	private final Singletons singletons;

	OwnedTaskScheduler(TaskScheduler scheduler, Singletons singletons) {
		this.scheduler = scheduler;
		this.singletons = singletons;
	}

	@Override
	public Clock getClock() {
		return this.scheduler.getClock();
	}

	@Override
	public @Nullable ScheduledFuture<?> schedule(Runnable task, Trigger trigger) {
		OwnedSchedule owned = owned(task, trigger);
		return (owned != null) ? owned : this.scheduler.schedule(task, trigger);
	}

	@Override
	public ScheduledFuture<?> schedule(Runnable task, Instant startTime) {
		OwnedSchedule owned = owned(task, (context) -> (context.lastScheduledExecution() == null) ? startTime : null);
		return (owned != null) ? owned : this.scheduler.schedule(task, startTime);
	}

	@Override
	public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, Instant startTime, Duration period) {
		OwnedSchedule owned = owned(task, periodic(period, startTime, true));
		return (owned != null) ? owned : this.scheduler.scheduleAtFixedRate(task, startTime, period);
	}

	@Override
	public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, Duration period) {
		OwnedSchedule owned = owned(task, periodic(period, getClock().instant(), true));
		return (owned != null) ? owned : this.scheduler.scheduleAtFixedRate(task, period);
	}

	@Override
	public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, Instant startTime, Duration delay) {
		OwnedSchedule owned = owned(task, periodic(delay, startTime, false));
		return (owned != null) ? owned : this.scheduler.scheduleWithFixedDelay(task, startTime, delay);
	}

	@Override
	public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, Duration delay) {
		OwnedSchedule owned = owned(task, periodic(delay, getClock().instant(), false));
		return (owned != null) ? owned : this.scheduler.scheduleWithFixedDelay(task, delay);
	}

	private PeriodicTrigger periodic(Duration period, Instant startTime, boolean fixedRate) {
		PeriodicTrigger trigger = new PeriodicTrigger(period);
		trigger.setFixedRate(fixedRate);
		Duration initialDelay = Duration.between(getClock().instant(), startTime);
		trigger.setInitialDelay(initialDelay.isNegative() ? Duration.ZERO : initialDelay);
		return trigger;
	}

	private @Nullable OwnedSchedule owned(Runnable task, Trigger trigger) {
		ScheduledMethodRunnable scheduled = unwrap(task);
		if (scheduled == null) {
			return null;
		}
		Class<?> type = ClassUtils.getUserClass(AopUtils.getTargetClass(scheduled.getTarget()));
		// a JDK proxy has only the methods of its interfaces
		Method method = AopUtils.getMostSpecificMethod(scheduled.getMethod(), type);
		OnOneMember annotation = AnnotatedElementUtils.findMergedAnnotation(method, OnOneMember.class);
		String name = type.getName() + "." + method.getName();
		if (annotation == null) {
			annotation = AnnotatedElementUtils.findMergedAnnotation(type, OnOneMember.class);
			name = type.getName();
		}
		if (annotation == null) {
			return null;
		}
		Singleton singleton = this.singletons.get(annotation, name);
		OwnedSchedule schedule = new OwnedSchedule(singleton, method.getName(), task, trigger, this.scheduler,
				annotation.afterCrash());
		singleton.add(schedule);
		return schedule;
	}

	/**
	 * Finds the method of a task. Spring wraps it into an object that records the outcome
	 * and does not reveal the method.
	 */
	private static @Nullable ScheduledMethodRunnable unwrap(Runnable task) {
		Object unwrapped = task;
		if (unwrapped.getClass().getName().equals(WRAPPER)) {
			Field field = ReflectionUtils.findField(unwrapped.getClass(), "runnable", Runnable.class);
			Assert.state(field != null, "This version of Spring hides the methods of @Scheduled tasks");
			ReflectionUtils.makeAccessible(field);
			unwrapped = ReflectionUtils.getField(field, unwrapped);
		}
		return (unwrapped instanceof ScheduledMethodRunnable method) ? method : null;
	}

}
