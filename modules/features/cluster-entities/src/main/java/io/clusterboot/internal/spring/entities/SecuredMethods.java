package io.clusterboot.internal.spring.entities;

import java.lang.reflect.Method;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.clusterboot.entities.EntityLifecycle;
import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.spring.messaging.ServiceMethod;

import org.springframework.aop.Advisor;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.util.ClassUtils;

/** Finds the methods of an entity that check an identity which they cannot have. */
final class SecuredMethods {

	/** Each annotation with the prefix of the bean that enforces it. */
	private static final Map<String, String> ANNOTATIONS = Map.of(
			"org.springframework.security.access.prepost.PreAuthorize", "preAuthorize",
			"org.springframework.security.access.prepost.PostAuthorize", "postAuthorize",
			"org.springframework.security.access.prepost.PreFilter", "preFilter",
			"org.springframework.security.access.prepost.PostFilter", "postFilter",
			"org.springframework.security.access.annotation.Secured", "secured",
			"jakarta.annotation.security.RolesAllowed", "jsr250");

	/** Only the start of an expression is certain to be evaluated. */
	private static final Pattern NEEDS_IDENTITY = Pattern
		.compile("\\s*(has(Any|All)?(Role|Authorit)|is(Fully)?Authenticated|authentication\\b|principal\\b)");

	private SecuredMethods() {
	}

	static void check(EntityDefinition entity, boolean carried, ConfigurableListableBeanFactory beans) {
		String carry = "Add 'security' to " + CallerContext.PROPERTY + " on callers and hosts";
		ScheduledMethod.methodsOf(entity.beanClass())
			.forEach((method) -> check(entity, method, "Remove the check, as a scheduled run has no caller", beans));
		if (!carried && entity.hasInterface()) {
			ServiceMethod.methods(entity.annotation().value()).forEach((method) -> check(entity, method, carry, beans));
		}
		for (Method method : EntityLifecycle.class.getMethods()) {
			// a denied activation would also fail the waiting calls of other users
			check(entity, method,
					"Secure only the methods of its interface. They need 'security' in " + CallerContext.PROPERTY,
					beans);
		}
	}

	private static void check(EntityDefinition entity, Method declared, String action,
			ConfigurableListableBeanFactory beans) {
		Method method = ClassUtils.getMostSpecificMethod(declared, entity.beanClass());
		MergedAnnotations own = MergedAnnotations.from(method, SearchStrategy.TYPE_HIERARCHY);
		MergedAnnotations ofClass = MergedAnnotations.from(method.getDeclaringClass(), SearchStrategy.TYPE_HIERARCHY);
		ANNOTATIONS.forEach((name, prefix) -> {
			boolean overridden = own.isPresent(name)
					|| (prefix.equals("jsr250") && own.isPresent("jakarta.annotation.security.PermitAll"));
			MergedAnnotation<?> rule = (overridden ? own : ofClass).get(name);
			if (rule.isPresent() && beans.containsBeanDefinition(prefix + "AuthorizationMethodInterceptor")) {
				String problem = "has @" + rule.getType().getSimpleName() + " on " + method.getName()
						+ "(), which cannot rely on the identity of a caller";
				Object value = rule.getValue("value").orElseThrow();
				boolean needsIdentity = !(value instanceof String expression)
						|| NEEDS_IDENTITY.matcher(expression).lookingAt();
				if (needsIdentity
						&& Stream.of(beans.getBeanDefinitionNames()).noneMatch((bean) -> isOwnAspect(bean, beans))) {
					throw entity.invalid(problem, action);
				}
				if (!value.toString().matches("(permit|deny)All(\\(\\))?")) {
					Loggers.ENTITIES.warn("An access check may fail: {}", entity.invalid(problem, action).getMessage());
				}
			}
		});
	}

	/** An aspect of the application may set an identity. */
	private static boolean isOwnAspect(String name, ConfigurableListableBeanFactory beans) {
		Class<?> type = beans.getType(name, false);
		return type != null && beans.getBeanDefinition(name).getRole() == BeanDefinition.ROLE_APPLICATION
				&& (Advisor.class.isAssignableFrom(type)
						|| MergedAnnotations.from(type).isPresent("org.aspectj.lang.annotation.Aspect"));
	}

}
