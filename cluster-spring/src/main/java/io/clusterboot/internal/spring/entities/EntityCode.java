package io.clusterboot.internal.spring.entities;

import java.lang.StackWalker.StackFrame;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.clusterboot.entities.EntityLifecycle;
import io.clusterboot.internal.logging.Loggers;

import org.springframework.aop.SpringProxy;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.core.NativeDetector;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionManager;
import org.springframework.transaction.support.TransactionOperations;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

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

	private final Map<Class<?>, Boolean> callingBack = new ConcurrentHashMap<>();

	EntityCode(Class<?> type, ListableBeanFactory beans) {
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
				return (called == null || NativeDetector.inNativeImage()
						|| called.getMethodType().parameterList().stream().anyMatch(this::isCallback)) ? Runner.ENTITY
								: Runner.ANOTHER_BEAN;
			}
			if (!controlsTransactions(declaring) && isBean(declaring)) {
				called = frame;
			}
		}
		return Runner.NOT_CALLED_BY_ENTITY;
	}

	/** Whether an object in a field has a method of the application with a callback. */
	boolean mayCallBack(Object value) {
		return this.callingBack.computeIfAbsent(value.getClass(),
				(key) -> Stream
					.concat(Stream.of(ClassUtils.getUserClass(key)), ClassUtils.getAllInterfacesAsSet(value).stream())
					.filter((each) -> !Proxy.isProxyClass(each) && isOfApplication(each))
					.flatMap(EntityCode::methodsOf)
					.filter((method) -> !Modifier.isPrivate(method.getModifiers())
							&& isOfApplication(method.getDeclaringClass()))
					.flatMap((method) -> Stream.of(method.getParameterTypes()))
					.anyMatch(this::isCallback));
	}

	/** Whether the content of an object is no part of the state of an entity. */
	boolean isForeign(Object value) {
		return this.foreignTypes.computeIfAbsent(value.getClass(),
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
		if (hasCodeIn(parameter) || controlsTransactions(parameter)) {
			return true;
		}
		if (!parameter.isInterface() || parameter.isSealed() || Iterable.class.isAssignableFrom(parameter)) {
			return false;
		}
		return methodsOf(parameter).filter((method) -> Modifier.isAbstract(method.getModifiers()))
			.map(Method::getName)
			.distinct()
			.count() == 1
				|| Stream.of(this.type.getNestMembers())
					.anyMatch((inner) -> parameter.isAssignableFrom(inner) && !Modifier.isStatic(inner.getModifiers())
							&& inner.getEnclosingClass() != null && hasCodeIn(inner.getEnclosingClass()));
	}

	private static Stream<Method> methodsOf(Class<?> type) {
		try {
			return Stream.of(type.isInterface() ? type.getMethods() : ReflectionUtils.getAllDeclaredMethods(type));
		}
		catch (IllegalStateException | LinkageError optionalDependency) {
			Loggers.ENTITIES.debug("The methods of {} are unknown", type.getName(), optionalDependency);
			return Stream.empty();
		}
	}

	private static boolean isOfApplication(Class<?> type) {
		return Stream.of("java.", "org.springframework.", "io.micrometer.").noneMatch(type.getName()::startsWith);
	}

	private static boolean controlsTransactions(Class<?> type) {
		return Stream.of(TransactionOperations.class, TransactionManager.class, TransactionExecution.class)
			.anyMatch((control) -> control.isAssignableFrom(type));
	}

	enum Runner {

		/** The entity, or a bean to which it has passed a callback. */
		ENTITY,

		/** A bean that the entity has called, and that cannot call it back. */
		ANOTHER_BEAN,

		/** An interceptor around the entity, or unrelated code. */
		NOT_CALLED_BY_ENTITY

	}

}
