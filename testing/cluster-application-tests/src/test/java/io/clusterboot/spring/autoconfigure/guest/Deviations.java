package io.clusterboot.spring.autoconfigure.guest;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Collects the results that differ from a model. The run without a cluster cannot replace
 * a model: it shares the code of entities, and lacks the protections of caches.
 */
final class Deviations {

	private final Map<String, String> firstByCheck = new TreeMap<>();

	void expect(String check, Object situation, Object actual, Object right) {
		if (!right.equals(actual)) {
			this.firstByCheck.putIfAbsent(check,
					"%s: %s instead of %s, with %s%n".formatted(check, actual, right, situation));
		}
	}

	List<String> list() {
		return List.copyOf(this.firstByCheck.values());
	}

}
