package io.clusterboot.internal.spring.messaging;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.math.BigDecimal;
import java.net.URL;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonIncludeProperties;
import com.fasterxml.jackson.annotation.JsonProperty.Access;
import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.spring.beans.ValueWalker;
import org.hibernate.Hibernate;
import org.hibernate.proxy.HibernateProxy;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.AnnotationIntrospector;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.introspect.AnnotatedField;
import tools.jackson.databind.introspect.AnnotatedMember;
import tools.jackson.databind.introspect.BeanPropertyDefinition;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.NullNode;
import tools.jackson.databind.ser.bean.BeanSerializerBase;
import tools.jackson.databind.util.ClassUtil;

import org.springframework.beans.BeanUtils;
import org.springframework.util.ClassUtils;

/**
 * Compares a message with its decoded copy, by the parts that a {@link ValueWalker} finds
 * in both. It skips the fields that are transient, or that the application tells Jackson
 * to ignore. An instance serves one comparison.
 */
final class Differences {

	private static final boolean HIBERNATE_PRESENT = ClassUtils.isPresent("org.hibernate.Hibernate",
			Differences.class.getClassLoader());

	/** Noting an object is slow, and records rarely form a cycle, which goes deeper. */
	private static final int UNNOTED_DEPTH = 4;

	private final JsonMapper mapper;

	/** A cache that all comparisons of a mapper share. */
	private final Map<Class<?>, Fields> fields;

	private final IdentityHashMap<Object, Object> seen = new IdentityHashMap<>(4);

	private final List<Difference> found = new ArrayList<>();

	private int depth;

	Differences(JsonMapper mapper, Map<Class<?>, Fields> fields) {
		this.mapper = mapper;
		this.fields = fields;
	}

	List<Difference> between(Object sent, Object copy) {
		tryCompare(sent, copy);
		return this.found;
	}

	/** Adds the step to the paths only of what differs, as that is rare. */
	private void comparePart(@Nullable Object sent, @Nullable Object copy, ValueWalker walker, int index) {
		int before = this.found.size();
		this.depth++;
		tryCompare(sent, copy);
		this.depth--;
		for (int i = before; i < this.found.size(); i++) {
			this.found.set(i, this.found.get(i).below(walker.stepTo(index), index));
		}
	}

	private void tryCompare(@Nullable Object sent, @Nullable Object copy) {
		try {
			compare(sent, copy);
		}
		catch (RuntimeException | LinkageError ex) {
			// Another thread changes a collection, or a native image lacks a hint.
			Loggers.MESSAGING.debug("A part of a payload cannot be compared with its copy", ex);
		}
	}

	@SuppressWarnings("ReferenceEquality")
	private void compare(@Nullable Object sent, @Nullable Object copy) {
		// Most values end here, before the slow checks for interfaces.
		if (sent == copy || isSameSimpleValue(sent, copy)) {
			return;
		}
		if (sent == null || copy == null) {
			Object present = (sent != null) ? sent : copy;
			if (!Optional.empty().equals(present) && !(present instanceof NullNode)) {
				this.found.add(Difference.of(sent, copy));
			}
			return;
		}
		Fields known = (sent.getClass() == copy.getClass()) ? this.fields.get(sent.getClass()) : null;
		if (known != null && !known.container()) {
			compareFields(sent, copy, known);
			return;
		}
		ValueWalker container = ValueWalker.ofContainer(sent);
		if (container != null && container == ValueWalker.ofContainer(copy)) {
			compareContent(sent, copy, container);
			if (container == ValueWalker.MAP || container == ValueWalker.COLLECTION) {
				compareOwnFields(sent, copy);
			}
		}
		else if (HIBERNATE_PRESENT && sent instanceof HibernateProxy && Hibernate.isInitialized(sent)) {
			compare(Hibernate.unproxy(sent), copy);
		}
		else if (sent.getClass() == copy.getClass() && !ClassUtil.isJDKClass(sent.getClass())
				&& !sent.getClass().isArray() && !(sent instanceof JsonNode || sent instanceof Enum)) {
			compareFields(sent, copy);
		}
		else if (!isSameValue(sent, copy)) {
			this.found.add(Difference.of(sent, copy));
		}
	}

	private static boolean isSameSimpleValue(@Nullable Object value, @Nullable Object copy) {
		return (value instanceof String || value instanceof Long || value instanceof Integer || value instanceof Double
				|| value instanceof BigDecimal || value instanceof UUID || value instanceof Instant
				|| value instanceof LocalDate || value instanceof LocalDateTime) && value.equals(copy);
	}

