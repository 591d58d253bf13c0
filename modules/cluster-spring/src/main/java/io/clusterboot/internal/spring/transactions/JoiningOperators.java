package io.clusterboot.internal.spring.transactions;

import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;

import org.springframework.aot.hint.MemberCategory;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.util.ReflectionUtils;

/**
 * The operators with several inputs, of which Reactor flattens a chain into one, unless
 * they are wrapped. They name no parent, so only their fields show their inputs.
 */
final class JoiningOperators {

	private static final Set<String> NAMES = Stream
		.of("MonoIgnoreThen", "MonoWhen", "MonoZip", "MonoDelayUntil", "MonoFirstWithSignal", "FluxConcatArray",
				"FluxMerge", "FluxMergeComparing", "FluxZip", "FluxFirstWithSignal")
		.map("reactor.core.publisher."::concat)
		.collect(Collectors.toUnmodifiableSet());

	private static final Map<Class<?>, List<Field>> FIELDS = new ConcurrentHashMap<>();

	private JoiningOperators() {
	}

	static boolean includes(Object operator) {
		return NAMES.contains(operator.getClass().getName());
	}

	/**
	 * Reactor delays the errors of an appended source only if it can flatten the chain.
	 */
	static boolean delaysErrors(Object operator) {
		Field flag = ReflectionUtils.findField(operator.getClass(), "delayError");
		return flag != null
				&& (!flag.trySetAccessible() || Boolean.TRUE.equals(ReflectionUtils.getField(flag, operator)));
	}

	/** Returns null if the fields are not readable. */
	static @Nullable List<Object> inputsOf(Object operator) {
		List<Field> fields = FIELDS.computeIfAbsent(operator.getClass(), JoiningOperators::fieldsOf);
		List<Object> inputs = new ArrayList<>();
		for (Field field : fields) {
			Object value = ReflectionUtils.getField(field, operator);
			if (value instanceof Object[] several) {
				Collections.addAll(inputs, several);
			}
			else if (value != null) {
				inputs.add(value);
			}
		}
		return fields.isEmpty() ? null : inputs;
	}

	private static List<Field> fieldsOf(Class<?> type) {
		return Stream.of(type.getDeclaredFields())
			.filter((field) -> Publisher.class.isAssignableFrom(field.getType())
					|| Publisher[].class.isAssignableFrom(field.getType()))
			.filter(Field::trySetAccessible)
			.toList();
	}

	/** Lets a native image read the fields. Reactor may be absent. */
	static final class Hints implements RuntimeHintsRegistrar {

		@Override
		public void registerHints(RuntimeHints hints, @Nullable ClassLoader loader) {
			NAMES.forEach((name) -> hints.reflection()
				.registerTypeIfPresent(loader, name, MemberCategory.ACCESS_DECLARED_FIELDS));
		}

	}

}
