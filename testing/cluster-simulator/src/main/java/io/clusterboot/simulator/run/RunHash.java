package io.clusterboot.simulator.run;

import java.util.Locale;

import io.clusterboot.internal.node.ProtocolState;
import io.clusterboot.internal.state.Fingerprint;
import io.clusterboot.simulator.cluster.SimulatedCluster;
import io.clusterboot.simulator.cluster.SimulatedNode;
import org.jspecify.annotations.Nullable;

/**
 * Hashes all state changes and their times. Two runs with the same schedule and seed must
 * have the same hash. The mixing function is the finalizer of MurmurHash3.
 */
final class RunHash implements ProtocolStateListener {

	private long hash;

	@Override
	public void onProtocolStateChanged(SimulatedNode node, @Nullable ProtocolState before,
			@Nullable ProtocolState after) {
		mix(node.cluster().now());
		mix(node.index());
		if (after != null) {
			Fingerprint fingerprint = after.tables().members().fingerprint();
			mix(fingerprint.high());
			mix(fingerprint.low());
			mix(after.verdict().unreachable().size() * 2L + (after.agreement().holds() ? 1 : 0));
		}
	}

	String end(SimulatedCluster cluster) {
		mix(cluster.now());
		mix(cluster.events());
		mix(cluster.network().traffic().frames());
		mix(cluster.network().traffic().bytes());
		return String.format(Locale.ROOT, "%016x", this.hash);
	}

	private void mix(long value) {
		long mixed = this.hash * 31 + value;
		mixed = (mixed ^ (mixed >>> 33)) * 0xff51afd7ed558ccdL;
		mixed = (mixed ^ (mixed >>> 33)) * 0xc4ceb9fe1a85ec53L;
		this.hash = mixed ^ (mixed >>> 33);
	}

}
