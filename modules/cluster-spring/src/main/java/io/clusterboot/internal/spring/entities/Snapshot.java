package io.clusterboot.internal.spring.entities;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.math.BigDecimal;
import java.net.URL;
import java.nio.Buffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;

import io.clusterboot.internal.logging.Loggers;
import org.jspecify.annotations.Nullable;

import org.springframework.util.ClassUtils;
import org.springframework.util.ObjectUtils;
import org.springframework.util.ReflectionUtils;

/**
 * The values that an object contains at one moment, at any depth. It reads fields, and
 * calls only methods of the JDK, so that it loads no lazy association.
 */
final class Snapshot {

	/** Matches no snapshot. */
	static final Snapshot UNKNOWN = new Snapshot(List.of());

	/** So many elements of a primitive array count as one value. */
	private static final int CHUNK_LENGTH = 100;

	private static final ClassValue<Optional<Reader>> READERS = new ClassValue<>() {

		@Override
		protected Optional<Reader> computeValue(Class<?> type) {
			return Optional.ofNullable(readerOf(type));
		}

	};

	private final List<@Nullable Object> values;

	private Snapshot(List<@Nullable Object> values) {
		this.values = values;
	}

	/**
	 * Takes a snapshot, which is {@link #UNKNOWN} for an object that cannot be read.
	 * @param limit the number of values above which it is unknown too
	 * @param foreign tells the objects whose content does not count
	 */
	static Snapshot of(@Nullable Object root, int limit, Predicate<Object> foreign) {
		List<@Nullable Object> values = new ArrayList<>();
		IdentityHashMap<Object, Integer> positions = new IdentityHashMap<>();
		values.add(root);
		for (int i = 0; i < values.size(); i++) {
			Object value = values.get(i);
			Reader reader = (value != null) ? READERS.get(value.getClass()).orElse(null) : null;
			if (value == null || reader == null || (i > 0 && foreign.test(value))) {
				continue;
			}
			Integer first = positions.putIfAbsent(value, values.size());
			values.set(i, new Content(value.getClass(), (first != null) ? first : values.size()));
			try {
				if (first == null && !reader.read(value, values, limit - values.size())) {
					return UNKNOWN;
				}
			}
			catch (RuntimeException unreadable) {
				// as a collection that another thread changes
				Loggers.ENTITIES.debug("The content of a {} is unknown", value.getClass().getName(), unreadable);
				return UNKNOWN;
			}
		}
		return new Snapshot(values);
	}

	boolean isKnown() {
		return !this.values.isEmpty();
	}

	boolean matches(Snapshot other) {
		return isKnown() && this.values.equals(other.values);
	}

	/** Returns null for a type whose values do not change. */
	private static @Nullable Reader readerOf(Class<?> type) {
		if (type == String.class || ClassUtils.isPrimitiveWrapper(type) || Enum.class.isAssignableFrom(type)
				|| type == Chunk.class || type == URL.class || type == UUID.class || type == BigDecimal.class
				|| type.getName().startsWith("java.time.")) {
			return null;
		}
		if (type.isArray() && type.getComponentType().isPrimitive()) {
			return Snapshot::readPrimitives;
		}
		if (type.isArray()) {
			return (array, parts, room) -> add(Arrays.asList((Object[]) array), parts, room);
		}
		List<Field> fields = new ArrayList<>();
		ReflectionUtils.doWithFields(type, fields::add, (field) -> !Modifier.isStatic(field.getModifiers()));
		boolean ofJdk = fields.removeIf((field) -> isOfJdk(field.getDeclaringClass())) || isOfJdk(type);
		boolean open = fields.stream().allMatch(Field::trySetAccessible);
		return (value, parts, room) -> {
			if (!open || fields.size() > room) {
				return false;
			}
			fields.forEach((field) -> parts.add(ReflectionUtils.getField(field, value)));
			return !ofJdk || readJdk(value, parts, room - fields.size());
		};
	}

	private static boolean readPrimitives(Object array, List<@Nullable Object> parts, int room) {
		int length = Array.getLength(array);
		if (length / CHUNK_LENGTH >= room) {
			return false;
		}
		for (int at = 0; at < length; at += CHUNK_LENGTH) {
			Object copy = Array.newInstance(array.getClass().getComponentType(), Math.min(CHUNK_LENGTH, length - at));
			System.arraycopy(array, at, copy, 0, Array.getLength(copy));
			parts.add(new Chunk(copy));
		}
		return true;
	}

	private static boolean isOfJdk(Class<?> type) {
		return type.getClassLoader() == null || type.getClassLoader() == ClassLoader.getPlatformClassLoader();
	}

	private static boolean readJdk(Object value, List<@Nullable Object> parts, int room) {
		if (value instanceof Map<?, ?> map) {
			return add(map.keySet(), parts, room / 2) && add(map.values(), parts, room / 2);
		}
		if (value instanceof Collection<?> elements) {
			return add(elements, parts, room);
		}
		if (value instanceof Optional<?> optional) {
			return parts.add(optional.orElse(null));
		}
		if (value instanceof AtomicReference<?> reference) {
			return parts.add(reference.get());
		}
		if (value instanceof Map.Entry<?, ?> entry) {
			return parts.add(entry.getKey()) && parts.add(entry.getValue());
		}
		if (lengthOf(value) > room) {
			return false;
		}
		// These change without a change of their hash code
		String name = value.getClass().getName();
		boolean byText = value instanceof CharSequence || name.startsWith("java.util.concurrent.atomic.")
				|| name.endsWith("SummaryStatistics");
		return parts.add(byText ? value.toString() : value.hashCode());
	}

	/** Returns how many elements the text or the hash code of a value reads. */
	private static int lengthOf(Object value) {
		if (value instanceof CharSequence text) {
			return text.length();
		}
		if (value instanceof Buffer buffer) {
			return buffer.remaining();
		}
		if (value instanceof AtomicLongArray numbers) {
			return numbers.length();
		}
		return (value instanceof AtomicIntegerArray numbers) ? numbers.length() : 0;
	}

	private static boolean add(Collection<?> elements, List<@Nullable Object> parts, int room) {
		if (elements.size() > room) {
			return false;
		}
		parts.addAll(elements);
		return true;
	}

	/** Stands for an object, whose parts begin at a position among the values. */
	private record Content(Class<?> type, int position) {
	}

	private record Chunk(Object array) {

		@Override
		public boolean equals(@Nullable Object other) {
			return other instanceof Chunk chunk && ObjectUtils.nullSafeEquals(this.array, chunk.array);
		}

		@Override
		public int hashCode() {
			return ObjectUtils.nullSafeHashCode(this.array);
		}

	}

	private interface Reader {

		/** Adds the parts of a value, and returns false if it cannot add all. */
		boolean read(Object value, List<@Nullable Object> parts, int room);

	}

}
