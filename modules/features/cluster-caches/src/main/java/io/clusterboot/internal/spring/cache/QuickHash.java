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
import java.net.URI;
import java.net.URL;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.time.ZoneId;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalAmount;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Currency;
import java.util.Date;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.UUID;

import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.spring.beans.ValueWalker;
import org.jspecify.annotations.Nullable;

import org.springframework.core.NativeDetector;
import org.springframework.util.ReflectionUtils;

/**
 * A hash of 64 bits of the parts that a {@link ValueWalker} finds in a cached value, or
 * in a key that cannot travel. Members compare these hashes, so each change of a result
 * costs loads during a rolling update.
 */
final class QuickHash {

	/** That of a value that cannot be read completely. It matches no value. */
	static final String NONE = "";

	/** Eight characters or 64 bytes count as one object. */
	static final int MAX_OBJECTS = 2_000_000;

	/** Nodes of 0.1.0-M6 compare whole hashes, and theirs begin with this prefix. */
	private static final String PREFIX = "~";

	private static final int MAX_DEPTH = 128;

	/**
	 * So many objects are read again wherever they occur, as a reference back to a parent
	 * has another meaning in each place. Further ones are read once, which bounds the
	 * time.
	 */
	private static final int READ_IN_EACH_PLACE = 2000;

	/** The types of the JDK whose {@code toString} is their content. */
	private static final List<Class<?>> TEXTS = List.of(CharSequence.class, Number.class, Boolean.class,
			Character.class, TemporalAccessor.class, TemporalAmount.class, ZoneId.class, UUID.class, Currency.class,
			Locale.class, URI.class, Class.class, URL.class, Path.class, Charset.class, BitSet.class, Method.class);

	/** These fields of a lazy association, and its transient ones, hold no data. */
	private static final Set<String> OF_SESSION = Set.of("sessionFactoryUuid", "sessionFactoryName", "readOnly",
			"componentIdType");

	/** Holds the depth of an object until its hash is known, which ends a cycle. */
	private final IdentityHashMap<Object, Long> visited = new IdentityHashMap<>();

	private final Map<Class<?>, Reader> readers = new HashMap<>();

	private final boolean ofKeys;

	private long objects;

	private long depth;

	/** The number of objects with parts that were read. */
	private int entered;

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

	/** Returns {@link #NONE} for what cannot be read completely. */
	String of(@Nullable Object value) {
		this.visited.clear();
		this.objects = 0;
		this.depth = 0;
		this.entered = 0;
		try {
			return PREFIX + Long.toHexString(hash(value));
		}
		// A field is closed, or another thread changes a collection
		catch (RuntimeException | LinkageError ex) {
			Loggers.MESSAGING.debug("Cannot compare a cached value or its key", ex);
			return NONE;
		}
	}

	private long hash(@Nullable Object value) {
		count(1);
		if (value instanceof String text) {
			return ofText(text);
		}
		if (value == null) {
			return -1;
		}
		Reader reader = this.readers.get(value.getClass());
		if (reader == null) {
			reader = readerFor(value);
			this.readers.put(value.getClass(), reader);
		}
		return reader.read(value);
	}

	private void count(int objects) {
		this.objects += objects;
		checkRoom(0);
	}

	private void checkRoom(int objects) {
		if (this.objects + objects > MAX_OBJECTS || this.depth > MAX_DEPTH) {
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
		if (type.isArray() && type.getComponentType().isPrimitive()) {
			return nested((value) -> ofPrimitives(name, value));
		}
		if (!isOfJdk(type) && !type.isArray()) {
			ValueWalker fields = ValueWalker.ofFields(fieldsOf(type));
			return nested((value) -> inOrder(name, fields.partsOf(value)));
		}
		if (sample instanceof Date) {
			return (value) -> mix(ofText(value.toString()), ((Date) value).getTime());
		}
		if (TEXTS.stream().anyMatch((text) -> text.isInstance(sample))) {
			return (value) -> mix(name, ofText(value.toString()));
		}
		ValueWalker container = ValueWalker.ofContainer(sample);
		if (container != null) {
			return readerForContainer(sample, container, name);
		}
		if (sample instanceof Serializable) {
			return nested(this::ofSerialForm);
		}
		throw new IllegalArgumentException("The content of a " + type.getName() + " is unknown");
	}

	private Reader readerForContainer(Object sample, ValueWalker walker, long name) {
		if (ValueWalker.ENTRY.equals(walker)) {
			return (value) -> {
				@Nullable Object[] parts = walker.partsOf(value);
				return mix(hash(parts[0]), hash(parts[1]));
			};
		}
		if (!(sample instanceof Collection || sample instanceof Map)) {
			return nested((value) -> inOrder(name, walker.partsOf(value)));
		}
		boolean ordered = !(sample instanceof Set || sample instanceof Map)
				|| (!this.ofKeys && sample.getClass().getSimpleName().startsWith("Linked"));
		// The class counts where the elements alone could be those of another kind
		boolean namedIfEmpty = !this.ofKeys && !(sample instanceof List);
		boolean named = namedIfEmpty && (sample instanceof SortedSet || sample instanceof SortedMap
				|| (ordered && !(sample instanceof Map)));
		return nested((value) -> {
			int size = (value instanceof Map<?, ?> map) ? map.size() : ((Collection<?>) value).size();
			checkRoom(size);
			@Nullable Object[] parts = walker.partsOf(value);
			long hash = mix(ordered ? inOrder(0, parts) : inAnyOrder(parts), -1);
			return (named || (namedIfEmpty && size == 0)) ? mix(hash, name) : hash;
		});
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

	private Reader nested(Reader reader) {
		return (value) -> {
			Long known = this.visited.putIfAbsent(value, this.depth);
			if (known != null) {
				return known;
			}
			this.depth++;
			this.entered++;
			long hash = reader.read(value);
			this.depth--;
			if (this.ofKeys || this.entered > READ_IN_EACH_PLACE) {
				this.visited.put(value, hash);
			}
			else {
				this.visited.remove(value);
			}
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
		return fields;
	}

	private long inOrder(long seed, @Nullable Object[] parts) {
		long hash = seed;
		for (Object part : parts) {
			hash = mix(hash, hash(part));
		}
		return hash;
	}

	private long inAnyOrder(@Nullable Object[] parts) {
		long hash = 0;
		for (Object part : parts) {
			hash += mix(1, hash(part));
		}
		return hash;
	}

	private long ofPrimitives(long name, Object array) {
		long hash = name;
		for (int index = 0; index < Array.getLength(array); index++) {
			hash = mix(hash, hash(Array.get(array, index)));
		}
		return hash;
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
			return Long.toHexString(hash(object));
		}

	}

	@FunctionalInterface
	private interface Reader {

		long read(Object value);

	}

}
