package io.clusterboot.internal.spring.messaging;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.UndeclaredThrowableException;

import org.jspecify.annotations.Nullable;

/** A method together with the object on which it is invoked. */
@FunctionalInterface
public interface Invocation {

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

	/** Returns the body of a default method, which runs on a proxy. */
	static Invocation ofDefault(Method method, Object proxy) throws IllegalAccessException {
		Class<?> declaring = method.getDeclaringClass();
		MethodHandle body = MethodHandles.privateLookupIn(declaring, MethodHandles.lookup())
			.unreflectSpecial(method, declaring)
			.bindTo(proxy);
		return (arguments) -> {
			try {
				return body.invokeWithArguments(arguments);
			}
			catch (Throwable ex) {
				throw rethrow(ex);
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
