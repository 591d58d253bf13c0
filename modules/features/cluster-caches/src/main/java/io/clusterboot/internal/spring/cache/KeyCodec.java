package io.clusterboot.internal.spring.cache;

import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.YearMonth;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Currency;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.spring.compatibility.SpringInternal;
import org.jspecify.annotations.Nullable;

import org.springframework.cache.interceptor.SimpleKey;
import org.springframework.util.ReflectionUtils;

/**
 * Converts the key of a cache to text and back, with its types. An eviction with a key
 * that is almost right evicts nothing, so both directions verify their result with the
 * other one, and return nothing if it differs.
 * <p>
 * A key is a tree. Each node is a type followed by either a text, or the number of
 * children and the children. Each of these words has its length in front, as in
 * {@code 14:java.lang.Long2:42}. Only records and enums that this member has seen in its
 * own keys are decoded, so no class is loaded by a name from the wire.
 */
final class KeyCodec {

	static final int MAX_LENGTH = 8192;

	private static final int MAX_DEPTH = 8;

	private static final String NULL = "null";

	private static final String LIST = "list";

	private static final String SIMPLE_KEY = "key";

	/** The types whose {@code toString} is their text. */
	private static final Map<String, Function<String, Object>> SCALARS = Map.ofEntries(
			scalar(String.class, (text) -> text), scalar(Long.class, Long::valueOf),
			scalar(Integer.class, Integer::valueOf), scalar(Short.class, Short::valueOf),
			scalar(Byte.class, Byte::valueOf), scalar(Boolean.class, Boolean::valueOf),
			scalar(Character.class, (text) -> text.charAt(0)), scalar(Double.class, Double::valueOf),
			scalar(Float.class, Float::valueOf), scalar(BigInteger.class, BigInteger::new),
			scalar(BigDecimal.class, BigDecimal::new), scalar(UUID.class, UUID::fromString),
			scalar(Currency.class, Currency::getInstance), scalar(Instant.class, Instant::parse),
			scalar(Duration.class, Duration::parse), scalar(LocalDate.class, LocalDate::parse),
			scalar(LocalTime.class, LocalTime::parse), scalar(LocalDateTime.class, LocalDateTime::parse),
			scalar(OffsetDateTime.class, OffsetDateTime::parse), scalar(ZonedDateTime.class, ZonedDateTime::parse),
			scalar(YearMonth.class, YearMonth::parse));

	private final Map<Class<?>, KeyType> types = new ConcurrentHashMap<>();

	/** Empty for a name that two class loaders define. */
	private final Map<String, Optional<KeyType>> typesByName = new ConcurrentHashMap<>();

	private static Map.Entry<String, Function<String, Object>> scalar(Class<?> type, Function<String, Object> parser) {
		return Map.entry(type.getName(), parser);
	}

	/**
	 * Returns the types of a key that can travel, and notes its records and enums. The
	 * elements of a list are left out, because their number varies.
	 */
	Optional<String> shapeOf(Object key) {
		if (SCALARS.containsKey(key.getClass().getName())) {
			return Optional.of(key.getClass().getName());
		}
		return attempt(() -> {
			String text = write(key);
			return (text != null) ? readShape(CharBuffer.wrap(text)) : null;
		});
	}

	private String readShape(CharBuffer text) {
		String type = readWord(text);
		if (type.equals(NULL)) {
			return type;
		}
		String value = readWord(text);
		if (SCALARS.containsKey(type)
				|| this.typesByName.getOrDefault(type, Optional.empty()).filter(KeyType::isEnum).isPresent()) {
			return type;
		}
		StringJoiner children = new StringJoiner(",", type + "<", ">");
		for (int left = Integer.parseInt(value); left > 0; left--) {
			children.add(readShape(text));
		}
		return type.equals(LIST) ? type : children.toString();
	}

	/** Returns the text of a key, unless its copy would not be equal to it. */
	Optional<String> encode(Object key) {
		return attempt(() -> {
			String text = write(key);
			if (text == null || !isUnicode(text)) {
				return null;
			}
			Object copy = (key instanceof String) ? key : read(CharBuffer.wrap(text), 0);
			return (copy != null && copy.equals(key) && copy.hashCode() == key.hashCode()) ? text : null;
		});
	}

	/** Only a surrogate can lack its other half. */
	private static boolean isUnicode(String text) {
		for (int i = 0; i < text.length(); i++) {
			if (Character.isSurrogate(text.charAt(i))) {
				return StandardCharsets.UTF_8.newEncoder().canEncode(text);
			}
		}
		return true;
	}

	/** Returns the key of a text, unless this member would write that key differently. */
	Optional<Object> decode(String text) {
		return attempt(() -> {
			Object key = (text.length() <= MAX_LENGTH) ? read(CharBuffer.wrap(text), 0) : null;
			return (key != null && text.equals(write(key))) ? key : null;
		});
	}

	private static <T> Optional<T> attempt(Callable<@Nullable T> conversion) {
		try {
			return Optional.ofNullable(conversion.call());
		}
		// A native image throws an Error for a record without hints
		catch (Exception | Error ex) {
			Loggers.MESSAGING.debug("Cannot convert the key of a cache", ex);
			return Optional.empty();
		}
	}