	/**
	 * Text stands in where {@code equals} is missing or asks the DNS. A {@code Date}
	 * equals a {@code Timestamp} only in one direction.
	 */
	private static boolean isSameValue(Object sent, Object copy) {
		if (sent instanceof JsonNode tree && copy instanceof JsonNode other) {
			return tree.equals((one, two) -> (one.isBigDecimal() && two.isNumber())
					? one.decimalValue().compareTo(two.decimalValue()) : one.toString().compareTo(two.toString()),
					other);
		}
		if (sent instanceof URL) {
			return sent.toString().equals(copy.toString());
		}
		return Objects.deepEquals(sent, copy) || copy.equals(sent)
				|| (sent.getClass() == copy.getClass() && !sent.getClass().isArray() && !(sent instanceof Enum)
						&& sent.hashCode() == System.identityHashCode(sent)
						&& withoutIdentity(sent).equals(withoutIdentity(copy)));
	}

	private static String withoutIdentity(Object value) {
		return value.toString().replace(Integer.toHexString(value.hashCode()), "");
	}

	/** JSON has only the elements of a class that extends one such as ArrayList. */
	private void compareOwnFields(Object sent, Object copy) {
		Class<?> parent = sent.getClass().getSuperclass();
		if (sent.getClass() == copy.getClass() && !ClassUtil.isJDKClass(sent.getClass()) && parent != Object.class
				&& ClassUtil.isJDKClass(parent) && ClassUtil.isConcrete(parent)) {
			compareFields(sent, copy);
		}
	}

	private void compareFields(Object sent, Object copy) {
		compareFields(sent, copy, this.fields.computeIfAbsent(sent.getClass(),
				(type) -> JsonCodec.inspectWriting(this.mapper, (context) -> fieldsOf(sent, context))));
	}

	@SuppressWarnings("ReferenceEquality")
	private void compareFields(Object sent, Object copy, Fields fields) {
		boolean noted = !(sent instanceof Record) || this.depth > UNNOTED_DEPTH;
		if (noted && this.seen.put(sent, copy) == copy) {
			return;
		}
		int before = this.found.size();
		@Nullable Object[] values = fields.walker().partsOf(sent);
		@Nullable Object[] others = fields.walker().partsOf(copy);
		for (int i = 0; i < values.length; i++) {
			Part part = fields.parts().get(i);
			if (!part.mayBeCache() || !sent.equals(copy)) {
				// A getter may replace null with a default, which the copy then holds.
				comparePart((values[i] == null && others[i] != null && part.getter() != null)
						? part.getter().getValue(sent) : values[i], others[i], fields.walker(), i);
			}
		}
		if (noted && this.found.size() > before) {
			// Another search in a set may meet this pair again.
			this.seen.remove(sent);
		}
	}

	private void compareContent(Object live, Object copy, ValueWalker walker) {
		@Nullable Object[] sent = walker.partsOf(live);
		@Nullable Object[] copies = walker.partsOf(copy);
		if (sent.length != copies.length) {
			this.found.add(new Difference("", "would arrive with another number of elements", 0,
					List.of(sent.length, copies.length)));
		}
		else if (copy instanceof Set || copy instanceof Map) {
			Map<@Nullable Object, @Nullable Object> unmatched = new LinkedHashMap<>();
			for (Object element : copies) {
				unmatched.put(keyOf(element), element);
			}
			for (int i = 0; i < sent.length && !unmatched.isEmpty(); i++) {
				if (unmatched.containsKey(keyOf(sent[i]))) {
					comparePart(sent[i], unmatched.remove(keyOf(sent[i])), walker, i);
				}
				else if (!removeCopyOf(sent[i], unmatched.values())) {
					// Further searches would take quadratic time.
					comparePart(sent[i], unmatched.values().iterator().next(), walker, i);
					return;
				}
			}
		}
		else {
			for (int i = 0; i < sent.length; i++) {
				comparePart(sent[i], copies[i], walker, i);
			}
		}
	}

	/** Finds the copy of an element whose class has no {@code equals}. */
	private boolean removeCopyOf(@Nullable Object element, Collection<?> unmatched) {
		int before = this.found.size();
		for (Iterator<?> candidates = unmatched.iterator(); candidates.hasNext();) {
			compare(element, candidates.next());
			if (this.found.size() == before) {
				candidates.remove();
				return true;
			}
			this.found.subList(before, this.found.size()).clear();
		}
		return false;
	}

