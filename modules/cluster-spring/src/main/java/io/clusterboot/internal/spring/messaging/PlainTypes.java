package io.clusterboot.internal.spring.messaging;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Constructor;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JacksonAnnotation;
import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.messaging.GenericTypes;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.ser.BeanPropertyWriter;
import tools.jackson.databind.ser.PropertyWriter;

import org.springframework.core.NativeDetector;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.util.ClassUtils;

/**
 * Finds the types of which no JSON can change a value, so that their events need not be
 * read back. These are simple values, and records and lists of such types, unless the
 * application has changed how Jackson treats one of them. By its contract, a record
 * equals the copy that is created from its components.
 */
final class PlainTypes {

	/** A pattern that omits any part of a time changes this one. */
	private static final LocalDateTime TIME = LocalDateTime.of(-1843, 11, 23, 13, 47, 53, 123_456_789);

	/** The simple types, with the values that a format is most likely to change. */
	private static final Map<Class<?>, List<Object>> SAMPLES = Stream
		.of("", " <A\u00e4> ", Long.MIN_VALUE + 1, Integer.MIN_VALUE, Short.MIN_VALUE, Byte.MIN_VALUE, false, Math.PI,
				Double.NaN, (float) Math.PI, new BigDecimal("-12345678901234567890.1234567890"), new UUID(-1, 1), TIME,
				TIME.toLocalDate(), TIME.toLocalTime(), TIME.toInstant(ZoneOffset.UTC),
				TIME.atOffset(ZoneOffset.ofHoursMinutesSeconds(5, 45, 1)), Duration.ofSeconds(-100_000, 1))
		.collect(Collectors.groupingBy(Object::getClass));

	private final JsonCodec codec;

	private final Map<Type, Optional<Set<Class<?>>>> records = new ConcurrentHashMap<>();

	PlainTypes(JsonCodec codec) {
		this.codec = codec;
	}

	/** Returns the records that a plain type consists of; empty if it is not plain. */
	Optional<Set<Class<?>>> recordsOf(Type type) {
		return this.records.computeIfAbsent(type, this::inspect);
	}

	private Optional<Set<Class<?>>> inspect(Type type) {
		Set<Class<?>> found = new HashSet<>();
		try {
			return (!NativeDetector.inNativeImage() && isPlain(type, found)) ? Optional.of(found) : Optional.empty();
		}
		catch (JacksonException ex) {
			Loggers.MESSAGING.debug("Each {} is read back, as Jackson refuses some of its values", type.getTypeName(),
					ex);
			return Optional.empty();
		}
	}

	private boolean isPlain(Type type, Set<Class<?>> found) {
		if (type instanceof ParameterizedType list && list.getRawType() == List.class) {
			return isPlain(list.getActualTypeArguments()[0], found)
					&& keeps(list, List.of(List.of(), Collections.singletonList(null)));
		}
		if (!(type instanceof Class<?> declared)) {
			return false;
		}
		if (declared.isRecord()) {
			return !found.add(declared) || (hasOnlyComponents(declared) && keeps(declared, List.of())
					&& Stream.of(declared.getRecordComponents())
						.allMatch((part) -> isPlain(part.getGenericType(), found)));
		}
		List<?> samples = declared.isEnum() ? List.of(declared.getEnumConstants())
				: SAMPLES.get(ClassUtils.resolvePrimitiveIfNecessary(declared));
		return samples != null && keeps(declared, samples);
	}

	/**
	 * Whether a record has no annotation that may steer Jackson, and is written whole.
	 */
	private boolean hasOnlyComponents(Class<?> record) {
		List<PropertyWriter> written = new ArrayList<>();
		JsonCodec.writerOf(record, this.codec.applicationMapper()).properties().forEachRemaining(written::add);
		return written.size() == record.getRecordComponents().length
				&& written.stream()
					.allMatch((part) -> part instanceof BeanPropertyWriter value && JsonCodec.isOfJackson(value)
							&& (value.getSerializer() == null || JsonCodec.isOfJackson(value.getSerializer())))
				&& !MergedAnnotations.from(record, SearchStrategy.TYPE_HIERARCHY).isPresent(JacksonAnnotation.class)
				&& Stream.of(record.getDeclaredConstructors())
					.map(Constructor::getParameters)
					.flatMap(Stream::of)
					.noneMatch(PlainTypes::isAnnotated)
				&& Stream.of(record.getDeclaredConstructors(), record.getDeclaredMethods(), record.getDeclaredFields())
					.flatMap(Stream::of)
					.noneMatch(PlainTypes::isAnnotated);
	}

	private static boolean isAnnotated(AnnotatedElement element) {
		return MergedAnnotations.from(element, SearchStrategy.TYPE_HIERARCHY).stream().findAny().isPresent();
	}

	/** Whether Jackson's own code treats a type, and keeps some values of it and null. */
	private boolean keeps(Type type, List<?> samples) {
		JsonMapper application = this.codec.applicationMapper();
		return application.serializationConfig().findMixInClassFor(GenericTypes.erase(type)) == null
				&& JsonCodec.isOfJackson(JsonCodec.readerOf(type, application))
				&& JsonCodec.isOfJackson(JsonCodec.writerOf(type, application))
				&& (GenericTypes.erase(type).isPrimitive() || arrives(type, null))
				&& samples.stream().allMatch((sample) -> arrives(type, sample));
	}

	private boolean arrives(Type type, @Nullable Object value) {
		JsonMapper mapper = this.codec.mapper();
		JavaType holder = mapper.getTypeFactory().constructParametricType(Holder.class, mapper.constructType(type));
		Holder<Object> sent = new Holder<>(value);
		return sent.equals(mapper.readerFor(holder).readValue(mapper.writerFor(holder).writeValueAsBytes(sent)));
	}

	/** Some settings of a mapper apply only to the value of a field. */
	record Holder<T>(@Nullable T value) {
	}

}
