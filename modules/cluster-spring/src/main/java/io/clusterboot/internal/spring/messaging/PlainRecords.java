package io.clusterboot.internal.spring.messaging;

import java.io.OutputStream;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.StreamWriteFeature;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.ser.BeanPropertyWriter;
import tools.jackson.databind.ser.PropertyWriter;
import tools.jackson.databind.ser.bean.BeanSerializerBase;

import org.springframework.core.NativeDetector;
import org.springframework.util.ClassUtils;

/**
 * The records whose values no JSON can change: they have only texts, numbers, booleans
 * and UUIDs, which the application neither omits, annotates nor serializes itself. Only
 * the first one of a class is read back and compared.
 */
final class PlainRecords {

	private static final Set<Class<?>> VALUES = Set.of(String.class, Long.class, Integer.class, Short.class, Byte.class,
			Boolean.class, Double.class, Float.class, BigDecimal.class, UUID.class);

	/** The readers fail unless the JSON has exactly the components. */
	private final Map<Type, Optional<ObjectReader>> readers = new ConcurrentHashMap<>();

	private final Map<Type, Boolean> checked = new ConcurrentHashMap<>();

	private final JsonMapper mapper;

	PlainRecords(JsonMapper mapper) {
		this.mapper = mapper;
	}

	void onChecked(Type type, boolean unchanged) {
		this.checked.putIfAbsent(type, unchanged && readerOf(type).isPresent());
	}

	boolean isProven(Type type) {
		return this.checked.getOrDefault(type, false);
	}

	/** Returns null if the type is not plain, or the sender's class differs. */
	@Nullable Object read(byte[] json, Type type) {
		try {
			return readerOf(type).map((reader) -> reader.readValue(json)).orElse(null);
		}
		catch (JacksonException differs) {
			// The caller reads it again, and names the difference
			return null;
		}
	}

	private Optional<ObjectReader> readerOf(Type type) {
		Optional<ObjectReader> known = this.readers.get(type);
		return (known != null) ? known : this.readers.computeIfAbsent(type, this::createReader);
	}

	private Optional<ObjectReader> createReader(Type type) {
		boolean plain = type instanceof Class<?> record && record.isRecord() && !NativeDetector.inNativeImage()
				&& !this.mapper.isEnabled(StreamWriteFeature.WRITE_BIGDECIMAL_AS_PLAIN) && isPlain(record);
		return plain ? Optional.of(this.mapper.readerFor((Class<?>) type)
			.with(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES,
					DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES))
				: Optional.empty();
	}

	private boolean isPlain(Class<?> record) {
		try (JsonParser parser = this.mapper.createParser("");
				JsonGenerator generator = this.mapper.createGenerator(OutputStream.nullOutputStream())) {
			DeserializationContext reading = (DeserializationContext) parser.objectReadContext();
			SerializationContext writing = (SerializationContext) generator.objectWriteContext();
			Predicate<Class<?>> value = (type) -> VALUES.contains(ClassUtils.resolvePrimitiveIfNecessary(type))
					&& Stream
						.of(reading.findRootValueDeserializer(reading.constructType(type)),
								writing.findValueSerializer(type))
						.allMatch((handler) -> handler.getClass().getName().startsWith("tools.jackson."));
			if (!Stream.of(record.getRecordComponents())
				.allMatch((part) -> part.getAccessor().getAnnotations().length == 0 && value.test(part.getType()))
					|| !(writing.findValueSerializer(record) instanceof BeanSerializerBase serializer)) {
				return false;
			}
			List<PropertyWriter> properties = new ArrayList<>();
			serializer.properties().forEachRemaining(properties::add);
			return properties.size() == record.getRecordComponents().length && properties.stream()
				.allMatch((property) -> property instanceof BeanPropertyWriter writer && !writer.willSuppressNulls());
		}
	}

}
