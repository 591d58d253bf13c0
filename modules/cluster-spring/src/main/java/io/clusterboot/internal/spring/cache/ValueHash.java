package io.clusterboot.internal.spring.cache;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.ZoneId;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalAmount;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.Collections;
import java.util.Currency;
import java.util.Date;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

import io.clusterboot.internal.logging.Loggers;
import org.jspecify.annotations.Nullable;

import org.springframework.core.NativeDetector;

/**
 * A hash of all that a cached value contains, by which members find that their values are
 * the same. It reads fields, because {@code equals} may compare only an id, and a getter
 * may load from the database. All members must compute the same hash: this one for a
 * value within its limits, and a {@link QuickHash} for the others.
 */
final class ValueHash {

	/** That of a value that cannot be read completely. It matches no value. */
	static final String NONE = "";

	static final int MAX_OBJECTS = 2000;

	/** Of all texts and arrays of bytes. With both limits, a hash takes a few ms. */
	static final int MAX_LENGTH = 256 * 1024;

	private static final int MAX_DEPTH = 64;

	/** The types of the JDK whose {@code toString} is their content. */
	static final List<Class<?>> TEXTS = List.of(CharSequence.class, Number.class, Boolean.class, Character.class,
			TemporalAccessor.class, TemporalAmount.class, ZoneId.class, UUID.class, Currency.class, Locale.class,
			URI.class, Class.class);

	/** The objects that contain the current one, with their depths. */
	private final IdentityHashMap<Object, Integer> path = new IdentityHashMap<>();

	private final MessageDigest sha256 = MessageDigest.getInstance("SHA-256");

	private int objects;

	private long length;

	private ValueHash() throws NoSuchAlgorithmException {
	}

	static String of(@Nullable Object value) {
		try {
			return new ValueHash().hash(value);
		}
		// A field is closed, or another thread changes a collection
		catch (NoSuchAlgorithmException | IllegalAccessException | RuntimeException | LinkageError ex) {
			Loggers.MESSAGING.debug("Cannot compare a cached value", ex);
			return NONE;
		}
	}

	private String hash(@Nullable Object value) throws IllegalAccessException {
		this.length += (value instanceof byte[] bytes) ? bytes.length
				: (value instanceof String text) ? text.length() : 0;
		if (++this.objects + sizeOf(value) > MAX_OBJECTS || this.length > MAX_LENGTH || this.path.size() > MAX_DEPTH) {
			throw new IllegalArgumentException("The value is too large");
		}
		if (value == null || this.path.containsKey(value)) {
			return "^" + this.path.get(value);
		}
		this.path.put(value, this.path.size());
		String content = contentOf(value);
		this.path.remove(value);
		return Base64.getEncoder().encodeToString(this.sha256.digest(content.getBytes(StandardCharsets.UTF_8)));
	}

	/** The size of another collection may load it from the database. */
	private long sizeOf(@Nullable Object value) {
		if (value == null || this.path.containsKey(value) || !value.getClass().getName().startsWith("java.")) {
			return 0;
		}
		return (value instanceof Map<?, ?> map) ? map.size() : (value instanceof Collection<?> all) ? all.size() : 0;
	}

	@SuppressWarnings("JavaUtilDate") // it is a value of the application
	private String contentOf(Object value) throws IllegalAccessException {
		Class<?> type = value.getClass();
		if (value instanceof Enum<?> constant) {
			return constant.getDeclaringClass().getName() + ":" + constant.name();
		}
		if (value instanceof byte[] bytes) {
			return "bytes:" + Base64.getEncoder().encodeToString(this.sha256.digest(bytes));
		}
		List<String> parts = new ArrayList<>();
		if (type.isArray()) {
			for (int index = 0; index < Array.getLength(value); index++) {
				parts.add(hash(Array.get(value, index)));
			}
			return "array:" + parts;
		}
		if (!type.getName().startsWith("java.")) {
			addFields(value, type, parts);
			return type.getName() + ":" + parts;
		}
		if (value instanceof Date date) {
			return "date:" + date + ":" + date.getTime();
		}
		if (TEXTS.stream().anyMatch((text) -> text.isInstance(value))) {
			return type.getName() + ":" + value;
		}
		for (Object element : elementsOf(value)) {
			parts.add(hash(element));
		}
		boolean unordered = value instanceof Set || value instanceof Map;
		if (unordered && !type.getSimpleName().startsWith("Linked")) {
			Collections.sort(parts);
		}
		return type.getName() + ":" + parts;
	}

	private static Collection<?> elementsOf(Object value) {
		if (value instanceof Map<?, ?> map) {
			return map.entrySet()
				.stream()
				.map((entry) -> Stream.of(entry.getKey(), entry.getValue()).toList())
				.toList();
		}
		if (value instanceof Optional<?> optional) {
			return optional.stream().toList();
		}
		if (value instanceof Collection<?> collection) {
			return collection;
		}
		throw new IllegalArgumentException("The content of a " + value.getClass().getName() + " is unknown");
	}

	/** A native image may report no fields of a class that has some. */
	private void addFields(Object value, Class<?> type, List<String> parts) throws IllegalAccessException {
		if (NativeDetector.inNativeImage()) {
			throw new IllegalAccessException("The fields of " + type.getName() + " are unknown");
		}
		for (Class<?> owner = type; owner != null; owner = owner.getSuperclass()) {
			for (Field field : owner.getDeclaredFields()) {
				if (!Modifier.isStatic(field.getModifiers())) {
					field.setAccessible(true);
					parts.add(field.getName() + "=" + hash(field.get(value)));
				}
			}
		}
	}

}
