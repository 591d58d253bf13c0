package io.clusterboot.internal.spring.messaging;

import java.io.OutputStream;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;

import io.clusterboot.internal.messaging.Codecs;
import io.clusterboot.internal.messaging.GenericTypes;
import io.clusterboot.messaging.MessageCodec;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.AnnotationIntrospector;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.PropertyName;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.deser.AbstractDeserializer;
import tools.jackson.databind.deser.ValueInstantiator;
import tools.jackson.databind.deser.bean.BeanDeserializer;
import tools.jackson.databind.deser.jdk.NumberDeserializers;
import tools.jackson.databind.deser.jdk.StringDeserializer;
import tools.jackson.databind.introspect.AnnotatedConstructor;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.jdk.NumberSerializer;
import tools.jackson.databind.ser.jdk.StringSerializer;

import org.springframework.util.function.SingletonSupplier;

/**
 * {@link MessageCodec} that writes the JSON of messages, services, entities and events,
 * with an {@link ExactMapper exact copy} of the application's {@link JsonMapper}. Without
 * such a bean, it copies a mapper with the defaults. It creates the copy on first use, so
 * that the start does not wait for it.
 */
public final class JsonCodec implements Codecs.Checkable {

	/** Ends the JSON of the {@link #standard} variant. A parser skips it. */
	static final byte STANDARD = '\t';

	private final Supplier<JsonMapper> original;

	private final Supplier<JsonMapper> mapper;

	private final Supplier<JsonCodec> standard;

	private final Renamings renamings = new Renamings(this);

	private final Supplier<MessageCodec> checked;

	private final Fields fields;

	private final Map<Class<?>, Boolean> unreadable = new ConcurrentHashMap<>();

	private final Map<Type, Function<Object, byte[]>> encoders = new ConcurrentHashMap<>();

	/** Each has found its serializer, which the mapper would look up for each value. */
	private final Map<Class<?>, ObjectWriter> writers = new ConcurrentHashMap<>();

	private final Map<Type, ObjectReader> readers = new ConcurrentHashMap<>();

	public JsonCodec(@Nullable JsonMapper applicationMapper) {
		this(applicationMapper, Fields.OF_APPLICATION);
	}

	private JsonCodec(@Nullable JsonMapper applicationMapper, Fields fields) {
		this.fields = fields;
		this.original = new SingletonSupplier<>(applicationMapper, JsonCodec::createDefaultMapper)::obtain;
		this.mapper = SingletonSupplier.of(this::createMapper)::obtain;
		this.standard = SingletonSupplier.of(this::createStandard)::obtain;
		this.checked = SingletonSupplier
			.<MessageCodec>of(() -> new CheckedJson(new JsonCodec(applicationMapper(), Fields.ALL)))::obtain;
	}

	/** Finds modules, such as that for Kotlin, as Spring Boot does for its mapper. */
	private static JsonMapper createDefaultMapper() {
		return JsonMapper.builder().findAndAddModules().build();
	}

	private JsonMapper createMapper() {
		JsonMapper.Builder copy = ExactMapper.copyOf(this.original.get(), this.renamings);
		if (this.fields == Fields.ALL) {
			AllFields.addTo(copy, this::lacksClassFor);
		}
		return copy.addHandler(this.renamings.handler)
			.annotationIntrospector(AnnotationIntrospector.pair(copy.annotationIntrospector(),
					new SealedTypeIntrospector(this::needsNames)))
			.build();
	}

	private JsonCodec createStandard() {
		return new JsonCodec(ExactMapper.withDatesAsNumbers(this.original.get().rebuild())
			.enable(DeserializationFeature.USE_LONG_FOR_INTS)
			.addModule(new SimpleModule("clusterboot-standard").addSerializer(String.class, StringSerializer.instance)
				.addDeserializer(String.class, StringDeserializer.instance)
				.addSerializer(BigDecimal.class, new NumberSerializer(BigDecimal.class))
				.addDeserializer(BigDecimal.class, NumberDeserializers.BigDecimalDeserializer.instance))
			.build(), this.fields);
	}

	/**
	 * Returns the variant for an event that would otherwise be refused. It ignores the
	 * application's formats of strings, amounts and dates, and reads a whole number in a
	 * field of type {@code Object} as a {@code Long}, which an id usually is.
	 */
	JsonCodec standard() {
		return this.standard.get();
	}

	JsonMapper applicationMapper() {
		return this.original.get();
	}

	JsonMapper mapper() {
		return this.mapper.get();
	}

	@Override
	public MessageCodec checked() {
		return this.checked.get();
	}

