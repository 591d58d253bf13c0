package io.clusterboot.internal.spring.messaging;

import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.ConcurrentModificationException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.spring.messaging.Differences.Difference;
import io.clusterboot.messaging.MessageCodec;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.exc.InvalidDefinitionException;

/**
 * The view of a {@link JsonCodec} that refuses a payload that would arrive changed. It
 * reads the JSON back, and compares. Another thread may change the payload between the
 * two steps, so only a difference that each attempt finds again counts.
 */
final class CheckedJson implements MessageCodec {

	/** A value that flips at random repeats a difference once in four attempts. */
	private static final int ATTEMPTS = 16;

	private static final String REMEDY = ". Declare the exact type of the field, with an accessor and a format that "
			+ "keeps its value, or mark it as transient or with @JsonIgnore";

	private final JsonCodec codec;

	private final Map<Class<?>, Differences.Fields> fields = new ConcurrentHashMap<>();

	CheckedJson(JsonCodec codec) {
		this.codec = codec;
	}

	@Override
	public boolean supports(Type type) {
		return this.codec.supports(type);
	}

	@Override
	public Object decode(byte[] json, Type type) {
		return this.codec.decode(json, type);
	}

	@Override
	public byte[] encode(Object payload) {
		return encode(payload,
				(payload instanceof Enum<?> constant) ? constant.getDeclaringClass() : payload.getClass());
	}

	@Override
	public byte[] encode(Object payload, Type type) {
		byte[] json = write(this.codec, payload, type);
		List<Difference> usual = differences(payload, json, type);
		if (usual.isEmpty()) {
			return json;
		}
		List<Difference> standard = null;
		for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
			byte[] marked;
			try {
				marked = write(this.codec.standard(), payload, type);
				json = write(this.codec, payload, type);
			}
			catch (JacksonException ex) {
				Loggers.MESSAGING.debug("{} is not compared, as another thread changes it", type.getTypeName(), ex);
				return json;
			}
			marked = Arrays.copyOf(marked, marked.length + 1);
			marked[marked.length - 1] = JsonCodec.STANDARD;
			standard = common(standard, differences(payload, marked, type));
			if (standard.isEmpty()) {
				return marked;
			}
			usual = common(usual, differences(payload, json, type));
			if (usual.isEmpty()) {
				return json;
			}
		}
		throw new IllegalArgumentException(
				type.getTypeName() + usual.get(0).path() + " " + usual.get(0).how() + REMEDY);
	}

	/** Jackson reads even a concurrent list by index, which fails if it shrinks. */
	private static byte[] write(JsonCodec codec, Object payload, Type type) {
		for (int attempt = 1;; attempt++) {
			try {
				return codec.encode(payload, type);
			}
			catch (JacksonException ex) {
				if (attempt == ATTEMPTS || !(ex.getCause() instanceof IndexOutOfBoundsException
						|| ex.getCause() instanceof ConcurrentModificationException)) {
					throw ex;
				}
			}
		}
	}

	private static List<Difference> common(@Nullable List<Difference> earlier, List<Difference> present) {
		return (earlier != null) ? present.stream().filter(new HashSet<>(earlier)::contains).toList() : present;
	}

	private List<Difference> differences(Object payload, byte[] json, Type type) {
		try {
			return new Differences(this.codec.mapper(), this.fields).between(payload, decode(json, type));
		}
		catch (JacksonException ex) {
			// The message of any other exception may have a value.
			throw new IllegalArgumentException(type.getTypeName()
					+ ex.getPath()
						.stream()
						.map((step) -> (step.getPropertyName() == null || step.from() instanceof Map) ? "[]"
								: "." + step.getPropertyName())
						.collect(Collectors.joining())
					+ " cannot be read from its JSON: "
					+ ((ex instanceof InvalidDefinitionException) ? ex.getOriginalMessage() : ex.getClass().getName())
					+ REMEDY, ex);
		}
	}

}
