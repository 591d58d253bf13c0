package io.clusterboot.internal.spring.ownership;

import java.lang.reflect.Method;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import io.clusterboot.spring.OnOneMember;

import org.springframework.beans.factory.BeanCreationException;
import org.springframework.context.Lifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.ReactiveAdapterRegistry;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.Schedules;
import org.springframework.util.ReflectionUtils.MethodFilter;

/**
 * Rejects each {@link OnOneMember @OnOneMember} that would let the work run on every
 * member.
 */
final class AnnotationVerifier {

	private final Set<Class<?>> verified = ConcurrentHashMap.newKeySet();

	/**
	 * Verifies the annotations of a bean.
	 * @throws BeanCreationException if one of them has no effect
	 */
	void verify(Class<?> type, String beanName) {
		if (type.getName().startsWith("org.springframework.") || !this.verified.add(type)) {
			return;
		}
		boolean onType = AnnotatedElementUtils.hasAnnotation(type, OnOneMember.class);
		Set<Method> methods = select(type, (method) -> onType ? isScheduled(method)
				: AnnotatedElementUtils.hasAnnotation(method, OnOneMember.class));
		if (onType && methods.isEmpty() && !Lifecycle.class.isAssignableFrom(type)) {
			throw new BeanCreationException(beanName, "@OnOneMember has no effect on " + type.getName()
					+ ", which has no @Scheduled method. Add one, or implement SmartLifecycle");
		}
		methods.forEach((method) -> verify(type, method, beanName));
	}

	private static void verify(Class<?> type, Method method, String beanName) {
		String name = type.getName() + "." + method.getName() + "()";
		if (AnnotatedElementUtils.hasAnnotation(method, Bean.class)) {
			verifyFactoryMethod(method, name, beanName);
		}
		else if (!isScheduled(method)) {
			throw new BeanCreationException(beanName, "@OnOneMember has no effect on " + name
					+ ", which is not @Scheduled. In other code, use the bean Ownership or ClusterLocks");
		}
		else if (AnnotatedElementUtils.hasAnnotation(method, Async.class)
				|| AnnotatedElementUtils.hasAnnotation(type, Async.class)
				|| ReactiveAdapterRegistry.getSharedInstance().getAdapter(method.getReturnType()) != null) {
			throw new BeanCreationException(beanName, "@OnOneMember cannot tell when the work of " + name
					+ " has ended, so another member could start too early. Return void when it has ended, without @Async");
		}
	}

	/** The annotation on the method of a bean does not reach the methods of its class. */
	private static void verifyFactoryMethod(Method method, String name, String beanName) {
		Class<?> type = method.getReturnType();
		if (!Lifecycle.class.isAssignableFrom(type) || !select(type, AnnotationVerifier::isScheduled).isEmpty()) {
			throw new BeanCreationException(beanName,
					"@OnOneMember on the @Bean method " + name
							+ " can only be used for a SmartLifecycle without @Scheduled methods. Put it on the class "
							+ type.getName());
		}
	}

	private static Set<Method> select(Class<?> type, MethodFilter filter) {
		return MethodIntrospector.selectMethods(type, filter);
	}

	private static boolean isScheduled(Method method) {
		return AnnotatedElementUtils.hasAnnotation(method, Scheduled.class)
				|| AnnotatedElementUtils.hasAnnotation(method, Schedules.class);
	}

}
