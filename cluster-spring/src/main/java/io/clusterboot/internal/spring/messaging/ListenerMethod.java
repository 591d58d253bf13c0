package io.clusterboot.internal.spring.messaging;

import java.lang.annotation.Annotation;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.clusterboot.NodeId;
import io.clusterboot.messaging.IncomingMessage;
import io.clusterboot.messaging.MessageHandler;
import io.clusterboot.spring.ClusterListener;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.core.MethodParameter;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.convert.TypeDescriptor;
import org.springframework.core.convert.support.DefaultConversionService;
import org.springframework.messaging.handler.annotation.Header;
import org.springframework.messaging.handler.annotation.Headers;
import org.springframework.messaging.handler.annotation.Payload;
import org.springframework.messaging.handler.annotation.ValueConstants;
import org.springframework.validation.BeanPropertyBindingResult;
import org.springframework.validation.BindingResult;
import org.springframework.validation.FieldError;
import org.springframework.validation.ValidationUtils;
import org.springframework.validation.Validator;
import org.springframework.validation.annotation.ValidationAnnotationUtils;

/**
 * {@link MessageHandler} that invokes a {@link ClusterListener @ClusterListener} method.
 */
final class ListenerMethod implements MessageHandler {

	private static final TypeDescriptor STRING = TypeDescriptor.valueOf(String.class);

	private final Object bean;

	private final Method method;

	private final List<Function<IncomingMessage, @Nullable Object>> arguments = new ArrayList<>();

	private final ReturnTypeAdapter returnType;

	private final ObjectProvider<Validator> validator;

	private @Nullable Type payloadType;

	/**
	 * Creates the handler.
	 * @param bean the bean
	 * @param method the method, which must be invocable on the bean
	 * @throws IllegalStateException if the parameters of the method are invalid
	 */
	ListenerMethod(Object bean, Method method, ObjectProvider<Validator> validator) {
		this.bean = bean;
		this.validator = validator;
		this.method = method;
		this.returnType = ReturnTypeAdapter.forType(method.getGenericReturnType());
		SendableTypes.check(this.returnType.answerType(), method);
		method.setAccessible(true);
		for (int i = 0; i < method.getParameterCount(); i++) {
			this.arguments.add(argument(method.getParameters()[i], new MethodParameter(method, i)));
		}
		if (this.payloadType == null) {
			throw new IllegalStateException("@ClusterListener method " + method
					+ " has no parameter for the payload. Add one of the type that is sent");
		}
	}

	private Function<IncomingMessage, @Nullable Object> argument(Parameter parameter, MethodParameter position) {
		Header header = AnnotatedElementUtils.findMergedAnnotation(parameter, Header.class);
		if (header != null) {
			return header(header, parameter, position);
		}
		if (parameter.isAnnotationPresent(Headers.class)) {
			if (!parameter.getType().isAssignableFrom(Map.class)) {
				throw new IllegalStateException("@Headers of @ClusterListener method " + this.method
						+ " requires a parameter of type Map<String, String>");
			}
			return IncomingMessage::headers;
		}
		if (!isPayload(parameter)) {
			return (parameter.getType() == NodeId.class) ? IncomingMessage::sender : (message) -> message;
		}
		if (this.payloadType != null) {
			throw new IllegalStateException("@ClusterListener method " + this.method
					+ " has more than one parameter for the payload. Annotate headers with @Header");
		}
		this.payloadType = parameter.getParameterizedType();
		SendableTypes.check(this.payloadType, this.method);
		for (Annotation annotation : parameter.getAnnotations()) {
			Object[] groups = ValidationAnnotationUtils.determineValidationHints(annotation);
			if (groups != null) {
				return validated(groups);
			}
		}
		return IncomingMessage::payload;
	}