	@Override
	public boolean supports(Type type) {
		return true;
	}

	@Override
	public byte[] encode(Object payload) {
		ObjectWriter writer = this.writers.get(payload.getClass());
		return ((writer != null) ? writer
				: this.writers.computeIfAbsent(payload.getClass(), this.mapper.get()::writerFor))
			.writeValueAsBytes(payload);
	}

	@Override
	public byte[] encode(Object payload, Type type) {
		return this.encoders.computeIfAbsent(type, this::createEncoder).apply(payload);
	}

	/** The declared type matters only if it calls for the names of subclasses. */
	private Function<Object, byte[]> createEncoder(Type type) {
		if (!needsNames(GenericTypes.erase(type)) && GenericTypes.parts(type).skip(1).noneMatch(this::isPolymorphic)) {
			return this::encode;
		}
		// As the root, a value would lose the properties or type arguments of its class.
		JsonMapper mapper = this.mapper.get();
		JavaType declared = mapper.constructType(type);
		ObjectWriter holder = mapper
			.writerFor(mapper.getTypeFactory().constructReferenceType(AtomicReference.class, declared));
		PropertyName rootName = inspect(mapper, (context) -> context.findRootName(declared));
		ObjectWriter writer = holder.getConfig().useRootWrapping() ? holder.withRootName(rootName) : holder;
		return (payload) -> writer.writeValueAsBytes(new AtomicReference<>(payload));
	}

	private boolean isPolymorphic(Type type) {
		return inspect(this.mapper.get(),
				(context) -> context.findTypeDeserializer(context.constructType(type)) != null);
	}

	@Override
	public Object decode(byte[] bytes, Type type) {
		return ((bytes.length > 0 && bytes[bytes.length - 1] == STANDARD) ? standard() : this).read(bytes, type);
	}

	private Object read(byte[] bytes, Type type) {
		ObjectReader reader = this.readers.get(type);
		Object payload = Renamings.read(bytes,
				(reader != null) ? reader : this.readers.computeIfAbsent(type, this::createReader));
		if (payload == null) {
			throw new IllegalArgumentException("The payload must not be null");
		}
		return payload;
	}

	private ObjectReader createReader(Type type) {
		JsonMapper mapper = this.mapper.get();
		return mapper.readerFor(mapper.constructType(type));
	}

	/** Returns whether no JSON tells which class to create for a type. */
	boolean lacksClassFor(Class<?> type) {
		return !type.isSealed() && isUnreadable(type);
	}

	private boolean needsNames(Class<?> type) {
		return GenericTypes.isSealedAndAbstract(type) && isUnreadable(type);
	}

	/**
	 * Returns whether Jackson cannot create a type, and the application has not told its
	 * mapper how, whether by an annotation, a mix-in or a module.
	 */
	private boolean isUnreadable(Class<?> type) {
		return this.unreadable.computeIfAbsent(type, (key) -> createsNothing(readerOf(key, this.original.get())));
	}

	private static boolean createsNothing(ValueDeserializer<?> deserializer) {
		if (deserializer instanceof BeanDeserializer bean) {
			ValueInstantiator instantiator = bean.getValueInstantiator();
			return !instantiator.canInstantiate()
					|| (instantiator.getWithArgsCreator() instanceof AnnotatedConstructor constructor
							&& Modifier.isAbstract(constructor.getDeclaringClass().getModifiers()));
		}
		return deserializer instanceof AbstractDeserializer;
	}

	static boolean isOfJackson(Object readerOrWriter) {
		return readerOrWriter.getClass().getName().startsWith("tools.jackson.");
	}

	static ValueSerializer<?> writerOf(Type type, JsonMapper mapper) {
		return inspectWriting(mapper, (context) -> context.findValueSerializer(context.constructType(type)));
	}

	private static ValueDeserializer<?> readerOf(Type type, JsonMapper mapper) {
		return inspect(mapper, (context) -> context.findRootValueDeserializer(context.constructType(type)));
	}

	static <T> T inspectWriting(JsonMapper mapper, Function<SerializationContext, T> question) {
		try (JsonGenerator generator = mapper.createGenerator(OutputStream.nullOutputStream())) {
			return question.apply((SerializationContext) generator.objectWriteContext());
		}
	}

	private static <T> T inspect(JsonMapper mapper, Function<DeserializationContext, T> question) {
		try (JsonParser parser = mapper.createParser("")) {
			return question.apply((DeserializationContext) parser.objectReadContext());
		}
	}

	private enum Fields {

		OF_APPLICATION,

		/** See {@link AllFields}. */
		ALL

	}

}
