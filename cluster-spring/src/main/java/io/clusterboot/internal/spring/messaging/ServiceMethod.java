package io.clusterboot.internal.spring.messaging;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletionStage;

import io.clusterboot.internal.messaging.Arguments;
import io.clusterboot.internal.messaging.Codecs;
import io.clusterboot.messaging.HandlerFailedException;
import io.clusterboot.messaging.IncomingMessage;
import io.clusterboot.spring.ClusterExchange;
import io.clusterboot.spring.RoutingKey;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.BeanUtils;
import org.springframework.core.ResolvableType;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * A method of a {@link ClusterExchange @ClusterExchange} interface. The client uses it to
 * encode calls and to decode answers, and the service to handle calls.
 */
final class ServiceMethod {

	private final Class<?> type;

	private final Method method;

	private final Codecs codecs;

	private final ReturnTypeAdapter returnType;

	private final int routingKeyIndex;

	ServiceMethod(Class<?> type, Method method, Codecs codecs) {
		this.type = type;
		this.method = method;
		// The interface may be package-private.
		ReflectionUtils.makeAccessible(method);
		this.codecs = codecs;
		this.returnType = ReturnTypeAdapter.forType(method.getGenericReturnType());
		this.routingKeyIndex = routingKeyIndex(method);
		SendableTypes.check(this.returnType.answerType(), method);
		for (Type parameter : method.getGenericParameterTypes()) {
			SendableTypes.check(parameter, method);
		}
	}

	private static int routingKeyIndex(Method method) {
		for (int i = 0; i < method.getParameterCount(); i++) {
			if (method.getParameters()[i].isAnnotationPresent(RoutingKey.class)) {
				return i;
			}
		}
		return -1;
	}

	/** Returns the methods that other members can call: all except default methods. */
	static List<Method> methods(Class<?> type) {
		return List
			.of(ReflectionUtils.getUniqueDeclaredMethods(type, (method) -> Modifier.isAbstract(method.getModifiers())));
	}

	String serviceName() {
		String name = ExchangeSettings.annotationOf(this.type).value();
		return name.isEmpty() ? this.type.getSimpleName() : name;
	}

	/**
	 * Returns the name on the wire. It contains the parameter types to distinguish
	 * overloads.
	 */
	String handlerName() {
		ClusterExchange exchange = ExchangeSettings.annotationOf(this.method);
		if (exchange != null && !exchange.value().isEmpty()) {
			return serviceName() + "." + exchange.value();
		}
		String parameters = String.join(",",
				Arrays.stream(this.method.getParameterTypes()).map(Class::getSimpleName).toList());
		return serviceName() + "." + this.method.getName() + "(" + parameters + ")";
	}

	ReturnTypeAdapter returnType() {
		return this.returnType;
	}

	@Nullable Object routingKey(@Nullable Object[] arguments) {
		return (this.routingKeyIndex >= 0) ? arguments[this.routingKeyIndex] : null;
	}

	Arguments encodeArguments(@Nullable Object[] arguments) {
		Type[] types = this.method.getGenericParameterTypes();
		List<byte @Nullable []> encoded = new ArrayList<>();
		for (int i = 0; i < types.length; i++) {
			Object argument = arguments[i];
			encoded.add((argument != null) ? this.codecs.of(boxed(types[i])).encode(argument) : null);
		}
		return new Arguments(encoded);
	}

	/**
	 * Returns whether the answer is a {@code Flux}, whose elements are sent one by one.
	 */
	boolean returnsFlux() {
		return this.method.getReturnType().getName().equals("reactor.core.publisher.Flux");
	}

	/** Invokes the method on the service. */
	@Nullable Object invoke(Object service, IncomingMessage message) throws Exception {
		List<byte @Nullable []> encoded = ((Arguments) message.payload()).values();
		Type[] types = this.method.getGenericParameterTypes();
		if (encoded.size() != types.length) {
			throw new IllegalArgumentException(
					this.method + " requires " + types.length + " arguments but received " + encoded.size());
		}
		@Nullable Object[] arguments = new Object[types.length];
		for (int i = 0; i < types.length; i++) {
			byte[] bytes = encoded.get(i);
			arguments[i] = (bytes != null) ? this.codecs.of(boxed(types[i])).decode(bytes, boxed(types[i])) : null;
		}
		try {
			return this.method.invoke(service, arguments);
		}
		catch (InvocationTargetException ex) {
			if (ex.getTargetException() instanceof Exception failure) {
				throw failure;
			}
			throw (Error) ex.getTargetException();
		}
	}

	/** Encodes what the method returned, or returns a stage that does so. */
	@Nullable Object encodeReturnValue(@Nullable Object returnValue) {
		Object value = this.returnType.toAnswer(returnValue);
		return (value instanceof CompletionStage<?> stage) ? stage.thenApply(this::encodeAnswer) : encodeAnswer(value);
	}

	/** Encodes an element of a returned {@code Flux}. */
	byte[] encodeElement(Object element) {
		return this.codecs.of(elementType()).encode(element);
	}

	/** Decodes an element of a returned {@code Flux}. */
	Object decodeElement(byte[] element) {
		return this.codecs.of(elementType()).decode(element, elementType());
	}

	private Type elementType() {
		return ResolvableType.forMethodReturnType(this.method).getGeneric(0).getType();
	}

	private byte @Nullable [] encodeAnswer(@Nullable Object value) {
		Type type = boxed(this.returnType.answerType());
		return (value != null) ? this.codecs.of(type).encode(value) : null;
	}

	@Nullable Object decodeAnswer(byte @Nullable [] answer) {
		Type type = boxed(this.returnType.answerType());
		return (answer != null) ? this.codecs.of(type).decode(answer, type) : null;
	}

	/**
	 * Recreates the exception of the service if the method declares its type, so that the
	 * caller can catch it. That requires a constructor with a message.
	 */
	Exception declaredException(HandlerFailedException failure) {
		for (Class<?> type : this.method.getExceptionTypes()) {
			if (type.getSimpleName().equals(failure.failureType()) && Exception.class.isAssignableFrom(type)) {
				try {
					Exception declared = (Exception) BeanUtils
						.instantiateClass(type.getDeclaredConstructor(String.class), failure.failureMessage());
					declared.addSuppressed(failure);
					return declared;
				}
				catch (NoSuchMethodException ex) {
					failure.addSuppressed(ex);
				}
			}
		}
		return failure;
	}

	boolean hasRoutingKey() {
		return this.routingKeyIndex >= 0;
	}

	private static Type boxed(Type type) {
		return (type instanceof Class<?> raw) ? ClassUtils.resolvePrimitiveIfNecessary(raw) : type;
	}

}
