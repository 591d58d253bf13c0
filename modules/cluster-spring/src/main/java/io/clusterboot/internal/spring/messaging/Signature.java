package io.clusterboot.internal.spring.messaging;

import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.List;

import io.clusterboot.internal.messaging.GenericTypes;

import org.springframework.core.KotlinDetector;
import org.springframework.util.ClassUtils;

/**
 * What a method that other members call takes and returns, as its author sees it: with
 * type variables resolved, and without the continuation of a {@code suspend} function.
 */
final class Signature {

	private static final String FLOW = "kotlinx.coroutines.flow.Flow";

	private static final boolean COROUTINES_PRESENT = ClassUtils.isPresent("kotlinx.coroutines.reactor.MonoKt",
			Signature.class.getClassLoader());

	private final Type context;

	private final boolean suspending;

	private final List<Parameter> parameters;

	private final ReturnTypeAdapter returnType;

	/**
	 * Reads the signature of a method.
	 * @param context the service or the type of the bean, which may inherit the method
	 * @throws IllegalStateException if the method needs a library that is missing
	 */
	Signature(Method method, Type context) {
		this.context = context;
		this.suspending = KotlinDetector.isSuspendingFunction(method);
		List<Parameter> all = List.of(method.getParameters());
		this.parameters = this.suspending ? all.subList(0, all.size() - 1) : all;
		DeclaredType returned = DeclaredType
			.of(this.suspending ? resultOf(all.get(all.size() - 1)) : method.getGenericReturnType(), context);
		boolean flow = returned.rawType().getName().equals(FLOW);
		if ((this.suspending || flow) && !COROUTINES_PRESENT) {
			throw new IllegalStateException("The method " + method + " is a suspend function or returns a Flow. "
					+ "Add the dependency org.jetbrains.kotlinx:kotlinx-coroutines-reactor");
		}
		if (flow) {
			this.returnType = Coroutines.flowAdapter(returned.content());
		}
		else {
			this.returnType = this.suspending ? ReturnTypeAdapter.forValue(returned)
					: ReturnTypeAdapter.forType(returned);
		}
	}

	private static Type resultOf(Parameter continuation) {
		return (continuation.getParameterizedType() instanceof ParameterizedType generic)
				? GenericTypes.bound(generic.getActualTypeArguments()[0]) : Object.class;
	}

	boolean isSuspending() {
		return this.suspending;
	}

	List<Parameter> parameters() {
		return this.parameters;
	}

	DeclaredType typeOf(Parameter parameter) {
		return DeclaredType.of(parameter.getParameterizedType(), this.context);
	}

	ReturnTypeAdapter returnType() {
		return this.returnType;
	}

}
