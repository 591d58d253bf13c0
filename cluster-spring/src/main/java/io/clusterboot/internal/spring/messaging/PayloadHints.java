package io.clusterboot.internal.spring.messaging;

import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import org.springframework.aot.hint.BindingReflectionHintsRegistrar;
import org.springframework.aot.hint.ExecutableMode;
import org.springframework.aot.hint.ReflectionHints;
import org.springframework.util.ClassUtils;

/**
 * Registers the reflection that the codecs of a native image need to convert payloads.
 */
public final class PayloadHints {

	private final BindingReflectionHintsRegistrar bindingRegistrar = new BindingReflectionHintsRegistrar();

	private final Set<Type> seen = new HashSet<>();

	private final ReflectionHints hints;

	public PayloadHints(ReflectionHints hints) {
		this.hints = hints;
	}

	public void register(Type type) {
		if (!this.seen.add(type)) {
			return;
		}
		this.bindingRegistrar.registerReflectionHints(this.hints, type);
		if (type instanceof Class<?> message) {
			// The codec for generated protobuf messages calls this static method.
			Method parser = ClassUtils.getMethodIfAvailable(message, "parser");
			if (parser != null) {
				this.hints.registerMethod(parser, ExecutableMode.INVOKE);
			}
		}
		findPermittedSubclasses(type).forEach(this::register);
	}

	/**
	 * Returns the subclasses of all sealed types that a payload refers to. Jackson finds
	 * them by reflection, but the registrar of Spring does not.
	 */
	private List<Class<?>> findPermittedSubclasses(Type payload) {
		ReflectionHints referenced = new ReflectionHints();
		this.bindingRegistrar.registerReflectionHints(referenced, payload);
		return referenced.typeHints()
			.<Class<?>>map((hint) -> ClassUtils.resolveClassName(hint.getType().getName(), null))
			.filter(Class::isSealed)
			.flatMap((type) -> Stream.of(type.getPermittedSubclasses()))
			.toList();
	}

}
