package io.clusterboot.internal.spring.messaging;

import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;

import io.clusterboot.internal.messaging.Codecs;
import io.clusterboot.internal.messaging.GenericTypes;
import io.clusterboot.messaging.MessageCodec;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.AnnotationIntrospector;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.PropertyName;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.AbstractDeserializer;
import tools.jackson.databind.deser.ValueInstantiator;
import tools.jackson.databind.deser.bean.BeanDeserializer;
import tools.jackson.databind.introspect.AnnotatedConstructor;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.util.function.SingletonSupplier;

/**
 * {@link MessageCodec} that writes JSON with a copy of the {@link JsonMapper} of the
 * application, to which it adds sealed types. Without one, it uses a mapper of its own,
 * which is not a bean and so affects nothing else. It creates the mappers on first use,
 * so that the start does not wait for them.
 */
public final class JsonCodec implements Codecs.Lossy {

	private final Supplier<JsonMapper> original;

	private final Supplier<JsonMapper> mapper;

	private final Supplier<MessageCodec> exact;

	private final Supplier<TolerantReader> tolerant;

	private final Map<Class<?>, Boolean> unreadable = new ConcurrentHashMap<>();

	private final Map<Type, Function<Object, byte[]>> encoders = new ConcurrentHashMap<>();

	/** Each has found its serializer, which the mapper would look up for each value. */
	private final Map<Class<?>, ObjectWriter> writers = new ConcurrentHashMap<>();

	private final Map<Type, ObjectReader> readers = new ConcurrentHashMap<>();

	public JsonCodec(@Nullable JsonMapper applicationMapper) {
		this(applicationMapper, false);
	}

	/** Creates a codec that refuses an event that would change, if it is strict. */
	public JsonCodec(@Nullable JsonMapper applicationMapper, boolean strict) {
		this.original = new SingletonSupplier<>(applicationMapper, JsonCodec::createDefaultMapper)::obtain;
		this.mapper = SingletonSupplier.of(this::addSealedTypes)::obtain;
		this.tolerant = SingletonSupplier.of(() -> new TolerantReader(this.mapper.get()))::obtain;
		this.exact = SingletonSupplier.<MessageCodec>of(() -> new ExactJsonCodec(this.original.get(), strict))::obtain;
	}

	@Override
	public MessageCodec exact() {
		return this.exact.get();
	}

	/** Finds modules, such as that for Kotlin, as Spring Boot does for its mapper. */
	private static JsonMapper createDefaultMapper() {
		return JsonMapper.builder().findAndAddModules().build();
	}

	private JsonMapper addSealedTypes() {
		JsonMapper.Builder copy = this.original.get().rebuild();
		return copy
			.annotationIntrospector(AnnotationIntrospector.pair(copy.annotationIntrospector(),
					new SealedTypeIntrospector(this::needsNames)))
			.build();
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
		return required(this.tolerant.get().read(bytes, type));
	}

	/**
	 * Reads only by the settings of the mapper. Events have their own rules of change.
	 */
	Object read(byte[] bytes, Type type) {
		return required(this.readers.computeIfAbsent(type, this::createReader).readValue(bytes));
	}

	private static Object required(@Nullable Object payload) {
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
	 * Returns whether a type is abstract, and the application has not told its mapper how
	 * to read it, whether by an annotation, a mix-in or a module.
	 */
	private boolean isUnreadable(Class<?> type) {
		return Modifier.isAbstract(type.getModifiers())
				&& this.unreadable.computeIfAbsent(type, (key) -> inspect(this.original.get(),
						(context) -> createsNothing(context.findRootValueDeserializer(context.constructType(key)))));
	}

	private static boolean createsNothing(ValueDeserializer<?> deserializer) {
		if (deserializer instanceof BeanDeserializer bean) {
			ValueInstantiator instantiator = bean.getValueInstantiator();
			return instantiator.getWithArgsCreator() instanceof AnnotatedConstructor constructor
					&& Modifier.isAbstract(constructor.getDeclaringClass().getModifiers());
		}
		return deserializer instanceof AbstractDeserializer;
	}

	private static <T> T inspect(JsonMapper mapper, Function<DeserializationContext, T> question) {
		try (JsonParser parser = mapper.createParser("")) {
			return question.apply((DeserializationContext) parser.objectReadContext());
		}
	}

}
