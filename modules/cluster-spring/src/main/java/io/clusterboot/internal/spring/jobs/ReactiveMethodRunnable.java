package io.clusterboot.internal.spring.jobs;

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

/**
 * Calls a reactive or suspending method, and returns when its work has ended. Spring's
 * own task calls the method at the start on each member, and returns from a run at once.
 */
public final class ReactiveMethodRunnable extends ScheduledMethodRunnable {

	private static final ScheduledTaskObservationConvention CONVENTION = new DefaultScheduledTaskObservationConvention();

	private final Supplier<@Nullable ObservationRegistry> observations;

	public ReactiveMethodRunnable(Object target, Method method, Supplier<@Nullable ObservationRegistry> observations) {
		super(target, method);
		this.observations = observations;
	}

	public static boolean isReactive(Method method) {
		ReactiveAdapter adapter = ReactiveAdapterRegistry.getSharedInstance().getAdapter(method.getReturnType());
		return KotlinDetector.isSuspendingFunction(method) || (adapter != null && adapter.getDescriptor().isDeferred());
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
