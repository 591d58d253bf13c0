package io.clusterboot.internal.spring.messaging;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Date;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;

import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonProperty.Access;
import io.clusterboot.internal.logging.Notices;
import io.clusterboot.internal.messaging.GenericTypes;
import io.clusterboot.internal.spring.messaging.Differences.Difference;
import io.clusterboot.internal.topics.IncompleteMessageException;
import io.clusterboot.messaging.MessageCodec;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.StreamWriteFeature;
import tools.jackson.databind.AnnotationIntrospector;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.cfg.DateTimeFeature;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.deser.jdk.NumberDeserializers;
import tools.jackson.databind.deser.jdk.StringDeserializer;
import tools.jackson.databind.introspect.Annotated;
import tools.jackson.databind.introspect.AnnotatedMember;
import tools.jackson.databind.introspect.AnnotatedMethod;
import tools.jackson.databind.introspect.NopAnnotationIntrospector;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.BeanPropertyWriter;
import tools.jackson.databind.ser.ValueSerializerModifier;
import tools.jackson.databind.ser.jdk.NumberSerializer;
import tools.jackson.databind.ser.jdk.StringSerializer;
import tools.jackson.databind.ser.std.ToStringSerializer;

import org.springframework.util.ReflectionUtils;
import org.springframework.util.function.SingletonSupplier;

/**
 * The JSON of events and topics, which arrives as it was published, or with a warning.
 * <p>
 * The publisher writes the <em>usual</em> JSON of the application, reads it back and
 * compares. If something differs, it tries the <em>complete</em> JSON, which has the same
 * names and formats but omits and shifts nothing, and then the <em>standard</em> JSON,
 * which ignores the application's serializers for texts and amounts. A receiver writes
 * what it has read again, and so notices the properties in which its class differs.
 * {@link PlainRecords} need neither.
 */
final class ExactJsonCodec implements MessageCodec {

	private static final JsonInclude.Value ALL = JsonInclude.Value.construct(Include.ALWAYS, Include.ALWAYS);

	/** Ends the standard JSON. A parser skips it, as white space. */
	private static final byte STANDARD = '\t';

	private static final String REMEDY = ". Declare the exact type of the field and a format that keeps its value, "
			+ "or mark it as transient or with @JsonIgnore";

	private final Notices notices = new Notices();

	private final JsonMapper mapper;

	private final JsonCodec usual;

	private final JsonCodec complete;

	private final JsonCodec stored;

	private final Supplier<JsonCodec> standard;

	private final Differences differences;

	private final PlainRecords plain;

	private final boolean strict;

	/** Creates a codec that refuses a changed value if it is strict. */
	ExactJsonCodec(JsonMapper application, boolean strict) {
		this.strict = strict;
		this.mapper = application.rebuild()
			.disable(EnumFeature.READ_UNKNOWN_ENUM_VALUES_AS_NULL,
					EnumFeature.READ_UNKNOWN_ENUM_VALUES_USING_DEFAULT_VALUE)
			.disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT, DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
			.build();
		this.usual = new JsonCodec(this.mapper);
		this.complete = new JsonCodec(complete(this.mapper.rebuild()));
		this.plain = new PlainRecords(this.mapper);
		this.standard = SingletonSupplier.of(() -> new JsonCodec(standard(this.mapper.rebuild())))::obtain;
		this.stored = new JsonCodec(complete(this.mapper.rebuild()
			.addModule(new SimpleModule("clusterboot-stored").setSerializerModifier(new WithoutDerived()))));
		this.differences = new Differences(this.mapper);
	}

	/** The mapper of the application can read all that this one writes. */
	private static JsonMapper complete(JsonMapper.Builder copy) {
		return copy.annotationIntrospector(AnnotationIntrospector.pair(new AllContent(), copy.annotationIntrospector()))
			.changeDefaultPropertyInclusion((inclusion) -> ALL)
			.changeDefaultVisibility((visible) -> visible.withFieldVisibility(Visibility.NON_PRIVATE)
				.withGetterVisibility(Visibility.NON_PRIVATE))
			.addModule(new SimpleModule("clusterboot-sets").addAbstractTypeMapping(Set.class, LinkedHashSet.class))
			.withConfigOverride(Date.class,
					(dates) -> dates.setFormat(JsonFormat.Value.forShape(JsonFormat.Shape.NUMBER)))
			.enable(MapperFeature.ALLOW_FINAL_FIELDS_AS_MUTATORS, MapperFeature.INFER_PROPERTY_MUTATORS)
			.enable(SerializationFeature.WRITE_EMPTY_JSON_ARRAYS)
			.enable(DateTimeFeature.WRITE_DATES_WITH_ZONE_ID)
			.disable(DateTimeFeature.ADJUST_DATES_TO_CONTEXT_TIME_ZONE,
					DateTimeFeature.WRITE_DATES_WITH_CONTEXT_TIME_ZONE, DateTimeFeature.NORMALIZE_DESERIALIZED_ZONE_ID,
					DateTimeFeature.WRITE_DATES_AS_TIMESTAMPS, DateTimeFeature.WRITE_DURATIONS_AS_TIMESTAMPS)
			// Jackson 3.0 has no such features.
			.disable(Arrays.stream(DateTimeFeature.values())
				.filter((feature) -> feature.name().startsWith("TRUNCATE_"))
				.toArray(DateTimeFeature[]::new))
			.disable(StreamWriteFeature.WRITE_BIGDECIMAL_AS_PLAIN)
			.build();
	}

