package io.clusterboot.simulator.run;

import java.util.HashSet;
import java.util.Set;

import io.clusterboot.ClusterId;
import io.clusterboot.NodeId;
import io.clusterboot.internal.node.ProtocolState;
import io.clusterboot.simulator.cluster.SimulatedCluster;
import io.clusterboot.simulator.cluster.SimulatedNode;
import io.clusterboot.simulator.ownership.OwnershipSimulation;
import org.jspecify.annotations.Nullable;

/**
 * Holds all measurements of a run.
 */
final class Measurements {

	private final SimulatedCluster cluster;

	private final FaultHistory faultHistory;

	private final DetectionTimer detection;

	private final AgreementTimer agreement;

	private final TrafficRate trafficRate;

	private final ServiceGaps serviceGaps;

	private final FaultOutcomes outcomes = new FaultOutcomes();

	private final RunHash hash = new RunHash();

	private final Set<Integer> sizes = new HashSet<>();

	private final Set<ClusterId> clusterIds = new HashSet<>();

	private boolean forming = true;

	private long falsePositives;

	Measurements(SimulatedCluster cluster, @Nullable OwnershipSimulation ownership, ProtocolStateMonitor stateMonitor,
			FaultHistory faultHistory) {
		this.cluster = cluster;
		this.faultHistory = faultHistory;
		this.detection = new DetectionTimer(cluster, this.outcomes);
		this.agreement = new AgreementTimer(cluster, this.outcomes);
		this.trafficRate = new TrafficRate(cluster);
		this.serviceGaps = new ServiceGaps(cluster, ownership);
		cluster.at(0, this.serviceGaps::check);
		this.agreement.onFirstAgreement(() -> this.forming = false);
		cluster.listen(this.trafficRate);
		cluster.listen(this.agreement);
		stateMonitor.addListener(this.hash);
		stateMonitor.addListener(this.detection);
		stateMonitor.addListener(this::recordSize);
		stateMonitor.addListener(this::recordClusterId);
		stateMonitor.addListener(this.agreement);
		stateMonitor.addListener(this::countFalsePositives);
	}

	private void recordSize(SimulatedNode node, @Nullable ProtocolState before, @Nullable ProtocolState after) {
		if (this.forming && after != null) {
			this.sizes.add(after.tables().members().size());
		}
	}

	private void recordClusterId(SimulatedNode node, @Nullable ProtocolState before, @Nullable ProtocolState after) {
		if (before == null && after != null) {
			this.clusterIds.add(after.clusterId());
		}
	}

	private void countFalsePositives(SimulatedNode node, @Nullable ProtocolState before,
			@Nullable ProtocolState after) {
		boolean counts = after != null && !after.verdict().unreachable().isEmpty()
				&& this.faultHistory.isNetworkUnaffected(node.index(), this.cluster.now());
		if (after == null || !counts) {
			return;
		}
		for (NodeId id : after.verdict().unreachable()) {
			boolean isNew = before == null || !before.verdict().unreachable().contains(id);
			if (isNew && isHealthy(id)) {
				this.falsePositives++;
			}
		}
	}

	private boolean isHealthy(NodeId id) {
		SimulatedNode subject = this.cluster.node(SimulatedCluster.indexOf(id.address()));
		return subject.isRunning() && subject.id().equals(id)
				&& this.faultHistory.isUnaffected(subject.index(), this.cluster.now());
	}

	/** Completes all measurements at the end of the run. */
	void end() {
		this.trafficRate.end();
		this.serviceGaps.end();
		this.detection.end();
		this.agreement.end();
	}

	FaultOutcomes outcomes() {
		return this.outcomes;
	}

	DetectionTimer detection() {
		return this.detection;
	}

	AgreementTimer agreement() {
		return this.agreement;
	}

	TrafficRate trafficRate() {
		return this.trafficRate;
	}

	ServiceGaps serviceGaps() {
		return this.serviceGaps;
	}

	RunHash hash() {
		return this.hash;
	}

	long falsePositives() {
		return this.falsePositives;
	}

	int distinctSizes() {
		return this.sizes.size();
	}

	int formedClusters() {
		return this.clusterIds.size();
	}

}
