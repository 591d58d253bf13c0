package io.clusterboot.simulator.invariant;

import io.clusterboot.internal.state.Tables;
import io.clusterboot.simulator.cluster.SimulatedNode;
import io.clusterboot.simulator.cluster.SimulationListener;

/**
 * Invariant 13: the bytes that wait on a link are bounded, and an idle cluster sends few
 * frames per node, regardless of its size.
 */
final class TrafficInvariant implements SimulationListener {

	/** The limit of a real link: four frames of the maximum size. */
	private static final long MAX_QUEUE_BYTES = 4 << 20;

	/** The time without changes after which a cluster is idle. */
	private static final long IDLE_AFTER_MS = 15_000;

	private static final long CHECK_INTERVAL_MS = 10_000;

	/**
	 * The limit per node: one probe or answer for each of twenty neighbours, doubled for
	 * other frames.
	 */
	private static final long MAX_FRAMES_PER_SECOND = 80;

	private long changedAt;

	private long checkedAt;

	private long framesAtCheck;

	@Override
	public boolean wantsSnapshots() {
		return false;
	}

	@Override
	public void onDisturbance(String what) {
		this.changedAt = Long.MAX_VALUE;
	}

	@Override
	public void onResumed(SimulatedNode node) {
		this.changedAt = node.cluster().now();
	}

	@Override
	public void onTablesChanged(SimulatedNode node, Tables before, Tables after, boolean own) {
		this.changedAt = node.cluster().now();
	}

	@Override
	public void onSettled(SimulatedNode node) {
		long now = node.cluster().now();
		if (node.cluster().network().isDisturbed()) {
			this.changedAt = now;
		}
		if (now - this.checkedAt < CHECK_INTERVAL_MS) {
			return;
		}
		long bytes = node.cluster().network().traffic().maxQueueBytes();
		if (bytes > MAX_QUEUE_BYTES) {
			throw new InvariantViolation(13, bytes + " bytes waited on one link");
		}
		long frames = node.cluster().network().traffic().frames();
		long limit = MAX_FRAMES_PER_SECOND * node.cluster().setup().nodes().size() * (now - this.checkedAt) / 1000;
		if (this.checkedAt - this.changedAt > IDLE_AFTER_MS && frames - this.framesAtCheck > limit) {
			throw new InvariantViolation(13, (frames - this.framesAtCheck) + " frames in " + (now - this.checkedAt)
					+ " ms in which nothing changed");
		}
		this.checkedAt = now;
		this.framesAtCheck = frames;
	}

}
