package io.clusterboot.simulator.schedule;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/**
 * Reads the fields of one YAML mapping by name. {@link #rejectUnknownFields()} rejects
 * fields that were not read.
 */
final class FieldReader {

	private final YamlNode.Fields fields;

	private final Set<String> known = new HashSet<>();

	FieldReader(YamlNode.Fields fields) {
		this.fields = fields;
	}

	int line() {
		return this.fields.line();
	}

	Set<String> names() {
		return this.fields.fields().keySet();
	}

	boolean has(String name) {
		this.known.add(name);
		return this.fields.fields().containsKey(name);
	}

	String text(String name) {
		return read(name, Function.identity(), null);
	}

	String text(String name, String defaultValue) {
		return read(name, Function.identity(), defaultValue);
	}

	Selector selector(String name) {
		return read(name, Selector::parse, null);
	}

	Selector selector(String name, Selector defaultValue) {
		return read(name, Selector::parse, defaultValue);
	}

	long millis(String name) {
		return read(name, Quantities::millis, null);
	}

	/** Reads a duration that must not be negative. */
	long nonNegativeMillis(String name, long defaultValue) {
		return read(name, (text) -> notNegative(Quantities.millis(text), text), defaultValue);
	}

	long nonNegativeMillis(String name) {
		return read(name, (text) -> notNegative(Quantities.millis(text), text), null);
	}

	int number(String name, int defaultValue) {
		return read(name, FieldReader::number, defaultValue);
	}

	<T> T read(String name, Function<String, T> conversion, @Nullable T defaultValue) {
		this.known.add(name);
		YamlNode value = this.fields.fields().get(name);
		if (value == null) {
			if (defaultValue == null) {
				throw new InvalidScheduleException(line(), "'" + name + "' is missing");
			}
			return defaultValue;
		}
		return converted(name, value, conversion);
	}

	/** Reads an item whose kind is the name of exactly one of its fields. */
	<T> T oneOf(String what, Map<String, Function<FieldReader, T>> readers) {
		List<String> kinds = readers.keySet().stream().filter(names()::contains).toList();
		if (kinds.isEmpty()) {
			throw new InvalidScheduleException(line(),
					"no " + what + " found in " + names() + ", supported are " + new TreeSet<>(readers.keySet()));
		}
		if (kinds.size() > 1) {
			throw new InvalidScheduleException(line(), "an item must hold one " + what + ", not " + kinds);
		}
		return Objects.requireNonNull(readers.get(kinds.get(0))).apply(this);
	}

	private static <T> T converted(String name, YamlNode value, Function<String, T> conversion) {
		try {
			return conversion.apply(textOf(name, value));
		}
		catch (InvalidScheduleException ex) {
			throw (ex.line() > 0) ? ex : new InvalidScheduleException(value.line(), name + ": " + ex.getMessage());
		}
	}

	/**
	 * Returns the text of a value. A flow-style list such as {@code [0-9, 12]} becomes
	 * text again.
	 */
	private static String textOf(String name, YamlNode value) {
		if (value instanceof YamlNode.Text text && !text.text().isBlank()) {
			return text.text();
		}
		if (value instanceof YamlNode.Items items) {
			List<String> parts = new ArrayList<>();
			items.items().forEach((item) -> parts.add(textOf(name, item)));
			return "[" + String.join(",", parts) + "]";
		}
		throw new InvalidScheduleException(value.line(), "'" + name + "' needs a value");
	}

	<T> List<T> list(String name, Function<String, T> conversion) {
		this.known.add(name);
		YamlNode value = this.fields.fields().get(name);
		List<T> list = new ArrayList<>();
		if (value instanceof YamlNode.Items items) {
			items.items().forEach((item) -> list.add(converted(name, item, conversion)));
		}
		else if (value != null) {
			list.add(converted(name, value, conversion));
		}
		return list;
	}

	/** Reads a mapping; null if the field is missing. */
	<T> @Nullable T mapping(String name, Function<FieldReader, T> reader) {
		if (!has(name)) {
			return null;
		}
		if (this.fields.fields().get(name) instanceof YamlNode.Fields mapping) {
			return reader.apply(new FieldReader(mapping));
		}
		throw new InvalidScheduleException(lineOf(name), "'" + name + "' is a mapping");
	}

