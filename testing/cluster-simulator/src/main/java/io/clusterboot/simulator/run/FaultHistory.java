package io.clusterboot.simulator.run;

import java.util.Arrays;
import java.util.List;

/**
 * Knows which nodes are affected by a fault, or were affected recently.
 */
final class FaultHistory {

	/**
	 * The time after a fault in which its effects are still expected. TCP connections
	 * that a cut broke are reset up to 15 s later.
	 */
	static final long RECOVERY_TIME_MS = 15_000;

	private final int[] active;

	private final long[] last;

	private final int[] disturbed;

	private final long[] lastDisturbed;

	FaultHistory(int nodes) {
		this.active = new int[nodes];
		this.last = new long[nodes];
		this.disturbed = new int[nodes];
		this.lastDisturbed = new long[nodes];
		Arrays.fill(this.last, -RECOVERY_TIME_MS);
		Arrays.fill(this.lastDisturbed, -RECOVERY_TIME_MS);
	}

	void startFault(List<Integer> nodes) {
		nodes.forEach((node) -> this.active[node]++);
	}

	void endFault(List<Integer> nodes, long now) {
		for (int node : nodes) {
			this.active[node]--;
			this.last[node] = now;
		}
	}

	void recordFault(int node, long now) {
		this.last[node] = now;
	}

	boolean isUnaffected(int node, long now) {
		return this.active[node] == 0 && now - this.last[node] >= RECOVERY_TIME_MS;
	}

	/** Records a fault of the network, in addition to other faults of the nodes. */
	void startNetworkFault(List<Integer> nodes) {
		startFault(nodes);
		nodes.forEach((node) -> this.disturbed[node]++);
	}

	void endNetworkFault(List<Integer> nodes, long now) {
		endFault(nodes, now);
		for (int node : nodes) {
			this.disturbed[node]--;
			this.lastDisturbed[node] = now;
		}
	}

	boolean isNetworkUnaffected(int node, long now) {
		return this.disturbed[node] == 0 && now - this.lastDisturbed[node] >= RECOVERY_TIME_MS;
	}

}