	/** An id in a field of type {@code Object} is usually a {@code Long}. */
	private static JsonMapper standard(JsonMapper.Builder copy) {
		return complete(copy.enable(DeserializationFeature.USE_LONG_FOR_INTS)
			.addModule(new SimpleModule("clusterboot-standard").addSerializer(String.class, StringSerializer.instance)
				.addDeserializer(String.class, StringDeserializer.instance)
				.addSerializer(BigDecimal.class, new NumberSerializer(BigDecimal.class))
				.addDeserializer(BigDecimal.class, NumberDeserializers.BigDecimalDeserializer.instance)
				.addSerializer(Path.class, ToStringSerializer.instance)));
	}

	@Override
	public boolean supports(Type type) {
		return true;
	}

	@Override
	public byte[] encode(Object payload) {
		return encode(payload,
				(payload instanceof Enum<?> constant) ? constant.getDeclaringClass() : payload.getClass());
	}

	@Override
	public byte[] encode(Object payload, Type type) {
		if (this.plain.isProven(type)) {
			return this.usual.encode(payload, type);
		}
		Attempt best = attempt(this.usual, payload, type);
		this.plain.onChecked(type, best.loss() == Loss.NONE);
		if (best.loss() != Loss.NONE) {
			Attempt complete = attempt(this.complete, payload, type);
			best = (complete.loss().compareTo(best.loss()) <= 0) ? complete : best;
		}
		if (best.loss() == Loss.CERTAIN) {
			Attempt standard = attempt(this.standard.get(), payload, type);
			best = (standard.loss() == Loss.NONE) ? standard : best;
		}
		if (best.loss() == Loss.TOTAL || (best.loss() == Loss.CERTAIN && this.strict)) {
			throw new IllegalArgumentException(best.problem() + REMEDY, best.cause());
		}
		if (best.loss() == Loss.CERTAIN) {
			warnOnce("messaging.json-changed", "An event or message is sent, but arrives changed", type,
					best.problem() + REMEDY);
		}
		else if (best.loss() == Loss.POSSIBLE) {
			warnOnce("messaging.json-field-unsent", "A field of an event or message is not sent", type,
					best.problem() + ". Add an accessor, or mark it as transient");
		}
		return best.json();
	}

	private Attempt attempt(JsonCodec writer, Object payload, Type type) {
		String name = GenericTypes.erase(type).getName();
		try {
			byte[] json = writer.encode(payload, type);
			boolean standard = writer != this.usual && writer != this.complete;
			Object copy = standard ? writer.read(json, type) : read(json, type);
			if (standard) {
				json = Arrays.copyOf(json, json.length + 1);
				json[json.length - 1] = STANDARD;
			}
			Difference difference = this.differences.between(payload, copy);
			return (difference == null) ? new Attempt(json, Loss.NONE, "", null)
					: new Attempt(json, difference.certain() ? Loss.CERTAIN : Loss.POSSIBLE,
							name + difference.path() + " " + difference.how(), null);
		}
		catch (RuntimeException | LinkageError ex) {
			return new Attempt(new byte[0], Loss.TOTAL, name + " does not survive JSON: " + ex.getMessage(), ex);
		}
	}

	private Object read(byte[] json, Type type) {
		try {
			return this.complete.read(json, type);
		}
		catch (RuntimeException | LinkageError ex) {
			// The class may initialize a final field that JSON or a native image cannot
			// set.
			return this.usual.read(json, type);
		}
	}

