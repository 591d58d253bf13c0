package io.clusterboot.internal.spring.membership;

import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.stream.Stream;

import io.clusterboot.ClusterEvent;
import io.clusterboot.internal.health.ListenerCalls;
import io.clusterboot.internal.logging.Loggers;

import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.event.ApplicationListenerMethodAdapter;
import org.springframework.context.event.EventListener;
import org.springframework.context.event.EventListenerFactory;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.ClassUtils;

/**
 * {@link EventListenerFactory} for listeners of cluster events. If an
 * {@link EventListener @EventListener} method throws an exception, the exception is
 * logged and the other listeners still receive the event.
 */
public final class ClusterEventListenerFactory implements EventListenerFactory, Ordered {

	private volatile boolean hasListeners;

	/** Returns whether the application itself listens. */
	public boolean hasListeners() {
		return this.hasListeners;
	}

	@Override
	public int getOrder() {
		// Before the default factory, which supports all methods, and after any other.
		return Ordered.LOWEST_PRECEDENCE - 1;
	}

	@Override
	public boolean supportsMethod(Method method) {
		EventListener annotation = AnnotatedElementUtils.findMergedAnnotation(method, EventListener.class);
		Class<?>[] declared = (annotation != null) ? annotation.classes() : new Class<?>[0];
		Stream<Class<?>> types = (declared.length > 0) ? Arrays.stream(declared)
				: Arrays.stream(method.getParameterTypes());
		return types.anyMatch(ClusterEvent.class::isAssignableFrom);
	}

	@Override
	public ApplicationListener<?> createApplicationListener(String beanName, Class<?> type, Method method) {
		this.hasListeners = true;
		return new ExceptionLoggingListener(beanName, type, method);
	}

	private static final class ExceptionLoggingListener extends ApplicationListenerMethodAdapter {

		private final String name;

		ExceptionLoggingListener(String beanName, Class<?> targetClass, Method method) {
			super(beanName, targetClass, method);
			this.name = ClassUtils.getUserClass(targetClass).getName() + "." + method.getName();
		}

		@Override
		public void processEvent(ApplicationEvent event) {
			try {
				ListenerCalls.runAs(this.name, () -> super.processEvent(event));
			}
			catch (Exception ex) {
				Loggers.MEMBERSHIP.error(
						"Listener {} failed on {}. It does not receive that event again. "
								+ "Other listeners are not affected",
						getTargetMethod(),
						(event instanceof PayloadApplicationEvent<?> wrapper) ? wrapper.getPayload() : event, ex);
			}
		}

	}

}