	/** Returns whether the value of a parameter is the payload. */
	static boolean isPayload(Parameter parameter) {
		if (parameter.isAnnotationPresent(Payload.class)) {
			return true;
		}
		return !AnnotatedElementUtils.isAnnotated(parameter, Header.class)
				&& !parameter.isAnnotationPresent(Headers.class) && parameter.getType() != NodeId.class
				&& parameter.getType() != IncomingMessage.class;
	}

	/** Validates the payload, as {@code @Valid} or {@code @Validated} requires. */
	private Function<IncomingMessage, @Nullable Object> validated(Object[] groups) {
		Validator validator = this.validator.getIfAvailable();
		if (validator == null) {
			throw new IllegalStateException("The payload of @ClusterListener method " + this.method
					+ " is to be validated. Add spring-boot-starter-validation");
		}
		return (message) -> {
			BindingResult result = new BeanPropertyBindingResult(message.payload(), "payload");
			ValidationUtils.invokeValidator(validator, message.payload(), result, groups);
			if (result.hasErrors()) {
				throw new IllegalArgumentException("The payload is invalid: " + result.getAllErrors()
					.stream()
					.map((error) -> (error instanceof FieldError field)
							? "'" + field.getField() + "' " + field.getDefaultMessage() : error.getDefaultMessage())
					.sorted()
					.collect(Collectors.joining(", ")));
			}
			return message.payload();
		};
	}

	/** Converts the header to the type of the parameter. */
	private Function<IncomingMessage, @Nullable Object> header(Header header, Parameter parameter,
			MethodParameter position) {
		if (header.name().isEmpty() && !parameter.isNamePresent()) {
			throw new IllegalStateException("@Header of @ClusterListener method " + this.method
					+ " has no name. Set it, or compile with -parameters");
		}
		String name = header.name().isEmpty() ? parameter.getName() : header.name();
		boolean hasDefault = !header.defaultValue().equals(ValueConstants.DEFAULT_NONE);
		boolean required = header.required() && !hasDefault && !position.isOptional();
		TypeDescriptor type = new TypeDescriptor(position);
		return (message) -> {
			String value = message.headers().get(name);
			if (value == null && required) {
				throw new IllegalArgumentException("The message has no header '" + name + "'");
			}
			return DefaultConversionService.getSharedInstance()
				.convert((value == null && hasDefault) ? header.defaultValue() : value, STRING, type);
		};
	}

	/**
	 * Returns the types of payload that the method takes: that of its parameter, or the
	 * permitted subclasses of a sealed type.
	 */
	List<Type> payloadTypes() {
		List<Type> types = new ArrayList<>();
		addConcrete(Objects.requireNonNull(this.payloadType), types);
		return types;
	}

	private void addConcrete(Type type, List<Type> types) {
		if (type instanceof Class<?> known && known.isSealed() && Modifier.isAbstract(known.getModifiers())) {
			Stream.of(known.getPermittedSubclasses()).forEach((subclass) -> addConcrete(subclass, types));
			return;
		}
		Class<?> raw = ResolvableType.forType(type).toClass();
		boolean collection = Collection.class.isAssignableFrom(raw) || Map.class.isAssignableFrom(raw);
		boolean concrete = !Modifier.isAbstract(raw.getModifiers()) && raw != Object.class;
		if (!collection && !concrete && !raw.isArray() && !raw.isPrimitive()) {
			throw new IllegalStateException("The payload of @ClusterListener method " + this.method + " is of type "
					+ raw.getName() + ", which does not tell the class of a message. Use a concrete or a sealed type");
		}
		types.add(type);
	}

	@Override
	public @Nullable Object handle(IncomingMessage message) throws Exception {
		Object[] values = this.arguments.stream().map((argument) -> argument.apply(message)).toArray();
		try {
			return this.returnType.toAnswer(this.method.invoke(this.bean, values));
		}
		catch (InvocationTargetException ex) {
			Throwable cause = ex.getTargetException();
			if (cause instanceof Exception failure) {
				throw failure;
			}
			throw (Error) cause;
		}
	}

	@Override
	public String toString() {
		return this.method.toString();
	}

}
