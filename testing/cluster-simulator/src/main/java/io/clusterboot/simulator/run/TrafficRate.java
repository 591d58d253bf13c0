package io.clusterboot.simulator.run;

import java.util.BitSet;

import io.clusterboot.internal.protocol.Output;
import io.clusterboot.simulator.cluster.SimulatedCluster;
import io.clusterboot.simulator.cluster.SimulatedNode;
import io.clusterboot.simulator.cluster.SimulationListener;
import io.clusterboot.simulator.cluster.TrafficMeter;
import org.jspecify.annotations.Nullable;

/**
 * Measures the traffic that a running node sends per second.
 */
final class TrafficRate implements SimulationListener {

	private final SimulatedCluster cluster;

	private final BitSet running = new BitSet();

	private long nodeMillis;

	private long since;

	private long bytesBefore;

	private long framesBefore;

	private boolean over;

	private long bytes;

	private long frames;

	TrafficRate(SimulatedCluster cluster) {
		this.cluster = cluster;
		this.since = cluster.now();
	}

	@Override
	public boolean wantsSnapshots() {
		return false;
	}

	@Override
	public void onStarted(SimulatedNode node) {
		count();
		this.running.set(node.index());
	}

	@Override
	public void onEnded(SimulatedNode node, Output.@Nullable Terminated end) {
		if (!node.isRunning()) {
			count();
			this.running.clear(node.index());
		}
	}

	private void count() {
		if (this.over) {
			return;
		}
		this.nodeMillis += this.running.cardinality() * (this.cluster.now() - this.since);
		this.since = this.cluster.now();
	}

	void begin() {
		count();
		this.nodeMillis = 0;
		this.bytesBefore = traffic().bytes();
		this.framesBefore = traffic().frames();
	}

	/** Ends the measurement. */
	void end() {
		if (!this.over) {
			count();
			this.bytes = traffic().bytes() - this.bytesBefore;
			this.frames = traffic().frames() - this.framesBefore;
			this.over = true;
		}
	}

	double bytesPerNodePerSecond() {
		return perSecond(this.bytes);
	}

	double framesPerNodePerSecond() {
		return perSecond(this.frames);
	}

	private double perSecond(long amount) {
		return (this.nodeMillis > 0) ? Math.round(amount * 100_000.0 / this.nodeMillis) / 100.0 : 0;
	}

	private TrafficMeter traffic() {
		return this.cluster.network().traffic();
	}

}
