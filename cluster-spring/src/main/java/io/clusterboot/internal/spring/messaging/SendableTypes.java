package io.clusterboot.internal.spring.messaging;

import java.io.Closeable;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.stream.BaseStream;
import java.util.stream.Stream;

import org.springframework.core.ReactiveAdapterRegistry;
import org.springframework.core.ResolvableType;
import org.springframework.core.io.InputStreamSource;

/**
 * Refuses types that cannot be part of a message, because they stand for content that is
 * read later: streams, resources, files that are uploaded, and publishers.
 */
final class SendableTypes {

	private SendableTypes() {
	}

	/**
	 * Checks a parameter or the answer of a method that other members call.
	 * @throws IllegalStateException if its type cannot be sent
	 */
	static void check(Type type, Method method) {
		if (type instanceof ParameterizedType parameterized) {
			for (Type argument : parameterized.getActualTypeArguments()) {
				check(argument, method);
			}
		}
		Class<?> raw = ResolvableType.forType(type).toClass();
		boolean isReadLater = Stream
			.of(Closeable.class, BaseStream.class, InputStreamSource.class, CompletionStage.class, Flow.Publisher.class)
			.anyMatch((refused) -> refused.isAssignableFrom(raw))
				|| ReactiveAdapterRegistry.getSharedInstance().getAdapter(raw) != null;
		if (isReadLater) {
			throw new IllegalStateException("The method " + method + " uses " + raw.getName()
					+ " as a message, which cannot be sent to another member. Use byte[] or a collection. For large "
					+ "content, return a Flux<byte[]>, or send the place where the other member can read it");
		}
	}

}
