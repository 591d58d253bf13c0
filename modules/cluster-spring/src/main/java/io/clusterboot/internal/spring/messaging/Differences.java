package io.clusterboot.internal.spring.messaging;

import java.io.OutputStream;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.net.URL;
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
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonIncludeProperties;
import com.fasterxml.jackson.annotation.JsonProperty.Access;
import org.hibernate.Hibernate;
import org.hibernate.proxy.HibernateProxy;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.AnnotationIntrospector;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.SerializationContext;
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
 * Compares a message with its decoded copy, field by field, because {@code equals} may be
 * missing or look only at an id. It skips the fields that are transient, or that the
 * application tells Jackson to ignore.
 */
final class Differences {

	private static final boolean HIBERNATE_PRESENT = ClassUtils.isPresent("org.hibernate.Hibernate",
			Differences.class.getClassLoader());

	private final Map<Class<?>, List<Part>> parts = new ConcurrentHashMap<>();

	private final JsonMapper mapper;

	Differences(JsonMapper mapper) {
		this.mapper = mapper;
	}

	/** Returns a certain difference if there is one, or else any. */
	@Nullable Difference between(Object sent, Object copy) {
		try {
			return compare(sent, copy, new IdentityHashMap<>(4));
		}
		catch (RuntimeException ex) {
			// Another thread changes a collection, or an equals fails
			return new Difference("", "cannot be compared: " + ex.getClass().getName(), false);
		}
	}

	@SuppressWarnings("ReferenceEquality")
	private @Nullable Difference compare(@Nullable Object sent, @Nullable Object copy, Map<Object, Object> seen) {
		// Most values end here, before the slow checks for interfaces.
		if (sent == copy
				|| ((sent instanceof String || sent instanceof Long || sent instanceof Integer) && sent.equals(copy))) {
			return null;
		}
		if (sent == null || copy == null) {
			Object present = (sent != null) ? sent : copy;
			return (Optional.empty().equals(present) || present instanceof NullNode) ? null : Difference.of(sent, copy);
		}
		if (sent instanceof Optional<?> optional && copy instanceof Optional<?> other) {
			return compare(optional.orElse(null), other.orElse(null), seen);
		}
		if (sent instanceof Map<?, ?> map && copy instanceof Map<?, ?> other) {
			return withOwnFields(compareUnordered(map.entrySet(), other.entrySet(), seen), sent, copy, seen);
		}
		if (sent instanceof Map.Entry<?, ?> entry && copy instanceof Map.Entry<?, ?> other) {
			Difference key = compare(entry.getKey(), other.getKey(), seen);
			return worse(worse(null, key, ".key", true), compare(entry.getValue(), other.getValue(), seen), "", true);
		}
		if (sent instanceof Collection<?> elements && copy instanceof Collection<?> other) {
			return withOwnFields((other instanceof Set) ? compareUnordered(elements, other, seen)
					: compareOrdered(elements.toArray(), other.toArray(), seen), sent, copy, seen);
		}
		if (sent instanceof Object[] elements && copy instanceof Object[] other) {
			return compareOrdered(elements, other, seen);
		}
		if (HIBERNATE_PRESENT && sent instanceof HibernateProxy && Hibernate.isInitialized(sent)) {
			return compare(Hibernate.unproxy(sent), copy, seen);
		}
		if (sent.getClass() != copy.getClass() || ClassUtil.isJDKClass(sent.getClass()) || sent.getClass().isArray()
				|| sent instanceof JsonNode || sent instanceof Enum) {
			return isSameValue(sent, copy) ? null : Difference.of(sent, copy);
		}
		return (seen.put(sent, copy) != copy) ? compareFields(sent, copy, seen) : null;
	}

