package io.clusterboot.internal.joining;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

import io.clusterboot.NodeAddress;

/**
 * The last failure at each seed node.
 */
final class SeedFailures {

	private final Map<NodeAddress, String> problems = new TreeMap<>();

	void put(NodeAddress seed, String problem) {
		this.problems.put(seed, problem);
	}

	void clear(NodeAddress seed) {
		this.problems.remove(seed);
	}

	Set<NodeAddress> nodes() {
		return this.problems.keySet();
	}

	/** One line for each failing seed node, for operators. */
	List<String> describe(String kind) {
		return this.problems.entrySet()
			.stream()
			.map((entry) -> kind + " " + entry.getKey() + ": " + entry.getValue())
			.toList();
	}

}
