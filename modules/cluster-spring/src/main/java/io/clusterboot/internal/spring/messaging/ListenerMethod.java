package io.clusterboot.internal.spring.messaging;

import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Collectors;

import io.clusterboot.NodeId;
import io.clusterboot.internal.messaging.GenericTypes;
import io.clusterboot.messaging.IncomingMessage;
import io.clusterboot.messaging.MessageHandler;
import io.clusterboot.messaging.TypedPayload;
import io.clusterboot.spring.ClusterListener;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.core.MethodParameter;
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

	private final MessageReceiver bean;

	private final Method method;

	private final List<Function<IncomingMessage, @Nullable Object>> arguments = new ArrayList<>();

	private final Signature signature;

	private final ObjectProvider<Validator> validator;

	private @Nullable Type payloadType;

	/**
	 * Creates the handler.
	 * @param bean the bean
	 * @param method the method
	 * @param beanType the type of the bean, which resolves type variables
	 * @throws IllegalStateException if the parameters of the method are invalid
	 */
	ListenerMethod(MessageReceiver bean, Method method, Type beanType, ObjectProvider<Validator> validator) {
		this.bean = bean;
		this.validator = validator;
		this.method = method;
		this.signature = new Signature(method, beanType);
		SendableTypes.check(this.signature.returnType().answerType(), method);
		for (int i = 0; i < this.signature.parameters().size(); i++) {
			this.arguments.add(argument(this.signature.parameters().get(i),
					new MethodParameter(method, i).withContainingClass(GenericTypes.erase(beanType))));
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
		this.payloadType = parameter.getType().isPrimitive() ? parameter.getType()
				: this.signature.typeOf(parameter).resolved();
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
		List<Type> types = GenericTypes.alternatives(Objects.requireNonNull(this.payloadType));
		types.forEach((type) -> checkIsConcrete(GenericTypes.erase(type)));
		return types;
	}

	private void checkIsConcrete(Class<?> raw) {
		boolean collection = Collection.class.isAssignableFrom(raw) || Map.class.isAssignableFrom(raw);
		boolean concrete = !Modifier.isAbstract(raw.getModifiers()) && raw != Object.class;
		if (!collection && !concrete && !raw.isArray() && !raw.isPrimitive() && !raw.isEnum()) {
			throw new IllegalStateException("The payload of @ClusterListener method " + this.method + " is of type "
					+ raw.getName() + ", which does not tell the class of a message. Use a concrete or a sealed type");
		}
	}

	@Override
	public @Nullable Object handle(IncomingMessage message) throws Exception {
		@Nullable Object[] values = new Object[this.arguments.size()];
		for (int i = 0; i < values.length; i++) {
			values[i] = this.arguments.get(i).apply(message);
		}
		Invocation invocation = this.bean.bind(this.method);
		Object answer = this.signature.returnType()
			.toAnswer(this.signature.isSuspending() ? Coroutines.runBlocking(invocation, values)
					: invocation.invoke(values));
		Type type = this.signature.returnType().answerType();
		if (type instanceof Class<?>) {
			return answer;
		}
		return (answer instanceof CompletionStage<?> stage) ? stage.thenApply((value) -> typed(value, type))
				: typed(answer, type);
	}

	private static @Nullable Object typed(@Nullable Object answer, Type type) {
		return (answer != null) ? new TypedPayload(answer, type) : null;
	}

	@Override
	public String toString() {
		return this.method.toString();
	}

}