	@Override
	public Object decode(byte[] json, Type type) {
		Object plain = this.plain.read(json, type);
		if (plain != null) {
			return plain;
		}
		boolean standard = json.length > 0 && json[json.length - 1] == STANDARD;
		Object message = standard ? this.standard.get().read(json, type) : read(json, type);
		Map<String, Map<String, JsonNode>> received;
		Map<String, Map<String, JsonNode>> expected;
		Set<String> unknown;
		Set<String> lacking;
		try {
			byte[] again = this.usual.encode(message, type);
			if (Arrays.equals(json, again)) {
				return message;
			}
			received = objectsOf(json);
			expected = objectsOf(again);
			Map<String, Map<String, JsonNode>> possible = onlyIn(received, expected).isEmpty() ? expected
					: objectsOf(this.complete.encode(message, type));
			unknown = onlyIn(received, possible).keySet();
			lacking = onlyIn(possible, received).keySet();
			if (!lacking.isEmpty()) {
				lacking.retainAll(onlyIn(objectsOf(this.stored.encode(message, type)), received).keySet());
			}
		}
		catch (RuntimeException ex) {
			warnOnce("messaging.json-unchecked", "A change of an event or message would go unnoticed", type,
					"A getter fails on the receiver: " + ex + ". Mark that getter with @JsonIgnore");
			return message;
		}
		unknown.removeIf((path) -> path.endsWith("hibernateLazyInitializer"));
		Map<String, JsonNode> missing = onlyIn(expected, received);
		// What the usual JSON omits counts only if it may have come under another name.
		if (unknown.isEmpty()) {
			// An omitted Optional becomes an empty one, which is written as null.
			boolean omitsNull = this.mapper.serializationConfig()
				.getDefaultPropertyInclusion()
				.getValueInclusion() == Include.NON_NULL;
			lacking.removeIf((path) -> !missing.containsKey(path) || (omitsNull && missing.get(path).isNull()));
		}
		if (!lacking.isEmpty()) {
			if (!unknown.isEmpty() && missing.values().stream().anyMatch(JsonNode::isNull)) {
				throw new IllegalArgumentException("it has " + describe(unknown) + " instead of " + describe(lacking));
			}
			throw new IncompleteMessageException("it lacks " + describe(lacking) + ". They receive the rest", message);
		}
		if (!unknown.isEmpty()) {
			warnOnce("messaging.json-unknown-properties", "An event or message has more properties than its class",
					type,
					"The listeners receive it without " + describe(unknown)
							+ ". That is normal during a rolling update that adds them. Otherwise deploy the same "
							+ "class to all members");
		}
		return message;
	}

	/** A path may contain the keys of a map. */
	private static String describe(Set<String> paths) {
		return paths.stream().limit(5).toList().toString().replaceAll("\\p{Cntrl}", "?");
	}

	/** Returns the properties by the path of their object, which has no indexes. */
	private static Map<String, Map<String, JsonNode>> objectsOf(byte[] json) {
		Map<String, Map<String, JsonNode>> objects = new HashMap<>();
		collect(JsonMapper.shared().readTree(json), "", objects);
		return objects;
	}

	private static void collect(JsonNode node, String path, Map<String, Map<String, JsonNode>> objects) {
		if (node.isObject()) {
			Map<String, JsonNode> properties = objects.computeIfAbsent(path, (key) -> new HashMap<>());
			node.properties().forEach((property) -> {
				properties.put(property.getKey(), property.getValue());
				collect(property.getValue(), path + property.getKey() + ".", objects);
			});
		}
		else {
			node.forEach((element) -> collect(element, path, objects));
		}
	}

	/** Returns the properties that the same object in other JSON does not have. */
	private static Map<String, JsonNode> onlyIn(Map<String, Map<String, JsonNode>> objects,
			Map<String, Map<String, JsonNode>> others) {
		Map<String, JsonNode> found = new TreeMap<>();
		objects.forEach((path, properties) -> properties.forEach((name, value) -> {
			if (!others.getOrDefault(path, properties).containsKey(name)) {
				found.put(path + name, value);
			}
		}));
		return found;
	}

	private void warnOnce(String id, String what, Type type, String reason) {
		this.notices.warnOnce(id, type.getTypeName(), what + ": " + type.getTypeName() + ". " + reason);
	}

	private enum Loss {

		NONE, POSSIBLE, CERTAIN, TOTAL

	}

	@SuppressWarnings("ArrayRecordComponent")
	private record Attempt(byte[] json, Loss loss, String problem, @Nullable Throwable cause) {
	}

	/** Omits the properties that a getter derives, as no receiver needs them. */
	private static final class WithoutDerived extends ValueSerializerModifier {

		@Override
		public List<BeanPropertyWriter> changeProperties(SerializationConfig config, BeanDescription.Supplier bean,
				List<BeanPropertyWriter> writers) {
			bean.get()
				.findProperties()
				.stream()
				.filter((property) -> property.getMutator() == null)
				.forEach((derived) -> writers.removeIf((writer) -> writer.getName().equals(derived.getName())));
			return writers;
		}

	}

	/**
	 * Includes each value, also a read-only one, and takes {@code id()} as the getter of
	 * a field {@code id}.
	 */
	private static final class AllContent extends NopAnnotationIntrospector {

		@Override
		public JsonInclude.Value findPropertyInclusion(MapperConfig<?> config, Annotated annotated) {
			return ALL;
		}

		@Override
		public @Nullable Access findPropertyAccess(MapperConfig<?> config, Annotated annotated) {
			JsonProperty property = annotated.getAnnotation(JsonProperty.class);
			return (property != null && property.access() == Access.READ_ONLY) ? Access.READ_WRITE : null;
		}

		@Override
		public @Nullable String findImplicitPropertyName(MapperConfig<?> config, AnnotatedMember member) {
			Field field = (member instanceof AnnotatedMethod method && method.getParameterCount() == 0)
					? ReflectionUtils.findField(member.getDeclaringClass(), member.getName()) : null;
			boolean accessor = field != null && (field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0
					&& !member.getName().matches("(hashCode|toString|is\\p{Lu}.*)");
			return accessor ? member.getName() : null;
		}

	}

}
