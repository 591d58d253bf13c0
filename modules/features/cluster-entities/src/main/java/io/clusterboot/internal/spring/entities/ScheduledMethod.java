package io.clusterboot.internal.spring.entities;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.stream.Stream;

import io.clusterboot.internal.entities.EntitySchedule;
import io.clusterboot.internal.entities.protocol.RunRule;
import io.clusterboot.internal.jobs.schedule.IntervalPolicy;
import io.clusterboot.internal.jobs.schedule.SchedulePolicy;
import io.clusterboot.internal.logging.Notices;
import io.clusterboot.internal.spring.messaging.Invocation;
import io.clusterboot.internal.spring.ownership.ScheduleReader;
import io.clusterboot.internal.spring.transactions.Transaction;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.EmbeddedValueResolver;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.ReactiveAdapterRegistry;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.Schedules;
import org.springframework.util.Assert;
import org.springframework.util.ReflectionUtils;

/**
 * One {@link Scheduled @Scheduled} annotation of an entity.
 *
 * @param method the method of its class
 * @param rule when it runs
 * @param decorator wraps each run
 */
record ScheduledMethod(Method method, RunRule rule, RunDecorator decorator) implements EntitySchedule {

	/**
	 * Reads the schedules of an entity.
	 * @throws InvalidEntityException if one cannot run as a call
	 */
	static List<EntitySchedule> of(EntityDefinition entity, ConfigurableListableBeanFactory beans, Notices notices) {
		List<EntitySchedule> schedules = new ArrayList<>();
		RunDecorator decorator = new RunDecorator(beans, notices);
		Integer concurrentRuns = entity.concurrentRuns(beans);
		for (Method method : methodsOf(entity.beanClass())) {
			List<SchedulePolicy> policies = annotationsOf(method).stream()
				.flatMap((scheduled) -> Stream.ofNullable(read(entity, method, scheduled, beans)))
				.toList();
			RunRule.Limit limit = (concurrentRuns != null) ? new RunRule.Limit(entity.typeName(), concurrentRuns)
					: (Transaction.SUPPORTED && !policies.isEmpty()) ? TransactionalRuns.limitOf(entity, method, beans)
							: null;
			policies.forEach((policy) -> schedules
				.add(new ScheduledMethod(method, new RunRule(method.getName(), policy, limit), decorator)));
		}
		return schedules;
	}

	/** Returns null for a disabled schedule. */
	private static @Nullable SchedulePolicy read(EntityDefinition entity, Method method, Scheduled scheduled,
			ConfigurableListableBeanFactory beans) {
		check(entity, method, scheduled);
		try {
			SchedulePolicy policy = ScheduleReader.readPolicy(scheduled, method.getName(),
					new EmbeddedValueResolver(beans));
			Assert.state(!(policy instanceof IntervalPolicy interval) || interval.period().compareTo(Duration.ZERO) > 0,
					() -> "The interval of " + method.getName() + "() must be positive");
			return policy;
		}
		catch (IllegalStateException ex) {
			throw entity.invalid("has an invalid schedule: " + ex.getMessage(), "Correct its @Scheduled");
		}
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
	public void run(Object entity) throws Exception {
		this.decorator.run(() -> invoke((EntityBean) entity));
	}

	private @Nullable Object invoke(EntityBean instance) throws Exception {
		Method invocable = AopUtils.selectInvocableMethod(this.method, instance.exposed.getClass());
		ReflectionUtils.makeAccessible(invocable);
		instance.enter(true, false);
		try {
			return Invocation.of(invocable, instance.exposed).invoke(new Object[0]);
		}
		finally {
			instance.leave();
		}
	}

}
