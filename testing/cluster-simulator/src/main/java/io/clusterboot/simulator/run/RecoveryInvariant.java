package io.clusterboot.simulator.run;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

import io.clusterboot.simulator.cluster.SimulatedCluster;
import io.clusterboot.simulator.invariant.InvariantViolation;
import io.clusterboot.simulator.schedule.Fault;
import io.clusterboot.simulator.schedule.NodeFault;
import io.clusterboot.simulator.schedule.Selector;
import io.clusterboot.simulator.schedule.StateExpectation;
import org.jspecify.annotations.Nullable;

/**
 * Invariant 17: once a load ends, a cluster that was whole before it is whole again
 * within 30 s. It is whole with one group, a leader, an owner for each singleton and idle
 * processors. Overloads and starts are loads. Any other fault may cost the cluster its
 * votes, and therefore ends the check until the next load.
 */
final class RecoveryInvariant {

	/** The limit with a timeout factor of 1. */
	private static final long MAX_RECOVERY_MS = 30_000;

	private static final long CHECK_INTERVAL_MS = 100;

	private final SimulatedCluster cluster;

	private final StateExpectationChecker checker;

	private final List<StateExpectation> whole = new ArrayList<>(List.of(new StateExpectation.Idle(Selector.RUNNING),
			new StateExpectation.Agreed(Selector.RUNNING), new StateExpectation.Primary(Selector.RUNNING)));

	private long otherFaultsUntil = -1;

	/** The number of the check in progress; earlier ones have ended. */
	private int check;

	private boolean checking;

	private long loadUntil;

	RecoveryInvariant(SimulatedCluster cluster, StateExpectationChecker checker, boolean ownership) {
		this.cluster = cluster;
		this.checker = checker;
		if (ownership) {
			this.whole.add(new StateExpectation.Owned(Selector.RUNNING));
		}
	}

	/** Takes a fault that is about to begin, and the end of its duration. */
	void onFault(Fault fault, long until) {
		long end = until + spreadMillis(fault);
		if (!(fault instanceof NodeFault.Overload || fault instanceof NodeFault.Start)) {
			this.otherFaultsUntil = Math.max(this.otherFaultsUntil, end);
			this.checking = false;
		}
		else if (this.checking || (this.cluster.setup().processor() != null
				&& this.cluster.now() > this.otherFaultsUntil && findMismatch() == null)) {
			this.loadUntil = this.checking ? Math.max(this.loadUntil, end) : end;
			this.checking = true;
			checkAt(this.loadUntil + CHECK_INTERVAL_MS, ++this.check);
		}
	}

	private static long spreadMillis(Fault fault) {
		if (fault instanceof NodeFault.Start start) {
			return start.spread().millis();
		}
		if (fault instanceof NodeFault.Crash crash) {
			return crash.spread().millis();
		}
		if (fault instanceof NodeFault.Leave leave) {
			return leave.spread().millis();
		}
		return (fault instanceof NodeFault.Restart restart) ? restart.spread().millis() + restart.downMillis() : 0;
	}

	private void checkAt(long time, int number) {
		this.cluster.at(time, () -> {
			if (!this.checking || number != this.check) {
				return;
			}
			String mismatch = findMismatch();
			long late = this.cluster.now() - this.loadUntil;
			if (mismatch == null) {
				this.checking = false;
			}
			else if (late >= MAX_RECOVERY_MS * this.cluster.timeoutFactor()) {
				throw new InvariantViolation(17, late + " ms after the end of the load, " + mismatch);
			}
			else {
				checkAt(time + CHECK_INTERVAL_MS, number);
			}
		});
	}

	private @Nullable String findMismatch() {
		return this.whole.stream().map(this.checker::findMismatch).filter(Objects::nonNull).findFirst().orElse(null);
	}

}
