package io.clusterboot.internal.spring.messaging;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.messaging.Codecs;
import io.clusterboot.internal.messaging.GenericTypes;
import io.clusterboot.internal.spring.messaging.ExceptionClass.Property;
import io.clusterboot.messaging.HandlerFailedException;
import io.clusterboot.messaging.MessageCodec;
import org.jspecify.annotations.Nullable;

import org.springframework.aot.hint.ExecutableMode;
import org.springframework.aot.hint.MemberCategory;
import org.springframework.aot.hint.ReflectionHints;

/**
 * The exceptions in the {@code throws} clause of a method of a service or an entity. The
 * member that has the original {@linkplain #describe describes} it. The caller
 * {@linkplain #recreate recreates} it only as a class that its own interface declares,
 * and only if the copy has the message of the original and its value in each field.
 */
public final class DeclaredExceptions {

	/** The simple names of the classes that can stand for the original, closest first. */
	private static final String CLASSES = "classes";

	/** The whole message; absent if it is null. */
	private static final String MESSAGE = "message";

	/** Begins an encoded value, as the empty string stands for null. */
	private static final String VALUE = "=";

	private static final Map<String, String> NOT_RECREATABLE = Map.of(CLASSES, "");

	/** With these limits, the details fit into the headers of a reply. */
	private static final int MAX_BYTES = 8000;

	private static final int MAX_ENTRIES = 60;

	/** The lengths at which handlers and entities cut the message of a failure. */
	private static final Set<Integer> CUT_LENGTHS = Set.of(1024, 8192);

	private final List<Class<?>> types;

	private final Codecs codecs;

	DeclaredExceptions(Method method, Codecs codecs) {
		this.types = typesOf(method);
		this.codecs = codecs;
	}

	/** Returns the declared types, and the permitted subclasses of sealed ones. */
	private static List<Class<?>> typesOf(Method method) {
		return Stream.of(method.getExceptionTypes())
			.flatMap(DeclaredExceptions::withPermitted)
			.filter((type) -> type != RuntimeException.class)
			.toList();
	}

	private static Stream<Class<?>> withPermitted(Class<?> type) {
		return Stream.concat(Stream.of(type), type.isSealed()
				? Stream.of(type.getPermittedSubclasses()).flatMap(DeclaredExceptions::withPermitted) : Stream.empty());
	}

	/** Lets a native image describe and recreate the exceptions of a method. */
	static void registerHints(Method method, ReflectionHints hints) {
		PayloadHints payloads = new PayloadHints(hints);
		for (Class<?> type : typesOf(method)) {
			hints.registerType(type, MemberCategory.INVOKE_DECLARED_CONSTRUCTORS);
			ExceptionClass.hierarchy(type).forEach((owner) -> hints.registerType(owner));
			for (Property property : new ExceptionClass(type).properties()) {
				if (property.member() instanceof Field field) {
					hints.registerField(field);
				}
				else {
					hints.registerMethod((Method) property.member(), ExecutableMode.INVOKE);
				}
				GenericTypes.parts(property.type()).forEach(payloads::register);
			}
		}
	}

	/** Returns the declared classes that no caller can create. */
	public Stream<Class<?>> uncreatable() {
		return this.types.stream().filter((type) -> !type.isSealed() && !new ExceptionClass(type).isCreatable());
	}

	/**
	 * Whether a failure is declared. {@code throws Exception} does not cover an unchecked
	 * one, which has rolled a transaction back without restoring the fields.
	 */
	public boolean covers(Throwable failure) {
		return failure instanceof Exception && this.types.stream()
			.anyMatch((type) -> type.isInstance(failure)
					&& (!(failure instanceof RuntimeException) || RuntimeException.class.isAssignableFrom(type)));
	}

	/** Returns the class of a failure, or the declared one by which callers know it. */
	public Class<?> knownClass(Throwable failure) {
		Class<?> thrown = failure.getClass();
		return (!covers(failure) || this.types.contains(thrown)) ? thrown
				: ExceptionClass.hierarchy(thrown)
					.filter((type) -> this.types.contains(type) && new ExceptionClass(type).isCreatable())
					.findFirst()
					.orElse(thrown);
	}

	/**
	 * Returns the {@linkplain HandlerFailedException#failureDetails() details} of a
	 * failure. Only the fields of declared classes leave this member.
	 */
	public Map<String, String> describe(Throwable failure) {
		try {
			Map<String, String> details = detailsOf(failure);
			int bytes = details.entrySet()
				.stream()
				.mapToInt((entry) -> (entry.getKey() + entry.getValue()).getBytes(StandardCharsets.UTF_8).length)
				.sum();
			return (bytes <= MAX_BYTES && details.size() <= MAX_ENTRIES) ? details : NOT_RECREATABLE;
		}
		catch (RuntimeException | LinkageError ex) {
			Loggers.MESSAGING.debug("Could not describe a {} for its caller", failure.getClass().getName(), ex);
			return NOT_RECREATABLE;
		}
	}