	/** JSON has only the elements of a subclass. Its fields may merely hold them. */
	@SuppressWarnings("ReferenceEquality")
	private @Nullable Difference withOwnFields(@Nullable Difference ofElements, Object sent, Object copy,
			Map<Object, Object> seen) {
		boolean subclass = sent.getClass() == copy.getClass() && !ClassUtil.isJDKClass(sent.getClass());
		return (subclass && seen.put(sent, copy) != copy)
				? worse(ofElements, compareFields(sent, copy, seen), "", false) : ofElements;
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

	private @Nullable Difference compareFields(Object sent, Object copy, Map<Object, Object> seen) {
		Difference worst = null;
		for (Part part : this.parts.computeIfAbsent(sent.getClass(), this::partsOf)) {
			Difference difference;
			try {
				Object value = part.field().get(sent);
				Object other = part.field().get(copy);
				// A getter may replace null with a default, which the copy then holds.
				difference = compare((value == null && other != null && part.getter() != null)
						? part.getter().getValue(sent) : value, other, seen);
			}
			catch (IllegalAccessException | LinkageError ex) {
				// A native image has no hint for the field.
				difference = new Difference("", "cannot be compared: " + ex, false);
			}
			worst = worse(worst, difference, part.step(), part.certain());
		}
		if (worst != null && worst.certain()) {
			// Another search in a set may meet this pair again.
			seen.remove(sent);
		}
		return worst;
	}

	private @Nullable Difference compareOrdered(Object[] sent, Object[] copy, Map<Object, Object> seen) {
		Difference worst = (sent.length != copy.length) ? Difference.SIZE : null;
		for (int i = 0; i < Math.min(sent.length, copy.length); i++) {
			worst = worse(worst, compare(sent[i], copy[i], seen), "[]", true);
		}
		return worst;
	}

	/** Finds the copy of each element by its key, or else by its content. */
	private @Nullable Difference compareUnordered(Collection<?> sent, Collection<?> copy, Map<Object, Object> seen) {
		if (sent.size() != copy.size()) {
			return Difference.SIZE;
		}
		Map<@Nullable Object, @Nullable Object> unmatched = new LinkedHashMap<>();
		copy.forEach((element) -> unmatched.put(keyOf(element), element));
		Difference worst = null;
		for (Object element : sent) {
			Difference best = unmatched.containsKey(keyOf(element))
					? compare(element, unmatched.remove(keyOf(element)), seen) : match(element, unmatched, seen);
			worst = worse(worst, best, "[]", true);
			if (worst != null && worst.certain()) {
				break;
			}
		}
		return worst;
	}

	private @Nullable Difference match(@Nullable Object element, Map<?, ?> unmatched, Map<Object, Object> seen) {
		Difference first = null;
		for (Iterator<?> candidates = unmatched.values().iterator(); candidates.hasNext();) {
			Difference difference = compare(element, candidates.next(), seen);
			if (difference == null || !difference.certain()) {
				candidates.remove();
				return difference;
			}
			first = (first != null) ? first : difference;
		}
		return first;
	}

	private static @Nullable Object keyOf(@Nullable Object element) {
		return (element instanceof Map.Entry<?, ?> entry) ? entry.getKey() : element;
	}

	private static @Nullable Difference worse(@Nullable Difference known, @Nullable Difference next, String step,
			boolean certain) {
		return (next == null || (known != null && (known.certain() || !(certain && next.certain())))) ? known
				: new Difference(step + next.path(), next.how(), certain && next.certain());
	}

	private List<Part> partsOf(Class<?> type) {
		try (JsonGenerator generator = this.mapper.createGenerator(OutputStream.nullOutputStream())) {
			SerializationContext context = (SerializationContext) generator.objectWriteContext();
			BeanDescription bean = context.introspectBeanDescription(context.constructType(type));
			Set<String> ignored = ignoredIn(bean, context);
			Map<String, AnnotatedMember> getters = new HashMap<>();
			for (BeanPropertyDefinition property : bean.findProperties()) {
				AnnotatedMember getter = property.getAccessor();
				if (getter != null) {
					getter.fixAccess(false);
					getters.put(stem(property.getInternalName()), getter);
				}
			}
			List<Part> found = new ArrayList<>();
			for (AnnotatedField member : bean.getClassInfo().fields()) {
				Field field = member.getAnnotated();
				String name = field.getName();
				if (!member.isTransient() && !name.contains("$") && !ignored.contains(stem(name))
						&& field.trySetAccessible()) {
					AnnotatedMember getter = getters.get(stem(name));
					boolean certain = (getter != null)
							? !getter.hasAnnotation(JsonIgnoreProperties.class)
									&& !getter.hasAnnotation(JsonIncludeProperties.class)
							: Modifier.isFinal(field.getModifiers()) && BeanUtils.isSimpleValueType(field.getType());
					found.add(new Part(field, getter, "." + name, certain));
				}
			}
			return found;
		}
	}

	/** Returns the members that are marked, and the properties that are not written. */
	private static Set<String> ignoredIn(BeanDescription bean, SerializationContext context) {
		Set<String> ignored = new HashSet<>();
		AnnotationIntrospector annotations = context.getAnnotationIntrospector();
		Consumer<AnnotatedMember> addIfMarked = (member) -> {
			if (annotations.hasIgnoreMarker(context.getConfig(), member)
					|| annotations.findPropertyAccess(context.getConfig(), member) == Access.WRITE_ONLY) {
				ignored.add(stem(member.getName()));
			}
		};
		bean.getClassInfo().fields().forEach(addIfMarked);
		bean.getClassInfo().memberMethods().forEach(addIfMarked);
		if (context.findValueSerializer(bean.getType()) instanceof BeanSerializerBase serializer) {
			Set<String> written = new HashSet<>();
			serializer.properties().forEachRemaining((property) -> written.add(property.getName()));
			bean.findProperties()
				.stream()
				.filter((property) -> property.couldSerialize() && !written.contains(property.getName()))
				.forEach((property) -> ignored.add(stem(property.getInternalName())));
		}
		return ignored;
	}

	/** Returns what the names of a field and its accessors have in common. */
	private static String stem(String name) {
		return name.replaceFirst("^(get|set|is)(?=\\p{Lu})", "").toLowerCase(Locale.ROOT);
	}

	private record Part(Field field, @Nullable AnnotatedMember getter, String step, boolean certain) {
	}

	/**
	 * A difference. It contains no value, as that may be secret.
	 *
	 * @param path the fields that lead to it
	 * @param how what happens to the value
	 * @param certain false inside a field that Jackson does not see, and that may be a
	 * cache because it is not a final, simple value
	 */
	record Difference(String path, String how, boolean certain) {

		static final Difference SIZE = new Difference("", "would arrive with another number of elements", true);

		static Difference of(@Nullable Object sent, @Nullable Object copy) {
			String from = (sent != null) ? sent.getClass().getSimpleName() : "null";
			String to = (copy != null) ? copy.getClass().getSimpleName() : "null";
			return new Difference("",
					from.equals(to) ? "would arrive with another value" : "would change from " + from + " to " + to,
					true);
		}

	}

}