	/** Reads a list of mappings. */
	List<FieldReader> entries(String name) {
		this.known.add(name);
		YamlNode value = this.fields.fields().get(name);
		if (value == null || (value instanceof YamlNode.Text text && text.text().isEmpty())) {
			return List.of();
		}
		if (!(value instanceof YamlNode.Items items)) {
			throw new InvalidScheduleException(value.line(),
					"'" + name + "' must be a list whose items begin with '- '");
		}
		List<FieldReader> entries = new ArrayList<>();
		for (YamlNode item : items.items()) {
			if (!(item instanceof YamlNode.Fields mapping)) {
				throw new InvalidScheduleException(item.line(), "every item of '" + name + "' is a mapping");
			}
			entries.add(new FieldReader(mapping));
		}
		return entries;
	}

	/**
	 * Reads a mapping of text values. Nested names are joined with dots, as in
	 * {@code application.yml}.
	 */
	Map<String, String> map(String name) {
		this.known.add(name);
		YamlNode value = this.fields.fields().get(name);
		Map<String, String> map = new LinkedHashMap<>();
		if (value instanceof YamlNode.Fields mapping) {
			flatten("", mapping, map);
		}
		else if (value != null) {
			throw new InvalidScheduleException(value.line(), "'" + name + "' is a mapping");
		}
		return map;
	}

	int lineOf(String name) {
		YamlNode value = this.fields.fields().get(name);
		return (value != null) ? value.line() : line();
	}

	private static void flatten(String prefix, YamlNode.Fields mapping, Map<String, String> flat) {
		mapping.fields().forEach((name, value) -> {
			if (value instanceof YamlNode.Fields inner) {
				flatten(prefix + name + ".", inner, flat);
			}
			else {
				String text = textOf(name, value);
				flat.put(prefix + name, text.startsWith("[") && text.endsWith("]") && value instanceof YamlNode.Items
						? text.substring(1, text.length() - 1) : text);
			}
		});
	}

	void rejectUnknownFields() {
		for (String name : names()) {
			if (!this.known.contains(name)) {
				throw new InvalidScheduleException(lineOf(name),
						"'" + name + "' is unknown, supported are " + new TreeSet<>(this.known));
			}
		}
	}

	static int number(String text) {
		try {
			int number = Integer.parseInt(text.trim());
			if (number >= 0) {
				return number;
			}
		}
		catch (NumberFormatException ex) {
			// reported below
		}
		throw new InvalidScheduleException("'" + text + "' is not a number of 0 or more");
	}

	static boolean bool(String text) {
		return switch (text.toLowerCase(Locale.ROOT)) {
			case "true", "yes" -> true;
			case "false", "no" -> false;
			default -> throw new InvalidScheduleException("'" + text + "' is neither true nor false");
		};
	}

	static <E extends Enum<E>> E choice(Class<E> type, String text) {
		String canonical = canonical(text);
		for (E value : type.getEnumConstants()) {
			if (canonical(value.name()).equals(canonical)) {
				return value;
			}
		}
		throw new InvalidScheduleException("'" + text + "' is not one of " + names(type.getEnumConstants()));
	}

	/** Returns the names of the constants of an enum as a schedule spells them. */
	static List<String> names(Object[] constants) {
		return Stream.of(constants)
			.map((value) -> ((Enum<?>) value).name().toLowerCase(Locale.ROOT).replace('_', '-'))
			.toList();
	}

	/** Ignores case, dashes and underscores, like the relaxed binding of Spring Boot. */
	static String canonical(String name) {
		return name.trim().toLowerCase(Locale.ROOT).replace("-", "").replace("_", "");
	}

	/** Returns the field for a type: {@code clock-jump} for {@code ClockJump}. */
	static String nameOf(Class<?> type) {
		return type.getSimpleName().replaceAll("(?<=.)(?=[A-Z])", "-").toLowerCase(Locale.ROOT);
	}

	private static long notNegative(long millis, String text) {
		if (millis < 0) {
			throw new InvalidScheduleException("'" + text + "' must not be negative");
		}
		return millis;
	}

}
