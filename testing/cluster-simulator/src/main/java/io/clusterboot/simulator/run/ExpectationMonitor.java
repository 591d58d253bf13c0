package io.clusterboot.simulator.run;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.clusterboot.NodeId;
import io.clusterboot.internal.node.ProtocolState;
import io.clusterboot.simulator.cluster.SimulatedCluster;
import io.clusterboot.simulator.cluster.SimulatedNode;
import io.clusterboot.simulator.schedule.IntervalExpectation;
import io.clusterboot.simulator.schedule.Selector;
import io.clusterboot.simulator.schedule.TimedExpectation;
import org.jspecify.annotations.Nullable;

/**
 * Monitors one {@link IntervalExpectation} during its period and reports violations.
 */
final class ExpectationMonitor implements ProtocolStateListener, DowningHistory.Observer {

	private final SimulatedCluster cluster;

	private final NodeSelection selection;

	private final ViolationCollector violations;

	private final TimedExpectation expected;

	private final Set<Integer> nodes = new HashSet<>();

	private final Set<Integer> observers = new HashSet<>();

	private final Map<Integer, Integer> detectionSteps = new HashMap<>();

	private boolean started;

	private boolean over;

	ExpectationMonitor(SimulatedCluster cluster, NodeSelection selection, ViolationCollector violations,
			TimedExpectation expected) {
		this.cluster = cluster;
		this.selection = selection;
		this.violations = violations;
		this.expected = expected;
	}

	void begin() {
		this.started = true;
		Selector of = ((IntervalExpectation) this.expected.expectation()).of();
		if (of != null) {
			this.nodes.addAll(this.selection.select(of, of.text(), List.of(), 0));
		}
		if (this.expected.expectation() instanceof IntervalExpectation.NeverUnreachable never) {
			this.observers.addAll(this.selection.select(never.seenBy(), never.seenBy().text(), List.of(), 0));
		}
		if (this.expected.until() != TimedExpectation.END) {
			this.cluster.at(this.expected.until(), () -> this.over = true);
		}
	}

	private boolean isOpen() {
		return this.started && !this.over && !this.violations.has(this.expected);
	}

	@Override
	public void onDowned(int node, NodeId incarnation, long when) {
		if (isOpen() && this.expected.expectation() instanceof IntervalExpectation.NeverDowned
				&& this.nodes.contains(node)) {
			this.violations.add(this.expected, incarnation + " was downed");
		}
	}

	@Override
	public void onProtocolStateChanged(SimulatedNode node, @Nullable ProtocolState before,
			@Nullable ProtocolState after) {
		if (after == null || !isOpen()) {
			return;
		}
		if (this.expected.expectation() instanceof IntervalExpectation.NeverReportsUnreachable) {
			checkReports(after);
			return;
		}
		if (this.expected.expectation() instanceof IntervalExpectation.NeverForms) {
			if (before == null && after.tables().members().size() == 1 && this.nodes.contains(node.index())) {
				this.violations.add(this.expected, after.self() + " has formed a cluster");
			}
			return;
		}
		List<NodeId> newlyUnreachable = newlyUnreachable(before, after);
		if (newlyUnreachable.isEmpty()) {
			return;
		}
		if (this.expected.expectation() instanceof IntervalExpectation.NeverUnreachable
				&& this.observers.contains(node.index())) {
			this.violations.add(this.expected, after.self() + " considers " + newlyUnreachable + " unreachable");
		}
		else if (this.expected.expectation() instanceof IntervalExpectation.MaxDetectionSteps limit
				&& !this.nodes.contains(node.index())
				&& this.detectionSteps.merge(node.index(), 1, Integer::sum) > limit.max()) {
			this.violations.add(this.expected, after.self() + " learns that " + newlyUnreachable
					+ " are unreachable in step " + this.detectionSteps.get(node.index()));
		}
	}

