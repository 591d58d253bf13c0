package io.clusterboot.simulator.run;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import io.clusterboot.simulator.cluster.SimulatedCluster;
import io.clusterboot.simulator.schedule.TimedExpectation;

/**
 * Collects the first violation of each kind, up to a limit.
 */
final class ViolationCollector {

	private static final int MAX_VIOLATIONS = 50;

	private final List<Violation> violations = new ArrayList<>();

	private final Set<String> kinds = new HashSet<>();

	private final SimulatedCluster cluster;

	ViolationCollector(SimulatedCluster cluster) {
		this.cluster = cluster;
	}

	void add(String kind, String message) {
		if (this.violations.size() < MAX_VIOLATIONS && this.kinds.add(kind)) {
			this.violations.add(new Violation(this.cluster.now(), kind, message));
		}
	}

	void add(TimedExpectation expected, String message) {
		add("expected " + expected, message);
	}

	boolean has(TimedExpectation expected) {
		return this.kinds.contains("expected " + expected);
	}

	List<Violation> all() {
		List<Violation> sorted = new ArrayList<>(this.violations);
		sorted.sort(Comparator.comparingLong(Violation::at));
		return Collections.unmodifiableList(sorted);
	}

}
