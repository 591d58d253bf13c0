package io.clusterboot.internal.spring.messaging;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.clusterboot.internal.messaging.Codecs;
import io.clusterboot.internal.messaging.GenericTypes;
import io.clusterboot.messaging.MessageCodec;

import org.springframework.util.ClassUtils;

/**
 * The type of a parameter or of an answer.
 *
 * @param written the type as the method declares it, possibly with type variables
 * @param resolved the type that it has in a service or a bean
 */
record DeclaredType(Type written, Type resolved) {

	/** The types as which JSON is read if nothing more is known. */
	private static final Set<Class<?>> PLAIN = Set.of(Object.class, String.class, Integer.class, Double.class,
			Boolean.class, Collection.class, List.class, Map.class);

	static DeclaredType of(Type written, Type context) {
		Type type = (written instanceof Class<?> raw) ? ClassUtils.resolvePrimitiveIfNecessary(raw) : written;
		return new DeclaredType(type, GenericTypes.resolve(type, context));
	}

	Class<?> rawType() {
		return GenericTypes.erase(this.resolved);
	}

	/** Returns the type of the value in a future, an optional or a publisher. */
	DeclaredType content() {
		Type content = (this.resolved instanceof ParameterizedType generic)
				? GenericTypes.bound(generic.getActualTypeArguments()[0]) : Object.class;
		return new DeclaredType(
				(this.written instanceof ParameterizedType generic) ? generic.getActualTypeArguments()[0] : content,
				content);
	}

	/**
	 * Chooses the codec, which both sides must do alike. The written type decides
	 * wherever the value arrives with its codec, so a {@code String} in place of a type
	 * variable travels as JSON.
	 */
	MessageCodec codec(Codecs codecs) {
		if (this.written.equals(this.resolved)) {
			return codecs.of(this.resolved);
		}
		return codecs.find(this.written)
			.filter((codec) -> (codec instanceof JsonCodec) ? isReadUnresolved() : codec.supports(this.resolved))
			.orElseGet(() -> codecs.of(this.resolved));
	}

	/** Returns whether JSON becomes the resolved type even if it is read as written. */
	boolean isReadUnresolved() {
		return this.resolved.equals(GenericTypes.resolve(this.written, Object.class))
				|| GenericTypes.parts(this.resolved).map(GenericTypes::erase).allMatch(PLAIN::contains);
	}

}
