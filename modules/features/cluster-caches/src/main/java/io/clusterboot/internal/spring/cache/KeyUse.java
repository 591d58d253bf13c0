package io.clusterboot.internal.spring.cache;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.clusterboot.internal.logging.Loggers;

import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;

/**
 * How one member builds the keys of a cache, and the rule for which entries of another
 * member its evictions may miss. All parts are hashes.
 *
 * @param application the name of the application
 * @param profiles its active profiles
 * @param loaders its {@code @Cacheable} methods
 * @param used the {@link KeyCodec#shapeOf shapes} of the keys that it has loaded or
 * evicted
 * @param evicted those of the keys that it has evicted
 */
record KeyUse(String application, String profiles, Set<Loader> loaders, Set<String> used, Set<String> evicted) {

	static final KeyUse UNDECLARED = of("", List.of(), List.of());

	static KeyUse of(String application, List<String> profiles, List<Loader> loaders) {
		return new KeyUse(Keys.hash(application), Keys.hash(new TreeSet<>(profiles)), Set.copyOf(loaders), Set.of(),
				Set.of());
	}

	KeyUse withShapes(Set<String> used, Set<String> evicted) {
		return new KeyUse(this.application, this.profiles, this.loaders, map(used, Keys::hash),
				map(evicted, Keys::hash));
	}

	/** Returns the shapes of this member whose entries a writer may fail to evict. */
	Set<String> missedBy(KeyUse writer) {
		boolean unfamiliar = !this.used.containsAll(writer.evicted);
		if (hasMethodChangedIn(writer) || (unfamiliar && hasMethodReplacedIn(writer))) {
			return this.used;
		}
		Set<String> missed = new HashSet<>();
		// A writer that has all these methods knows their keys, whichever it has used
		if (!this.loaders.isEmpty() && hasAllKeysIn(writer)) {
			return missed;
		}
		if (unfamiliar) {
			missed.addAll(this.used);
			missed.removeAll(writer.used);
		}
		String text = Keys.hash(String.class.getName());
		if (writer.evicted.contains(text) && isAnotherRelease(writer)) {
			missed.add(text);
		}
		return missed;
	}

	/** A shape that both members use may then belong to different methods. */
	private boolean hasMethodChangedIn(KeyUse writer) {
		return !Collections.disjoint(methodsAbsentFrom(writer), writer.methodsAbsentFrom(this));
	}

	/** The same holds for a method of another name. A profile only adds methods. */
	private boolean hasMethodReplacedIn(KeyUse writer) {
		if (!this.application.equals(writer.application)) {
			return !writer.loaders.isEmpty() && !hasAllKeysIn(writer);
		}
		return this.profiles.equals(writer.profiles) && !methodsAbsentFrom(writer).isEmpty()
				&& !writer.methodsAbsentFrom(this).isEmpty();
	}

	private List<String> methodsAbsentFrom(KeyUse other) {
		return this.loaders.stream().filter((own) -> !other.loaders.contains(own)).map(Loader::method).toList();
	}

	/** Another application or profile has other expressions even for the same keys. */
	private boolean isAnotherRelease(KeyUse writer) {
		if (!this.application.equals(writer.application) || writer.loaders.isEmpty()) {
			return false;
		}
		Set<String> methods = map(writer.loaders, Loader::method);
		Set<String> expressions = map(writer.loaders, Loader::expression);
		return this.loaders.stream()
			.filter((own) -> this.profiles.equals(writer.profiles) || methods.contains(own.method()))
			.anyMatch((own) -> !expressions.contains(own.expression()));
	}

	private boolean hasAllKeysIn(KeyUse writer) {
		Function<Loader, String> part = (loader) -> loader.expression() + "." + loader.types();
		return map(writer.loaders, part).containsAll(map(this.loaders, part));
	}

	String encode() {
		return String.join(";", this.application, this.profiles, String.join(",", map(this.loaders, Loader::encode)),
				String.join(",", this.used), String.join(",", this.evicted));
	}

	static KeyUse decode(String text) {
		String[] parts = text.split(";", -1);
		return new KeyUse(parts[0], parts[1], map(StringUtils.commaDelimitedListToSet(parts[2]), Loader::decode),
				StringUtils.commaDelimitedListToSet(parts[3]), StringUtils.commaDelimitedListToSet(parts[4]));
	}

	private static <T, R> Set<R> map(Set<T> all, Function<T, R> function) {
		return all.stream().map(function).collect(Collectors.toSet());
	}

	/**
	 * A {@code @Cacheable} method.
	 *
	 * @param method its class and name
	 * @param expression its key expression and generator
	 * @param types its parameters with their fields, from which the key is built
	 */
	record Loader(String method, String expression, String types) {

		static Loader of(Method method, String expression) {
			List<String> types = new ArrayList<>();
			for (Class<?> type : method.getParameterTypes()) {
				types.add(ClassUtils.resolvePrimitiveIfNecessary(type).getName() + fieldsOf(type));
			}
			return new Loader(Keys.hash(method.getDeclaringClass().getName() + "." + method.getName()),
					Keys.hash(expression), Keys.hash(types));
		}

		private static List<String> fieldsOf(Class<?> type) {
			try {
				return type.getName().startsWith("java.") ? List.of()
						: Stream.of(type.getDeclaredFields()).map(Field::toString).toList();
			}
			catch (LinkageError ex) {
				Loggers.MESSAGING.debug("A field of {} names a missing class", type.getName(), ex);
				return List.of();
			}
		}

		String encode() {
			return String.join("/", this.method, this.expression, this.types);
		}

		static Loader decode(String text) {
			String[] parts = text.split("/", -1);
			return new Loader(parts[0], parts[1], parts[2]);
		}

	}

}
