package io.clusterboot.simulator.run;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;

/**
 * Assigns measurements to faults. A measurement of a node belongs to the latest fault
 * that affected it.
 */
final class FaultOutcomes {

	private final List<Hit> hits = new ArrayList<>();

	/**
	 * Adds a fault that starts now.
	 * @param what the name of the fault in a schedule
	 * @param at the time in virtual ms
	 * @param nodes the affected nodes
	 * @param measured the nodes whose measurements belong to this fault from now on
	 */
	void began(String what, long at, List<Integer> nodes, List<Integer> measured) {
		Hit hit = new Hit(what, at, nodes.size());
		measured.forEach(hit.measured::set);
		this.hits.add(hit);
	}

	/** Records that all observers detected a change of a node. */
	void detected(int node, long since, long now) {
		note(node, since, (hit) -> hit.detection, now);
	}

	/**
	 * Records that a change of a node was not detected by all observers until the end of
	 * the run.
	 */
	void undetected(int node, long since) {
		note(node, since, (hit) -> hit.detection, Last.NEVER);
	}

	/** Records that all live nodes agreed on a change of a node. */
	void agreed(int node, long since, long now) {
		note(node, since, (hit) -> hit.agreement, now);
	}

	/**
	 * Records that the live nodes did not agree on a change of a node until the end of
	 * the run.
	 */
	void notAgreed(int node, long since) {
		note(node, since, (hit) -> hit.agreement, Last.NEVER);
	}

	private void note(int node, long since, Function<Hit, Last> which, long now) {
		for (int i = this.hits.size() - 1; i >= 0; i--) {
			Hit hit = this.hits.get(i);
			if (hit.at <= since && hit.measured.get(node)) {
				Last last = which.apply(hit);
				last.at = Math.max(last.at, now);
				return;
			}
		}
	}

	List<FaultOutcome> all() {
		return this.hits.stream()
			.map((hit) -> new FaultOutcome(hit.what, hit.at, hit.nodes, hit.detection.since(hit.at),
					hit.agreement.since(hit.at)))
			.toList();
	}

	private static final class Hit {

		private final String what;

		private final long at;

		private final int nodes;

		private final BitSet measured = new BitSet();

		private final Last detection = new Last();

		private final Last agreement = new Last();

		Hit(String what, long at, int nodes) {
			this.what = what;
			this.at = at;
			this.nodes = nodes;
		}

	}

	/** The time at which a reaction was last observed. */
	private static final class Last {

		private static final long NEVER = Long.MAX_VALUE;

		private static final long NOTHING = -1;

		private long at = NOTHING;

		@Nullable Long since(long begin) {
			return (this.at == NOTHING || this.at == NEVER) ? null : this.at - begin;
		}

	}

}
