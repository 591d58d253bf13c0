package io.clusterboot.internal.spring.entities;

import java.lang.StackWalker.StackFrame;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.clusterboot.entities.EntityLifecycle;
import io.clusterboot.internal.logging.Loggers;

import org.springframework.aop.SpringProxy;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.NativeDetector;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionManager;
import org.springframework.transaction.support.TransactionOperations;
import org.springframework.util.ClassUtils;

/**
 * Tells the code and the data of a class of entities from those of other beans. Only the
 * stack shows which of them has begun a transaction. It needs spring-tx.
 */
final class EntityCode {

	private static final StackWalker STACK = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);

	private static final Pattern INFRASTRUCTURE = Pattern
		.compile("(org\\.springframework\\.(?!util\\.)|io\\.clusterboot\\.internal\\.|io\\.micrometer\\.|org\\.slf4j\\."
				+ "|ch\\.qos\\.logback\\.|org\\.apache\\.(commons\\.)?logging\\.|tools\\.jackson\\..*Mapper).*");

	private final Class<?> type;

	private final ListableBeanFactory beans;

	private final Map<Class<?>, Boolean> beanTypes = new ConcurrentHashMap<>();

	private final Map<Class<?>, Boolean> foreignTypes = new ConcurrentHashMap<>();

	/** Their classes do not tell beans such as a map from the state of an entity. */
	private final Set<Object> singletons = Collections.newSetFromMap(new IdentityHashMap<>());

	EntityCode(Class<?> type, ConfigurableListableBeanFactory beans) {
		Stream.of(beans.getSingletonNames())
			.map(beans::getSingleton)
			.filter(Objects::nonNull)
			.forEach(this.singletons::add);
		this.type = type;
		this.beans = beans;
	}

	/** Returns what runs the transaction that begins or ends on this thread. */
	Runner runner() {
		StackFrame called = null;
		for (StackFrame frame : STACK.walk(Stream::toList)) {
			Class<?> declaring = frame.getDeclaringClass();
			if (hasCodeIn(declaring)) {
				// the frames of a native image have no parameters
				return (called == null || NativeDetector.inNativeImage()) ? Runner.ENTITY
						: runnerWith(called.getMethodType().parameterList());
			}
			if (!controlsTransactions(declaring) && isBean(declaring)) {
				called = frame;
			}
		}
		return Runner.NOT_CALLED_BY_ENTITY;
	}

	private Runner runnerWith(List<Class<?>> parameters) {
		if (parameters.stream().anyMatch(this::isCallback)) {
			return Runner.ENTITY;
		}
		return parameters.stream().allMatch(ClassUtils::isSimpleValueType) ? Runner.BEAN_WITH_VALUES
				: Runner.BEAN_WITH_OBJECTS;
	}

	/** Whether the content of an object is no part of the state of an entity. */
	boolean isForeign(Object value) {
		return this.singletons.contains(value) || this.foreignTypes.computeIfAbsent(value.getClass(),
				(key) -> INFRASTRUCTURE.matcher(key.getName()).matches() || Proxy.isProxyClass(key) || isBean(key));
	}

	private boolean hasCodeIn(Class<?> other) {
		return !other.getName().startsWith("java.") && other != EntityLifecycle.class
				&& other.isAssignableFrom(this.type);
	}

	private boolean isBean(Class<?> other) {
		return !other.getName().startsWith("java.") && this.beanTypes
			.computeIfAbsent(other, (key) -> SpringProxy.class.isAssignableFrom(key)
					|| BeanFactoryUtils.beanNamesForTypeIncludingAncestors(this.beans, key, false, false).length > 0);
	}

	/** Whether a parameter can be the entity, its transaction, or a piece of its code. */
	private boolean isCallback(Class<?> parameter) {
		if (hasCodeIn(parameter) || controlsTransactions(parameter)
				|| (parameter.isArray() && isCallback(parameter.getComponentType()))) {
			return true;
		}
		if (!parameter.isInterface() || parameter.isSealed() || Iterable.class.isAssignableFrom(parameter)) {
			return false;
		}
		List<Method> methods = methodsOf(parameter).filter((method) -> Modifier.isAbstract(method.getModifiers()))
			.toList();
		return (methods.stream().map(Method::getName).distinct().count() == 1 && !isGetter(methods.get(0)))
				|| Stream.of(this.type.getNestMembers())
					.anyMatch((inner) -> parameter.isAssignableFrom(inner) && !Modifier.isStatic(inner.getModifiers())
							&& inner.getEnclosingClass() != null && hasCodeIn(inner.getEnclosingClass()));
	}

	private static boolean isGetter(Method method) {
		return method.getParameterCount() == 0 && method.getExceptionTypes().length == 0
				&& method.getReturnType() != void.class && method.getReturnType() != Object.class
				&& !method.getDeclaringClass().isAnnotationPresent(FunctionalInterface.class);
	}

	private static Stream<Method> methodsOf(Class<?> type) {
		try {
			return Stream.of(type.getMethods());
		}
		catch (LinkageError optionalDependency) {
			Loggers.ENTITIES.debug("The methods of {} are unknown", type.getName(), optionalDependency);
			return Stream.empty();
		}
	}

	private static boolean controlsTransactions(Class<?> type) {
		return Stream.of(TransactionOperations.class, TransactionManager.class, TransactionExecution.class)
			.anyMatch((control) -> control.isAssignableFrom(type));
	}

	enum Runner {

		/** The entity, or a bean to which it has passed a callback. */
		ENTITY,

		/** A bean that has got objects, which may be parts of the entity's state. */
		BEAN_WITH_OBJECTS,

		/** A bean that has got only values such as texts and numbers. */
		BEAN_WITH_VALUES,

		/** An interceptor around the entity, or unrelated code. */
		NOT_CALLED_BY_ENTITY

	}

}
