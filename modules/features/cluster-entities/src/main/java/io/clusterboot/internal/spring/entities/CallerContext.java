package io.clusterboot.internal.spring.entities;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.clusterboot.messaging.UndeliveredException;
import io.clusterboot.messaging.UndeliveredException.Reason;
import io.micrometer.context.ContextRegistry;
import io.micrometer.context.ThreadLocalAccessor;
import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;

/**
 * Carries the thread-local values that the application lists from a caller to an entity.
 * Without keys, it loads no class of Micrometer.
 *
 * @param keys the keys of the accessors
 */
record CallerContext(Set<String> keys) {

	static final String PROPERTY = "clusterboot.entities.context";

	static final String SECURITY = "org.springframework.security.core.context.SecurityContext";

	CallerContext {
		keys = keys.stream().map((key) -> key.equals("security") ? SECURITY : key).collect(Collectors.toSet());
	}

	boolean hasSecurity() {
		return this.keys.contains(SECURITY);
	}

	void check() {
		if (!this.keys.isEmpty() && !EntityClass.isPresent("io.micrometer.context.ContextRegistry")) {
			throw new InvalidEntityException(PROPERTY + " needs a library", "Add io.micrometer:context-propagation");
		}
		for (String key : this.keys) {
			accessor(key);
		}
	}

	@SuppressWarnings("unchecked")
	private static ThreadLocalAccessor<Object> accessor(String key) {
		for (ThreadLocalAccessor<?> accessor : ContextRegistry.getInstance().getThreadLocalAccessors()) {
			if (key.equals(accessor.key())) {
				return (ThreadLocalAccessor<Object>) accessor;
			}
		}
		throw new InvalidEntityException(PROPERTY + " lists '" + key + "', which has no ThreadLocalAccessor",
				key.equals(SECURITY) ? "Add Spring Security" : "Register one with ContextRegistry.getInstance()");
	}

	/** Returns the values that the current thread has. */
	Map<String, Object> capture() {
		if (this.keys.isEmpty()) {
			return Map.of();
		}
		Map<String, Object> values = new HashMap<>();
		this.keys.forEach((key) -> values.compute(key, (same, absent) -> accessor(key).getValue()));
		return values;
	}

	/** Writes the field {@code context} of {@code entities.proto}. */
	Map<String, String> encode(Map<String, Object> values) {
		if (this.keys.isEmpty()) {
			return Map.of();
		}
		Map<String, String> context = new HashMap<>();
		this.keys.forEach((key) -> context.put(key,
				toParts(key, values.get(key)).map((part) -> escape(key, part)).collect(Collectors.joining(","))));
		return context;
	}

	private static Stream<?> toParts(String key, @Nullable Object value) {
		if (value instanceof Map<?, ?> map) {
			return Stream.concat(Stream.of("map"),
					map.entrySet()
						.stream()
						.filter((entry) -> entry.getValue() != null)
						.flatMap((entry) -> Stream.of(entry.getKey(), entry.getValue())));
		}
		if (value == null) {
			return Stream.empty();
		}
		return key.equals(SECURITY) ? CallerIdentity.toParts(value) : Stream.of("text", value);
	}

	private static String escape(String key, @Nullable Object part) {
		if (part instanceof String text) {
			return URLEncoder.encode(text, StandardCharsets.UTF_8);
		}
		throw new UndeliveredException(Reason.NOT_ENCODABLE, "The entity was not called: '" + key + "' of " + PROPERTY
				+ " is neither a String nor a Map of strings. Register an accessor that converts it");
	}

	private static Object decode(String key, String encoded) {
		List<String> parts = Stream.of(encoded.split(",", -1))
			.map((part) -> URLDecoder.decode(part, StandardCharsets.UTF_8))
			.toList();
		if (key.equals(SECURITY)) {
			return CallerIdentity.fromParts(parts);
		}
		if (parts.get(0).equals("text")) {
			return parts.get(1);
		}
		Assert.isTrue(parts.get(0).equals("map"), () -> "The context '" + key + "' has an unknown format");
		Map<String, String> map = new HashMap<>();
		for (int i = 1; i < parts.size(); i += 2) {
			map.put(parts.get(i), parts.get(i + 1));
		}
		return map;
	}

	/** Runs work with each key set or cleared, and then restores the thread. */
	<T extends @Nullable Object> T call(Map<String, String> context, Callable<T> work) throws Exception {
		Deque<Runnable> restores = new ArrayDeque<>(this.keys.size());
		try {
			for (String key : this.keys) {
				ThreadLocalAccessor<Object> accessor = accessor(key);
				Object before = accessor.getValue();
				String encoded = context.getOrDefault(key, "");
				if (encoded.isEmpty()) {
					accessor.setValue();
				}
				else {
					accessor.setValue(decode(key, encoded));
				}
				restores.push((before != null) ? () -> accessor.restore(before) : accessor::restore);
			}
			return work.call();
		}
		finally {
			restores.forEach(Runnable::run);
		}
	}

}
