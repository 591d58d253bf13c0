package io.clusterboot.internal.spring.messaging;

import java.lang.reflect.Array;
import java.lang.reflect.Type;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DatabindException;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.deser.std.DelegatingDeserializer;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;

import org.springframework.util.function.SingletonSupplier;

/**
 * Reads the JSON of a sender whose classes may have more or fewer fields.
 * <p>
 * The settings of the application come first, so all that they can read arrives as they
 * read it. What they refuse is read again, without unknown fields and with defaults for
 * absent ones. It stays refused if {@link Renamings a field may be renamed}, because a
 * default would then replace a value that was sent.
 */
final class TolerantReader {

	private final Map<Type, ObjectReader> readers = new ConcurrentHashMap<>();

	private final Renamings renamings;

	private final JsonMapper usual;

	private final Supplier<JsonMapper> lenient;

	TolerantReader(JsonMapper application) {
		this.renamings = new Renamings(application);
		this.usual = this.renamings.watch(application.rebuild());
		this.lenient = SingletonSupplier.of(() -> this.renamings.watch(lenient(application)))::obtain;
	}

	private static JsonMapper.Builder lenient(JsonMapper application) {
		return application.rebuild()
			.disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES,
					DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES)
			.addModule(new SimpleModule("clusterboot-primitives").setDeserializerModifier(new Primitives()));
	}

	@Nullable Object read(byte[] json, Type type) {
		try {
			Object value = this.readers.computeIfAbsent(type, this::createReader).readValue(json);
			this.renamings.reportNew(json);
			return value;
		}
		catch (DatabindException refusal) {
			return readLeniently(json, type, refusal);
		}
		finally {
			this.renamings.endRead();
		}
	}

	private ObjectReader createReader(Type type) {
		return this.usual.readerFor(this.usual.constructType(type));
	}

	private @Nullable Object readLeniently(byte[] json, Type type, DatabindException refusal) {
		Object value = this.lenient.get().readValue(json, this.usual.constructType(type));
		if (this.renamings.reportAll(json)) {
			throw refusal;
		}
		return value;
	}

	private static final class Primitives extends ValueDeserializerModifier {

		@Override
		public ValueDeserializer<?> modifyDeserializer(DeserializationConfig config, BeanDescription.Supplier bean,
				ValueDeserializer<?> deserializer) {
			Class<?> type = bean.getBeanClass();
			return (type.isPrimitive() && type != void.class)
					? new ZeroIfAbsent(deserializer, Array.get(Array.newInstance(type, 1), 0)) : deserializer;
		}

	}

	/** Jackson's own switch would also turn a {@code null} that was sent into zero. */
	private static final class ZeroIfAbsent extends DelegatingDeserializer {

		private final Object zero;

		ZeroIfAbsent(ValueDeserializer<?> deserializer, Object zero) {
			super(deserializer);
			this.zero = zero;
		}

		@Override
		protected ValueDeserializer<?> newDelegatingInstance(ValueDeserializer<?> deserializer) {
			return new ZeroIfAbsent(deserializer, this.zero);
		}

		@Override
		public Object getAbsentValue(DeserializationContext context) {
			return this.zero;
		}

	}

}