	/** Returns the monitored nodes that have just become unreachable. */
	private List<NodeId> newlyUnreachable(@Nullable ProtocolState before, ProtocolState after) {
		List<NodeId> newlyUnreachable = new ArrayList<>();
		for (NodeId id : after.verdict().unreachable()) {
			if (this.nodes.contains(SimulatedCluster.indexOf(id.address()))
					&& (before == null || !before.verdict().unreachable().contains(id))) {
				newlyUnreachable.add(id);
			}
		}
		return newlyUnreachable;
	}

	private void checkReports(ProtocolState after) {
		for (int number : this.nodes) {
			SimulatedNode observer = this.cluster.node(number);
			if (observer.isRunning()) {
				after.tables().row(observer.id()).subjects().keySet().forEach((subject) -> {
					if (after.tables().row(observer.id()).accuses(subject)) {
						this.violations.add(this.expected, observer.id() + " reports " + subject + " as unreachable");
					}
				});
			}
		}
	}

	/** Checks the limits that can be evaluated only at the end of the run. */
	void end(DowningHistory downings, Measurements measurements) {
		long until = Math.min(this.expected.until(), this.cluster.now());
		IntervalExpectation expectation = (IntervalExpectation) this.expected.expectation();
		if (expectation instanceof IntervalExpectation.Downed) {
			downed(downings, until);
		}
		else if (expectation instanceof IntervalExpectation.MaxRejoins limit) {
			for (int node : this.nodes) {
				checkLimit(downings.rejoins(node, this.expected.at(), until), limit.max(), "rejoins of node " + node);
			}
		}
		else if (expectation instanceof IntervalExpectation.MaxLeaderless limit) {
			checkLimit(measurements.serviceGaps().withoutLeader(this.expected.at(), until), limit.maxMillis(),
					"ms without an acting leader");
		}
		else if (expectation instanceof IntervalExpectation.MaxOwnerless limit) {
			checkLimit(measurements.serviceGaps().withoutOwner(this.expected.at(), until), limit.maxMillis(),
					"ms in which a singleton had no owner");
		}
		else if (expectation instanceof IntervalExpectation.MaxLeaderChanges limit) {
			checkLimit(measurements.serviceGaps().leaderChanges(this.expected.at(), until), limit.max(),
					"changes of the leader");
		}
		else if (expectation instanceof IntervalExpectation.MaxOutOfService limit) {
			checkLimit(measurements.serviceGaps().outOfService(this.expected.at(), until), limit.maxMillis(),
					"ms in which a healthy node was in no group");
		}
		else if (expectation instanceof IntervalExpectation.MaxQueue queue) {
			checkLimit(this.cluster.network().traffic().maxQueueBytes(), queue.maxBytes(), "bytes waiting on a link");
		}
		else if (expectation instanceof IntervalExpectation.MaxDistinctSizes sizes) {
			checkLimit(measurements.distinctSizes(), sizes.max(), "different cluster sizes seen");
		}
		else if (expectation instanceof IntervalExpectation.MaxAgreementTime limit) {
			checkLimit(measurements.agreement().durations().longest(this.expected.at(), until), limit.maxMillis(),
					"ms until agreement");
		}
		else if (expectation instanceof IntervalExpectation.MaxDetectionTime limit) {
			checkLimit(measurements.detection().durations().longest(this.expected.at(), until), limit.maxMillis(),
					"ms until detection");
		}
	}

	private void downed(DowningHistory downings, long until) {
		List<Integer> missing = new ArrayList<>();
		List<Integer> wrong = new ArrayList<>();
		for (int node = 0; node < this.selection.size(); node++) {
			boolean wasDowned = downings.downings(node, this.expected.at(), until) > 0;
			if (wasDowned != this.nodes.contains(node)) {
				(wasDowned ? wrong : missing).add(node);
			}
		}
		if (!missing.isEmpty() || !wrong.isEmpty()) {
			this.violations.add(this.expected, "not downed: " + missing + ", downed unexpectedly: " + wrong);
		}
	}

	private void checkLimit(long value, long max, String what) {
		if (value > max) {
			this.violations.add(this.expected, what + ": " + value + ", limit " + max);
		}
	}

}