	private Map<String, String> detailsOf(Throwable failure) {
		List<Class<?>> classes = ExceptionClass.hierarchy(failure.getClass())
			.filter((type) -> named(type.getSimpleName()).allMatch(type::equals)
					&& new ExceptionClass(type).canStandFor(failure.getClass()))
			.toList();
		Map<String, String> details = new HashMap<>();
		details.put(CLASSES, classes.stream().map(Class::getSimpleName).collect(Collectors.joining(",")));
		String message = failure.getMessage();
		if (message != null) {
			details.put(MESSAGE, message);
		}
		classes.stream()
			.filter(this.types::contains)
			.map(ExceptionClass::new)
			.filter(ExceptionClass::isCreatable)
			.limit(1)
			.flatMap((closest) -> closest.properties().stream())
			.forEach((property) -> addValue(property, failure, details));
		return details;
	}

	/** Leaves out a value that would change on its way. */
	private void addValue(Property property, Throwable failure, Map<String, String> details) {
		try {
			Object value = property.read(failure);
			String text = (value == null) ? ""
					: VALUE + Base64.getEncoder().encodeToString(codec(property).encode(value, property.type()));
			if (Objects.deepEquals(value, decode(property, text))) {
				details.put(property.name(), text);
			}
		}
		catch (ReflectiveOperationException | RuntimeException ex) {
			Loggers.MESSAGING.debug("Could not send {} of an exception to its caller", property.name(), ex);
		}
	}

	private @Nullable Object decode(Property property, String text) {
		Type type = property.type();
		return text.isEmpty() ? null
				: codec(property).decode(Base64.getDecoder().decode(text.substring(VALUE.length())), type);
	}

	private MessageCodec codec(Property property) {
		return this.codecs.of(property.type());
	}

	/**
	 * Returns a copy of the original, as the closest declared class that can be one.
	 * Otherwise returns the failure, with the reasons as its suppressed exceptions.
	 */
	public Exception recreate(HandlerFailedException failure) {
		Map<String, String> details = failure.failureDetails().containsKey(CLASSES) ? failure.failureDetails()
				: withoutDetails(failure);
		List<String> classes = List.of(details.getOrDefault(CLASSES, "").split(",", -1));
		// A superclass such as Exception already catches the failure, which tells more.
		List<Class<?>> candidates = classes.stream()
			.flatMap(this::named)
			.filter((type) -> !type.isInstance(failure) || type.getSimpleName().equals(failure.failureType()))
			.toList();
		for (Class<?> type : candidates) {
			try {
				Exception copy = create(new ExceptionClass(type), details);
				copy.addSuppressed(failure);
				return copy;
			}
			catch (ReflectiveOperationException | RuntimeException ex) {
				failure.addSuppressed(new IllegalStateException("Cannot recreate it as " + type.getName(), ex));
			}
		}
		return failure;
	}

	/**
	 * Returns what is certain of a failure that has no details, as that of a listener: no
	 * field, and not which methods a subclass overrides.
	 */
	private Map<String, String> withoutDetails(HandlerFailedException failure) {
		String message = failure.failureMessage();
		if (CUT_LENGTHS.contains(message.length())) {
			return NOT_RECREATABLE;
		}
		Stream<String> superclasses = failure.failureSuperclasses()
			.stream()
			.filter((name) -> named(name).allMatch((type) -> new ExceptionClass(type).methods().findAny().isEmpty()));
		String classes = Stream.concat(Stream.of(failure.failureType()), superclasses).collect(Collectors.joining(","));
		return message.equals("null") ? Map.of(CLASSES, classes) : Map.of(CLASSES, classes, MESSAGE, message);
	}

	private Exception create(ExceptionClass type, Map<String, String> details) throws ReflectiveOperationException {
		if (!type.isCreatable()) {
			throw new IllegalStateException("Declare a concrete exception with a constructor that takes a String");
		}
		Map<Property, @Nullable Object> values = new HashMap<>();
		for (Property property : type.properties()) {
			String text = details.get(property.name());
			if (text != null) {
				values.put(property, decode(property, text));
			}
			else if (property.isMessage()) {
				values.put(property, details.get(MESSAGE));
			}
			else {
				throw new IllegalStateException(property.name() + " has not arrived. The other member must declare "
						+ "the same class, and the value must be equal after it was encoded and decoded");
			}
		}
		return type.create(details.get(MESSAGE), values);
	}

	private Stream<Class<?>> named(String name) {
		return this.types.stream().filter((type) -> type.getSimpleName().equals(name));
	}

}
