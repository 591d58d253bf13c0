package io.clusterboot.internal.spring.messaging;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.UndeclaredThrowableException;

import org.jspecify.annotations.Nullable;

/** A method together with the object on which it is invoked. */
@FunctionalInterface
interface Invocation {

	/**
	 * Invokes the method.
	 * @throws Exception what the method threw
	 */
	@Nullable Object invoke(@Nullable Object[] arguments) throws Exception;

	static Invocation of(Method method, Object target) {
		return (arguments) -> {
			try {
				return method.invoke(target, arguments);
			}
			catch (InvocationTargetException ex) {
				throw rethrow(ex.getTargetException());
			}
		};
	}

	/** Throws an error, and returns an exception for the caller to throw. */
	static Exception rethrow(Throwable failure) {
		if (failure instanceof Error error) {
			throw error;
		}
		return (failure instanceof Exception exception) ? exception : new UndeclaredThrowableException(failure);
	}

}