	private @Nullable String write(Object key) throws ReflectiveOperationException {
		StringBuilder text = new StringBuilder(64);
		return write(key, text, 0) ? text.toString() : null;
	}

	private boolean write(@Nullable Object value, StringBuilder text, int depth) throws ReflectiveOperationException {
		if (value == null) {
			return writeWord(NULL, text);
		}
		if (SCALARS.containsKey(value.getClass().getName())) {
			return writeWord(value.getClass().getName(), text) && writeWord(value.toString(), text);
		}
		if (value instanceof Enum<?> constant) {
			return writeWord(declare(constant.getDeclaringClass()).name(), text) && writeWord(constant.name(), text);
		}
		if (value instanceof List<?> list) {
			return writeParent(LIST, list, text, depth);
		}
		if (value.getClass() == SimpleKey.class && SpringInternal.KEY_ELEMENTS.isPresentOrWarn()) {
			Object[] elements = (Object[]) Objects.requireNonNull(SpringInternal.KEY_ELEMENTS.get(value));
			return writeParent(SIMPLE_KEY, Arrays.asList(elements), text, depth);
		}
		if (value instanceof Record) {
			KeyType keyType = declare(value.getClass());
			return writeParent(keyType.name(), keyType.componentsOf(value), text, depth);
		}
		return false;
	}

	private boolean writeParent(String type, List<?> children, StringBuilder text, int depth)
			throws ReflectiveOperationException {
		if (depth == MAX_DEPTH || !writeWord(type, text) || !writeWord(Integer.toString(children.size()), text)) {
			return false;
		}
		for (Object child : children) {
			if (!write(child, text, depth + 1)) {
				return false;
			}
		}
		return true;
	}

	private static boolean writeWord(String word, StringBuilder text) {
		return word.length() <= MAX_LENGTH
				&& text.append(word.length()).append(':').append(word).length() <= MAX_LENGTH;
	}

	private @Nullable Object read(CharBuffer text, int depth) throws ReflectiveOperationException {
		String type = readWord(text);
		if (type.equals(NULL)) {
			return null;
		}
		Function<String, Object> parser = SCALARS.get(type);
		if (parser != null) {
			return parser.apply(readWord(text));
		}
		if (type.equals(LIST)) {
			return readChildren(text, depth);
		}
		if (type.equals(SIMPLE_KEY)) {
			return new SimpleKey(readChildren(text, depth).toArray());
		}
		KeyType keyType = this.typesByName.getOrDefault(type, Optional.empty())
			.orElseThrow(() -> new IllegalArgumentException("No key of this member contains " + type));
		return keyType.isEnum() ? keyType.constant(readWord(text)) : keyType.create(readChildren(text, depth));
	}

	private List<@Nullable Object> readChildren(CharBuffer text, int depth) throws ReflectiveOperationException {
		if (depth == MAX_DEPTH) {
			throw new IllegalArgumentException("The key is nested too deeply");
		}
		List<@Nullable Object> children = new ArrayList<>();
		for (int left = Integer.parseInt(readWord(text)); left > 0; left--) {
			children.add(read(text, depth + 1));
		}
		return children;
	}

	private static String readWord(CharBuffer text) {
		int digits = 0;
		while (text.charAt(digits) != ':') {
			digits++;
		}
		int end = digits + 1 + Integer.parseInt(text, 0, digits, 10);
		String word = text.subSequence(digits + 1, end).toString();
		text.position(text.position() + end);
		return word;
	}

	private KeyType declare(Class<?> type) {
		return this.types.computeIfAbsent(type, (unknown) -> {
			KeyType keyType = KeyType.of(type);
			this.typesByName.merge(keyType.name(), Optional.of(keyType), (first, second) -> Optional.empty());
			return keyType;
		});
	}

	/**
	 * A record or an enum. The name lists the components, so that another version of a
	 * record is another type.
	 */
	private record KeyType(Class<?> type, String name, List<Method> accessors) {

		static KeyType of(Class<?> type) {
			List<Method> accessors = type.isEnum() ? List.of()
					: Stream.of(type.getRecordComponents()).map(RecordComponent::getAccessor).toList();
			accessors.forEach(ReflectionUtils::makeAccessible);
			String components = accessors.stream().map(Method::getName).collect(Collectors.joining(",", "(", ")"));
			return new KeyType(type, type.getName() + components, accessors);
		}

		boolean isEnum() {
			return this.type.isEnum();
		}

		List<@Nullable Object> componentsOf(Object value) throws ReflectiveOperationException {
			List<@Nullable Object> components = new ArrayList<>();
			for (Method accessor : this.accessors) {
				components.add(accessor.invoke(value));
			}
			return components;
		}

		Object create(List<@Nullable Object> components) throws ReflectiveOperationException {
			Class<?>[] types = this.accessors.stream().map(Method::getReturnType).toArray(Class<?>[]::new);
			return ReflectionUtils.accessibleConstructor(this.type, types).newInstance(components.toArray());
		}

		Object constant(String name) {
			return Stream.of(this.type.getEnumConstants())
				.filter((constant) -> ((Enum<?>) constant).name().equals(name))
				.findFirst()
				.orElseThrow();
		}

	}

}
