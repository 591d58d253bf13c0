package io.clusterboot.internal.spring.messaging;

import java.io.OutputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.logging.Notices;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.BeanDeserializerBuilder;
import tools.jackson.databind.deser.DeserializationProblemHandler;
import tools.jackson.databind.deser.SettableBeanProperty;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.deser.bean.BeanDeserializerBase;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.BeanPropertyWriter;

/**
 * Notices and logs that a field was probably renamed: a received object has a field that
 * its class does not know, and lacks one that the class would have sent. Jackson names
 * the unknown fields while it reads, so JSON without any is not examined.
 */
final class Renamings {

	/** Bounds the memory, as the names may be the keys of a sender's map. */
	private static final int MAX_EXAMINED = 10_000;

	/** What the read on this thread has skipped, with the deserializer that did so. */
	private static final ThreadLocal<@Nullable Map<Unknown, BeanDeserializerBase>> SKIPPED = new ThreadLocal<>();

	private final Notices notices = new Notices();

	private final Set<Unknown> examined = ConcurrentHashMap.newKeySet();

	private final Map<Class<?>, Class<?>> builtBy = new ConcurrentHashMap<>();

	private final Map<Class<?>, Map<String, Sent>> sentFields = new ConcurrentHashMap<>();

	private final JsonMapper mapper;

	Renamings(JsonMapper mapper) {
		this.mapper = mapper;
	}

	/** Builds a mapper whose reads can be reported, until {@link #endRead}. */
	JsonMapper watch(JsonMapper.Builder copy) {
		return copy.addHandler(new UnknownFields())
			.addModule(new SimpleModule("clusterboot-renamings").setDeserializerModifier(new Beans()))
			.build();
	}

	/** Examines the unknown fields of this read that no earlier one had. */
	void reportNew(byte[] json) {
		Map<Unknown, BeanDeserializerBase> skipped = SKIPPED.get();
		if (skipped != null && !this.examined.containsAll(skipped.keySet()) && this.examined.size() < MAX_EXAMINED) {
			this.examined.addAll(skipped.keySet());
			reportAll(json);
		}
	}

	/** Examines this read, and returns whether a field may be renamed. */
	boolean reportAll(byte[] json) {
		Map<Unknown, BeanDeserializerBase> skipped = SKIPPED.get();
		if (skipped == null) {
			return false;
		}
		Map<String, List<JsonNode>> objects = new HashMap<>();
		try {
			index(this.mapper.reader().withoutRootName().readTree(json), objects);
		}
		catch (JacksonException ex) {
			// A skipped value can exceed a limit of the parser.
			Loggers.MESSAGING.debug("A message cannot be examined for renamed fields", ex);
			return true;
		}
		boolean found = false;
		for (Map.Entry<Unknown, BeanDeserializerBase> entry : skipped.entrySet()) {
			found |= report(entry.getKey(), entry.getValue(), objects.getOrDefault(entry.getKey().name(), List.of()));
		}
		return found;
	}

	void endRead() {
		SKIPPED.set(null);
	}

	/** Lists each object under the names of its fields. */
	private static void index(JsonNode node, Map<String, List<JsonNode>> objects) {
		node.propertyNames().forEach((name) -> objects.computeIfAbsent(name, (key) -> new ArrayList<>()).add(node));
		node.forEach((child) -> index(child, objects));
	}

	/**
	 * Jackson does not tell which object had the unknown field. Of all that have such a
	 * field, the one that fits the class best counts.
	 */
	private boolean report(Unknown unknown, BeanDeserializerBase bean, List<JsonNode> candidates) {
		Map<String, Sent> sent = sentFields(unknown.type());
		List<String> lacking = candidates.stream()
			.map((object) -> lacking(object, bean, sent.keySet()))
			.reduce((best, next) -> (next.size() < best.size()) ? next : best)
			.orElse(List.of());
		if (lacking.isEmpty()) {
			return false;
		}
		boolean probable = lacking.stream().anyMatch((name) -> sent.get(name) == Sent.ALWAYS);
		this.notices.logOnce(probable ? Level.WARN : Level.INFO, "messaging.json-renamed", unknown.type().getName(),
				"A field of a message may have been renamed: " + unknown.type().getName() + " has arrived with '"
						+ unknown.name() + "' and without " + lacking
						+ ". The sent value does not arrive. Keep the former name with @JsonProperty. "
						+ "If the fields are unrelated, name the sent one in @JsonIgnoreProperties");
		return true;
	}

