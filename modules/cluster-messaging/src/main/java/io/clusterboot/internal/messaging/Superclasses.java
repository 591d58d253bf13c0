package io.clusterboot.internal.messaging;

import java.util.List;
import java.util.Map;
import java.util.StringJoiner;

/**
 * The header of a failure that names the superclasses of the handler's exception, the
 * closest first. It lets a caller choose a declared exception without loading a class.
 */
final class Superclasses {

	private static final String HEADER = "superclasses";

	/** More distant ones are left out, so that the names always fit into a header. */
	private static final int MAX_LENGTH = 512;

	private Superclasses() {
	}

	static Map<String, String> toHeaders(Throwable failure) {
		StringJoiner names = new StringJoiner(",");
		Class<?> type = failure.getClass().getSuperclass();
		while (type != null && type != Object.class && names.length() + type.getSimpleName().length() < MAX_LENGTH) {
			names.add(type.getSimpleName());
			type = type.getSuperclass();
		}
		return Map.of(HEADER, names.toString());
	}

	static List<String> fromHeaders(Map<String, String> headers) {
		String names = headers.getOrDefault(HEADER, "");
		return names.isEmpty() ? List.of() : List.of(names.split(",", -1));
	}

}