	private static @Nullable Object keyOf(@Nullable Object element) {
		return (element instanceof Map.Entry<?, ?> entry) ? entry.getKey() : element;
	}

	/** Returns the fields of a value's class that have to arrive. */
	private static Fields fieldsOf(Object sample, SerializationContext context) {
		Class<?> type = sample.getClass();
		BeanDescription bean = context.introspectBeanDescription(context.constructType(type));
		Set<String> ignored = new HashSet<>();
		AnnotationIntrospector annotations = context.getAnnotationIntrospector();
		Consumer<AnnotatedMember> ignoreIfMarked = (member) -> {
			if (annotations.hasIgnoreMarker(context.getConfig(), member)
					|| omitsFields(member.getAnnotation(JsonIgnoreProperties.class))
					|| member.hasAnnotation(JsonIncludeProperties.class)
					|| annotations.findPropertyAccess(context.getConfig(), member) == Access.WRITE_ONLY) {
				ignored.add(stem(member.getName()));
			}
		};
		bean.getClassInfo().fields().forEach(ignoreIfMarked);
		bean.getClassInfo().memberMethods().forEach(ignoreIfMarked);
		ValueSerializer<?> writer = context.findValueSerializer(type);
		Set<String> written = new HashSet<>();
		writer.properties().forEachRemaining((property) -> written.add(property.getName()));
		Map<String, AnnotatedMember> getters = new HashMap<>();
		for (BeanPropertyDefinition property : bean.findProperties()) {
			if (property.couldSerialize()) {
				property.getAccessor().fixAccess(true);
				getters.put(stem(property.getInternalName()), property.getAccessor());
				if (writer instanceof BeanSerializerBase && !written.contains(property.getName())) {
					ignored.add(stem(property.getInternalName()));
				}
			}
		}
		List<Part> parts = new ArrayList<>();
		for (AnnotatedField member : bean.getClassInfo().fields()) {
			Field field = member.getAnnotated();
			String name = field.getName();
			if (!member.isTransient() && !name.contains("$") && !ignored.contains(stem(name))
					&& ValueWalker.canRead(field)) {
				AnnotatedMember getter = getters.get(stem(name));
				boolean value = Modifier.isFinal(field.getModifiers()) && BeanUtils.isSimpleValueType(field.getType());
				parts.add(new Part(field, getter, getter == null && !value));
			}
		}
		return new Fields(ValueWalker.ofFields(parts.stream().map(Part::field).toList()), parts,
				ValueWalker.ofContainer(sample) != null);
	}

	/** The fields of Hibernate's proxy are no content. */
	private static boolean omitsFields(@Nullable JsonIgnoreProperties declared) {
		return declared != null
				&& !Set.of("hibernateLazyInitializer", "handler").containsAll(List.of(declared.value()));
	}

	/** Returns what the names of a field and its accessors have in common. */
	private static String stem(String name) {
		return name.replaceFirst("^(get|set|is)(?=\\p{Lu})", "").toLowerCase(Locale.ROOT);
	}

	/**
	 * The fields of a class that have to arrive.
	 *
	 * @param walker reads them
	 * @param parts the fields, in its order
	 * @param container whether the class has elements too
	 */
	record Fields(ValueWalker walker, List<Part> parts, boolean container) {
	}

	/** A field that may be a cache counts only if {@code equals} sees a difference. */
	record Part(Field field, @Nullable AnnotatedMember getter, boolean mayBeCache) {
	}

	/**
	 * A difference. Two comparisons find equal ones unless the message has changed.
	 *
	 * @param path the fields that lead to it
	 * @param how what happens to the value
	 * @param position a hash of the indexes on the path
	 * @param sent the value, which may be secret
	 */
	record Difference(String path, String how, int position, @Nullable Object sent) {

		static Difference of(@Nullable Object sent, @Nullable Object copy) {
			String from = (sent != null) ? sent.getClass().getSimpleName() : "null";
			String to = (copy != null) ? copy.getClass().getSimpleName() : "null";
			// Any other value may be a new object without equals in each comparison.
			boolean comparable = sent != null && BeanUtils.isSimpleValueType(sent.getClass()) && !(sent instanceof URL);
			return new Difference("",
					from.equals(to) ? "would arrive with another value" : "would change from " + from + " to " + to, 0,
					comparable ? sent : null);
		}

		Difference below(String step, int index) {
			return new Difference(step + this.path, this.how, 31 * this.position + index, this.sent);
		}

	}

}
