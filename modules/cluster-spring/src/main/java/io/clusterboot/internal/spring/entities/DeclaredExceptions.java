package io.clusterboot.internal.spring.entities;

import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.clusterboot.entities.EntityCycleException;
import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.spring.messaging.ServiceMethod;
import io.clusterboot.messaging.HandlerFailedException;

import org.springframework.beans.BeanUtils;

/**
 * The exceptions in the {@code throws} clause of a method. Only a simple name and a
 * message travel, and a caller creates only classes that its own interface names.
 */
final class DeclaredExceptions {

	private final Method method;

	private final List<Class<?>> types;

	private final Map<Class<?>, Constructor<?>> constructors = new LinkedHashMap<>();

	DeclaredExceptions(Method method) {
		this.method = method;
		this.types = typesOf(method);
		for (Class<?> type : this.types) {
			for (Constructor<?> constructor : type.getDeclaredConstructors()) {
				List<Class<?>> parameters = List.of(constructor.getParameterTypes());
				if (Exception.class.isAssignableFrom(type) && !Modifier.isAbstract(type.getModifiers())
						&& (parameters.equals(List.of(String.class))
								|| parameters.equals(List.of(String.class, Set.class)))
						&& constructor.trySetAccessible()) {
					this.constructors.merge(type, constructor, (old, next) -> (parameters.size() == 1) ? next : old);
				}
			}
		}
	}

	/** Returns the declared types, and the permitted subclasses of sealed ones. */
	static List<Class<?>> typesOf(Method method) {
		return ServiceMethod.exceptionTypes(method).filter((type) -> type != RuntimeException.class).toList();
	}

	/** Warns of each exception that a caller cannot create. */
	void check() {
		for (Class<?> type : this.types) {
			if (!this.constructors.containsKey(type) && !type.isSealed()) {
				Loggers.ENTITIES.warn(
						"Callers of {} cannot catch {}, as they cannot create it. Declare a concrete exception with a constructor that takes the message",
						this.method, type.getName());
			}
		}
	}

	/**
	 * Whether a failure is declared. {@code throws Exception} does not cover an unchecked
	 * one, which has rolled a transaction back without restoring the fields.
	 */
	boolean covers(Throwable failure) {
		return failure instanceof Exception && this.types.stream()
			.anyMatch((type) -> type.isInstance(failure)
					&& (!(failure instanceof RuntimeException) || RuntimeException.class.isAssignableFrom(type)));
	}

	/** Replaces a subclass that callers do not know with its closest declared class. */
	Throwable atHost(Throwable failure) {
		if (covers(failure) && !(failure instanceof EntityCycleException)) {
			for (Class<?> type = failure.getClass(); type != null; type = type.getSuperclass()) {
				Constructor<?> constructor = this.constructors.get(type);
				if (constructor != null) {
					return (type == failure.getClass()) ? failure
							: create(constructor, String.valueOf(failure.getMessage()), failure);
				}
			}
		}
		return failure;
	}

	/** Recreates the exception of the entity, if it is a declared one. */
	Throwable atCaller(Throwable failure) {
		if (failure instanceof HandlerFailedException remote) {
			for (Constructor<?> constructor : this.constructors.values()) {
				if (constructor.getDeclaringClass().getSimpleName().equals(remote.failureType())) {
					return create(constructor, remote.failureMessage(), remote);
				}
			}
		}
		return failure;
	}

	private static Throwable create(Constructor<?> constructor, String message, Throwable original) {
		// the violations of Bean Validation do not travel
		List<Object> arguments = List.of(message, Set.of()).subList(0, constructor.getParameterCount());
		Throwable declared = (Throwable) BeanUtils.instantiateClass(constructor, arguments.toArray());
		declared.addSuppressed(original);
		return declared;
	}

}
