package io.clusterboot.simulator.invariant;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import io.clusterboot.internal.state.Fingerprint;
import io.clusterboot.internal.state.MemberRecord;
import io.clusterboot.internal.state.Tables;
import io.clusterboot.simulator.cluster.SimulatedNode;
import io.clusterboot.simulator.cluster.SimulationListener;
import org.jspecify.annotations.Nullable;

/**
 * Invariants 3 and 4: merging is idempotent, commutative and associative, which is
 * sampled on states of the run. Incremental fingerprints equal recomputed ones, and equal
 * fingerprints mean equal live members.
 */
final class MergeInvariants implements SimulationListener {

	private static final int SAMPLE_INTERVAL = 50;

	private static final int MAX_FINGERPRINTS = 2000;

	private final List<Tables> samples = new ArrayList<>();

	private final Map<Fingerprint, List<MemberRecord>> content = new LinkedHashMap<>() {

		private static final long serialVersionUID = 1L;

		@Override
		protected boolean removeEldestEntry(Map.@Nullable Entry<Fingerprint, List<MemberRecord>> eldest) {
			return size() > MAX_FINGERPRINTS;
		}

	};

	private long count;

	@Override
	public boolean wantsSnapshots() {
		return false;
	}

	@Override
	public void onTablesChanged(SimulatedNode node, Tables before, Tables after, boolean own) {
		if (after.members() != before.members()) {
			List<MemberRecord> live = after.members().live();
			List<MemberRecord> known = this.content.putIfAbsent(after.members().fingerprint(), live);
			if (known != null && known != live && !known.equals(live)) {
				throw new InvariantViolation(4, "the same fingerprint stands for " + known + " and " + live);
			}
		}
		if (++this.count % SAMPLE_INTERVAL == 0) {
			if (!after.members().isConsistent()) {
				throw new InvariantViolation(4, "the fingerprint at " + node.id() + " is wrong");
			}
			this.samples.add(after);
			if (this.samples.size() == 3) {
				checkLaws(this.samples.get(0), this.samples.get(1), this.samples.get(2));
				this.samples.clear();
			}
		}
	}

	private static void checkLaws(Tables a, Tables b, Tables c) {
		if (join(a, a) != a) {
			throw new InvariantViolation(3, "merging is not idempotent");
		}
		if (!same(join(a, b), join(b, a))) {
			throw new InvariantViolation(3, "merging is not commutative");
		}
		if (!same(join(join(a, b), c), join(a, join(b, c)))) {
			throw new InvariantViolation(3, "merging is not associative");
		}
	}

	private static Tables join(Tables one, Tables other) {
		return one.merge(other.toDelta()).tables();
	}

	private static boolean same(Tables one, Tables other) {
		return one.digest().equals(other.digest()) && one.members().live().equals(other.members().live())
				&& one.members().tombstones().equals(other.members().tombstones());
	}

}