	private List<String> lacking(JsonNode object, BeanDeserializerBase bean, Set<String> sent) {
		List<String> lacking = new ArrayList<>();
		bean.properties().forEachRemaining((field) -> {
			if (sent.contains(field.getName()) && !has(object, field, bean.isCaseInsensitive())) {
				lacking.add(field.getName());
			}
		});
		return lacking;
	}

	private boolean has(JsonNode object, SettableBeanProperty field, boolean inAnyCase) {
		return object.has(field.getName())
				|| (inAnyCase && object.propertyNames().stream().anyMatch(field.getName()::equalsIgnoreCase))
				|| field.findAliases(this.mapper.deserializationConfig())
					.stream()
					.anyMatch((alias) -> object.has(alias.getSimpleName()));
	}

	/** Returns the fields that a sender with the same class and settings writes. */
	private Map<String, Sent> sentFields(Class<?> type) {
		Map<String, Sent> known = this.sentFields.get(type);
		return (known != null) ? known : this.sentFields.computeIfAbsent(type, this::findSentFields);
	}

	private Map<String, Sent> findSentFields(Class<?> type) {
		Map<String, Sent> fields = new HashMap<>();
		try (JsonGenerator generator = this.mapper.createGenerator(OutputStream.nullOutputStream())) {
			((SerializationContext) generator.objectWriteContext()).findValueSerializer(type)
				.properties()
				.forEachRemaining((field) -> fields.put(field.getName(),
						(field instanceof BeanPropertyWriter writer && !writer.willSuppressNulls()) ? Sent.ALWAYS
								: Sent.UNLESS_EMPTY));
		}
		catch (RuntimeException | LinkageError ex) {
			// A class that is only received need not be writable.
			Loggers.MESSAGING.debug("{} cannot be examined for renamed fields", type.getName(), ex);
		}
		return fields;
	}

	private enum Sent {

		ALWAYS, UNLESS_EMPTY

	}

	private record Unknown(Class<?> type, String name) {
	}

	/** Only takes notes, and leaves the decision to the settings of the mapper. */
	private final class UnknownFields extends DeserializationProblemHandler {

		@Override
		public boolean handleUnknownProperty(DeserializationContext context, JsonParser parser,
				@Nullable ValueDeserializer<?> deserializer, Object beanOrClass, String name) {
			if (deserializer instanceof BeanDeserializerBase bean) {
				Class<?> type = Renamings.this.builtBy.getOrDefault(bean.handledType(), bean.handledType());
				// The same class also sends derived values, and ids such as "@type".
				if (!sentFields(type).containsKey(name) && !name.startsWith("@")) {
					Map<Unknown, BeanDeserializerBase> skipped = SKIPPED.get();
					if (skipped == null) {
						skipped = new LinkedHashMap<>();
						SKIPPED.set(skipped);
					}
					skipped.put(new Unknown(type, name), bean);
				}
			}
			return false;
		}

	}

	/** Covers the classes that have a builder, or ignore all unknown fields. */
	private final class Beans extends ValueDeserializerModifier {

		@Override
		public BeanDeserializerBuilder updateBuilder(DeserializationConfig config, BeanDescription.Supplier bean,
				BeanDeserializerBuilder builder) {
			if (builder.getBuildMethod() != null) {
				Renamings.this.builtBy.put(bean.getBeanClass(), builder.getBuildMethod().getRawReturnType());
			}
			boolean skipsThemAnyway = !config.isEnabled(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
					&& Renamings.this.mapper.deserializationConfig().getProblemHandlers() == null;
			if (skipsThemAnyway) {
				builder.setIgnoreUnknownProperties(false);
			}
			return builder;
		}

	}

}
