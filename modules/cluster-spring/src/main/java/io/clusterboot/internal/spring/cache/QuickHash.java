package io.clusterboot.internal.spring.cache;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.io.UncheckedIOException;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.net.URL;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Date;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import io.clusterboot.internal.logging.Loggers;
import org.jspecify.annotations.Nullable;

import org.springframework.core.NativeDetector;
import org.springframework.util.ReflectionUtils;

/**
 * A hash of 64 bits for the values that are beyond {@link ValueHash}, and for the keys
 * that cannot travel. It also reads fields, but builds no text and reads each object
 * once.
 */
final class QuickHash {

	/** Eight characters or 64 bytes count as one object. */
	static final int MAX_OBJECTS = 2_000_000;

	/** No result of {@link ValueHash} begins with it. */
	static final String PREFIX = "~";

	private static final int MAX_DEPTH = 128;

	/** Further types of the JDK whose {@code toString} is their content. */
	private static final List<Class<?>> TEXTS = List.of(URL.class, Path.class, Charset.class, BitSet.class,
			Method.class);

	/** These fields of a lazy association, and its transient ones, hold no data. */
	private static final Set<String> OF_SESSION = Set.of("sessionFactoryUuid", "sessionFactoryName", "readOnly",
			"componentIdType");

	/** Holds the depth of an object until its hash is known, which ends a cycle. */
	private final IdentityHashMap<Object, Long> visited = new IdentityHashMap<>();

	private final Map<Class<?>, Reader> readers = new HashMap<>();

	private final boolean ofKeys;

	private long objects;

	private long depth;

	private QuickHash(boolean ofKeys) {
		this.ofKeys = ofKeys;
	}

	static QuickHash forValues() {
		return new QuickHash(false);
	}

	/** Skips transient fields, in which a key may hold a hash code of this process. */
	static QuickHash forKeys() {
		return new QuickHash(true);
	}

	/** Returns {@link ValueHash#NONE} for what cannot be read completely. */
	String of(@Nullable Object value) {
		this.visited.clear();
		this.objects = 0;
		this.depth = 0;
		try {
			return PREFIX + Long.toHexString(hash(value));
		}
		// A field is closed, or another thread changes a collection
		catch (IllegalAccessException | RuntimeException | LinkageError ex) {
			Loggers.MESSAGING.debug("Cannot compare a cached value or its key", ex);
			return ValueHash.NONE;
		}
	}

	private long hash(@Nullable Object value) throws IllegalAccessException {
		count(1);
		if (value instanceof String text) {
			return ofText(text);
		}
		return (value != null) ? this.readers.computeIfAbsent(value.getClass(), (type) -> readerFor(value)).read(value)
				: -1;
	}

	private void count(int objects) {
		this.objects += objects;
		if (this.objects > MAX_OBJECTS || this.depth > MAX_DEPTH) {
			throw new IllegalArgumentException("The value is too large");
		}
	}

	/** Returns the reader for all objects of the class of one. */
	@SuppressWarnings("JavaUtilDate") // it is a value of the application
	private Reader readerFor(Object sample) {
		Class<?> type = sample.getClass();
		long name = ofText(type.getName());
		if (sample instanceof Integer || sample instanceof Long) {
			return (value) -> mix(name, ((Number) value).longValue());
		}
		if (sample instanceof Double || sample instanceof Float) {
			return (value) -> mix(name, Double.doubleToLongBits(((Number) value).doubleValue()));
		}
		if (sample instanceof Enum) {
			return (value) -> mix(name, ofText(((Enum<?>) value).name()));
		}
		if (sample instanceof byte[]) {
			return (value) -> ofBytes(name, ByteBuffer.wrap((byte[]) value));
		}
		if (sample instanceof ByteBuffer) {
			return (value) -> ofBytes(mix(name, ((ByteBuffer) value).position()),
					((ByteBuffer) value).duplicate().rewind());
		}
		if (type.isArray()) {
			return once((value) -> ofArray(name, value));
		}
		if (!isOfJdk(type)) {
			List<Field> fields = fieldsOf(type);
			return once((value) -> ofFields(name, fields, value));
		}
		if (sample instanceof Date) {
			return (value) -> mix(ofText(value.toString()), ((Date) value).getTime());
		}
		if (Stream.concat(ValueHash.TEXTS.stream(), TEXTS.stream()).anyMatch((text) -> text.isInstance(sample))) {
			return (value) -> mix(name, ofText(value.toString()));
		}
		return readerForContainer(sample, name);
	}

