package io.clusterboot.simulator.run;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Iterator;
import java.util.List;

import io.clusterboot.NodeId;
import io.clusterboot.internal.node.ProtocolState;
import io.clusterboot.simulator.cluster.SimulatedCluster;
import io.clusterboot.simulator.cluster.SimulatedNode;
import org.jspecify.annotations.Nullable;

/**
 * Measures the time from a crash, pause or cut of a member until the last observer shows
 * the member as unreachable or removed. A member that returns earlier is not counted.
 */
final class DetectionTimer implements ProtocolStateListener {

	private final Durations durations = new Durations();

	private final List<PendingDetection> pending = new ArrayList<>();

	private final SimulatedCluster cluster;

	private final FaultOutcomes outcomes;

	DetectionTimer(SimulatedCluster cluster, FaultOutcomes outcomes) {
		this.cluster = cluster;
		this.outcomes = outcomes;
	}

	/** Starts to measure how long the observers take to detect that a member is gone. */
	void start(SimulatedNode subject, List<SimulatedNode> observers) {
		NodeId incarnation = subject.id();
		BitSet remaining = new BitSet();
		for (SimulatedNode observer : observers) {
			ProtocolState protocolState = observer.protocolState();
			boolean looks = observer != subject && !observer.isPaused() && protocolState != null
					&& protocolState.tables().members().get(incarnation) != null;
			if (looks) {
				remaining.set(observer.index());
			}
		}
		if (!remaining.isEmpty()) {
			this.pending.add(new PendingDetection(incarnation, subject.index(), this.cluster.now(), remaining));
		}
	}

	/** Stops measuring because the member is back. */
	void cancel(int subject) {
		this.pending.removeIf((detection) -> detection.subject == subject);
	}

	/** Ignores a node that is stopped or paused, and cannot detect anything. */
	void ignoreObserver(int observer) {
		this.pending.forEach((detection) -> detection.remaining.clear(observer));
		this.pending.removeIf((detection) -> detection.remaining.isEmpty());
	}

	@Override
	public void onProtocolStateChanged(SimulatedNode node, @Nullable ProtocolState before,
			@Nullable ProtocolState after) {
		if (after == null) {
			ignoreObserver(node.index());
			return;
		}
		for (Iterator<PendingDetection> iterator = this.pending.iterator(); iterator.hasNext();) {
			PendingDetection detection = iterator.next();
			boolean notices = detection.remaining.get(node.index())
					&& (after.tables().members().get(detection.incarnation) == null
							|| after.verdict().unreachable().contains(detection.incarnation));
			if (notices) {
				detection.remaining.clear(node.index());
				if (detection.remaining.isEmpty()) {
					this.durations.add(detection.since, this.cluster.now());
					this.outcomes.detected(detection.subject, detection.since, this.cluster.now());
					iterator.remove();
				}
			}
		}
	}

	/** Records all remaining members as undetected. */
	void end() {
		this.pending.forEach((detection) -> this.outcomes.undetected(detection.subject, detection.since));
	}

	Durations durations() {
		return this.durations;
	}

	private record PendingDetection(NodeId incarnation, int subject, long since, BitSet remaining) {
	}

}
