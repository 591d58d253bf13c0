package io.clusterboot.internal.spring.beans;

import java.lang.reflect.Field;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntFunction;

import org.jspecify.annotations.Nullable;

import org.springframework.util.ReflectionUtils;

/**
 * Takes one kind of value apart, to find out whether two values are the same. It reads
 * fields, because {@code equals} may compare only an id, and a getter may load from the
 * database. Caches hash the parts, and the check of an event compares them with those of
 * its copy.
 */
public final class ValueWalker {

	public static final ValueWalker COLLECTION = new ValueWalker((value) -> ((Collection<?>) value).toArray(),
			ValueWalker::toElement);

	/** Its parts are its entries. */
	public static final ValueWalker MAP = new ValueWalker((value) -> ((Map<?, ?>) value).entrySet().toArray(),
			ValueWalker::toElement);

	public static final ValueWalker ENTRY = new ValueWalker((value) -> new @Nullable Object[] {
			((Map.Entry<?, ?>) value).getKey(), ((Map.Entry<?, ?>) value).getValue() },
			(index) -> (index == 0) ? ".key" : "");

	private static final ValueWalker ARRAY = new ValueWalker((value) -> (Object[]) value, ValueWalker::toElement);

	private static final ValueWalker OPTIONAL = new ValueWalker(
			(value) -> new @Nullable Object[] { ((Optional<?>) value).orElse(null) }, (index) -> "");

	private final Function<Object, @Nullable Object[]> parts;

	private final IntFunction<String> steps;

	private ValueWalker(Function<Object, @Nullable Object[]> parts, IntFunction<String> steps) {
		this.parts = parts;
		this.steps = steps;
	}

	private static String toElement(int unused) {
		return "[]";
	}

	/** Returns the walker of a container's content; null for any other value. */
	public static @Nullable ValueWalker ofContainer(Object value) {
		if (value instanceof Optional) {
			return OPTIONAL;
		}
		if (value instanceof Object[]) {
			return ARRAY;
		}
		if (value instanceof Map) {
			return MAP;
		}
		if (value instanceof Collection) {
			return COLLECTION;
		}
		return (value instanceof Map.Entry) ? ENTRY : null;
	}

	/** Whether the module of a field lets a walker read it. */
	public static boolean canRead(Field field) {
		return field.trySetAccessible();
	}

	/**
	 * Returns a walker of some fields of a class.
	 * @throws IllegalArgumentException if one of them cannot be read
	 */
	public static ValueWalker ofFields(List<Field> selected) {
		Field[] fields = selected.toArray(Field[]::new);
		for (Field field : fields) {
			if (!canRead(field)) {
				throw new IllegalArgumentException("The field " + field + " is closed");
			}
		}
		return new ValueWalker((value) -> {
			@Nullable Object[] parts = new Object[fields.length];
			for (int index = 0; index < parts.length; index++) {
				parts[index] = ReflectionUtils.getField(fields[index], value);
			}
			return parts;
		}, (index) -> "." + fields[index].getName());
	}

	/** Returns the parts of a value in their order. Do not change the array. */
	public @Nullable Object[] partsOf(Object value) {
		return this.parts.apply(value);
	}

	/** Returns what the path to a part adds to that of its value. */
	public String stepTo(int index) {
		return this.steps.apply(index);
	}

}