	private Reader readerForContainer(Object sample, long name) {
		boolean ordered = !(sample instanceof Set || sample instanceof Map)
				|| (!this.ofKeys && sample.getClass().getSimpleName().startsWith("Linked"));
		if (sample instanceof Collection) {
			return once((value) -> ofElements((Collection<?>) value, ordered));
		}
		if (sample instanceof Map) {
			return once((value) -> ofElements(((Map<?, ?>) value).entrySet(), ordered));
		}
		if (sample instanceof Map.Entry) {
			return (value) -> mix(hash(((Map.Entry<?, ?>) value).getKey()), hash(((Map.Entry<?, ?>) value).getValue()));
		}
		if (sample instanceof Optional) {
			return once((value) -> mix(name, hash(((Optional<?>) value).orElse(null))));
		}
		if (sample instanceof Serializable) {
			return once(this::ofSerialForm);
		}
		throw new IllegalArgumentException("The content of a " + sample.getClass().getName() + " is unknown");
	}

	private static boolean isOfJdk(Class<?> type) {
		return type.getClassLoader() == null || ClassLoader.getPlatformClassLoader().equals(type.getClassLoader());
	}

	/** The fields of the JDK are closed. Nothing ever deserializes these bytes. */
	private long ofSerialForm(Object value) {
		ByteArrayOutputStream bytes = new ByteArrayOutputStream();
		try (SerialForm form = new SerialForm(bytes)) {
			form.writeObject(value);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		return ofBytes(0, ByteBuffer.wrap(bytes.toByteArray()));
	}

	private Reader once(Reader reader) {
		return (value) -> {
			Long known = this.visited.putIfAbsent(value, this.depth);
			if (known != null) {
				return known;
			}
			this.depth++;
			long hash = reader.read(value);
			this.depth--;
			this.visited.put(value, hash);
			return hash;
		};
	}

	/** A native image may report no fields of a class that has some. */
	private List<Field> fieldsOf(Class<?> type) {
		if (NativeDetector.inNativeImage()) {
			throw new IllegalArgumentException("The fields of " + type.getName() + " are unknown");
		}
		boolean ofHibernate = type.getName().startsWith("org.hibernate.");
		int skipped = Modifier.STATIC | ((this.ofKeys || ofHibernate) ? Modifier.TRANSIENT : 0);
		List<Field> fields = new ArrayList<>();
		ReflectionUtils.doWithFields(type, fields::add, (field) -> (field.getModifiers() & skipped) == 0
				&& !(ofHibernate && OF_SESSION.contains(field.getName())));
		fields.forEach(ReflectionUtils::makeAccessible);
		return fields;
	}

	private long ofFields(long name, List<Field> fields, Object value) throws IllegalAccessException {
		long hash = name;
		for (Field field : fields) {
			hash = mix(hash, hash(field.get(value)));
		}
		return hash;
	}

	private long ofArray(long name, Object array) throws IllegalAccessException {
		long hash = name;
		for (int index = 0; index < Array.getLength(array); index++) {
			hash = mix(hash, hash(Array.get(array, index)));
		}
		return hash;
	}

	private long ofElements(Collection<?> elements, boolean ordered) throws IllegalAccessException {
		long hash = 0;
		for (Object element : elements) {
			hash = ordered ? mix(hash, hash(element)) : hash + mix(1, hash(element));
		}
		return mix(hash, -1);
	}

	private long ofText(String text) {
		count(text.length() / 8);
		long hash = mix(0, text.length());
		for (int index = 0; index < text.length(); index++) {
			hash = mix(hash, text.charAt(index));
		}
		return hash;
	}

	private long ofBytes(long name, ByteBuffer bytes) {
		count(bytes.remaining() / 64);
		long hash = mix(name, bytes.remaining());
		while (bytes.hasRemaining()) {
			hash = mix(hash, (bytes.remaining() >= Long.BYTES) ? bytes.getLong() : bytes.get());
		}
		return hash;
	}

	/**
	 * Each step is reversible, so one changed part changes the result. The constants are
	 * those of SplitMix64.
	 */
	private static long mix(long hash, long part) {
		long mixed = (hash + 1) * 0x9E3779B97F4A7C15L + part;
		mixed = (mixed ^ (mixed >>> 30)) * 0xBF58476D1CE4E5B9L;
		return mixed ^ (mixed >>> 27);
	}

	/** It holds the hash of each part, so that the same rules and limits apply to it. */
	private final class SerialForm extends ObjectOutputStream {

		private boolean inside;

		SerialForm(ByteArrayOutputStream bytes) throws IOException {
			super(bytes);
			enableReplaceObject(true);
		}

		@Override
		protected Object replaceObject(Object object) {
			if (!this.inside) {
				this.inside = true;
				return object;
			}
			try {
				return Long.toHexString(hash(object));
			}
			catch (IllegalAccessException ex) {
				throw new IllegalArgumentException(ex);
			}
		}

	}

	@FunctionalInterface
	private interface Reader {

		long read(Object value) throws IllegalAccessException;

	}

}
