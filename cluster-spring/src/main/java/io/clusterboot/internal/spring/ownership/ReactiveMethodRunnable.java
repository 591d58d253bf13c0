package io.clusterboot.internal.spring.ownership;

import java.lang.reflect.Method;
import java.lang.reflect.UndeclaredThrowableException;
import java.util.function.Supplier;

import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import org.jspecify.annotations.Nullable;

import org.springframework.core.KotlinDetector;
import org.springframework.core.ReactiveAdapter;
import org.springframework.core.ReactiveAdapterRegistry;
import org.springframework.scheduling.support.DefaultScheduledTaskObservationConvention;
import org.springframework.scheduling.support.ScheduledMethodRunnable;
import org.springframework.scheduling.support.ScheduledTaskObservationContext;
import org.springframework.scheduling.support.ScheduledTaskObservationConvention;
import org.springframework.scheduling.support.ScheduledTaskObservationDocumentation;
import org.springframework.util.ClassUtils;

/**
 * Calls a reactive or suspending method, and returns when its work has ended. Spring's
 * own task calls the method at the start on each member, and returns from a run at once.
 */
final class ReactiveMethodRunnable extends ScheduledMethodRunnable {

	private static final ScheduledTaskObservationConvention CONVENTION = new DefaultScheduledTaskObservationConvention();

	private final Supplier<@Nullable ObservationRegistry> observations;

	ReactiveMethodRunnable(Object target, Method method, Supplier<@Nullable ObservationRegistry> observations) {
		super(target, method);
		this.observations = observations;
	}

	static boolean isReactive(Method method) {
		ReactiveAdapter adapter = ReactiveAdapterRegistry.getSharedInstance().getAdapter(method.getReturnType());
		return KotlinDetector.isSuspendingFunction(method) || (adapter != null && adapter.getDescriptor().isDeferred());
	}

	/** Fails if a run could not call the method. */
	static void verify(Method method, String place) {
		boolean suspends = KotlinDetector.isSuspendingFunction(method);
		if (method.getParameterCount() != (suspends ? 1 : 0)) {
			throw new UnguardedAnnotationException(place, "cannot call a method with parameters", "Remove them");
		}
		if (suspends && !ClassUtils.isPresent("kotlinx.coroutines.reactor.MonoKt",
				method.getDeclaringClass().getClassLoader())) {
			throw new UnguardedAnnotationException(place, "cannot call a suspending function",
					"Add the dependency org.jetbrains.kotlinx:kotlinx-coroutines-reactor");
		}
	}

	/** Returns the exception that the method of a job has thrown. */
	static Throwable unwrap(Throwable failure) {
		return (failure instanceof UndeclaredThrowableException && failure.getCause() != null) ? failure.getCause()
				: failure;
	}

	@Override
	public void run() {
		ScheduledTaskObservationContext context = new ScheduledTaskObservationContext(getTarget(), getMethod());
		Observation observation = ScheduledTaskObservationDocumentation.TASKS_SCHEDULED_EXECUTION.observation(null,
				CONVENTION, () -> context, this.observations.get());
		observation.observe(() -> {
			ReactiveCall.await(getTarget(), getMethod(), observation);
			context.setComplete(true);
		});
	}

}
