package io.clusterboot.benchmarks.ownership;

import java.util.List;

import io.clusterboot.NodeAddress;
import io.clusterboot.QuorumMode;
import io.clusterboot.settings.ClusterSettings;
import io.clusterboot.settings.QuorumSettings;

/** The members of a cluster and its voters. */
enum Topology {

	/** Three members, which are seed nodes. */
	seeds(3),

	/** Two members, which are seed nodes, and a witness. */
	pair(2),

	/** Three members with contact points. The witness is the only voter. */
	witness(3);

	private static final QuorumSettings WITH_WITNESS = QuorumSettings.builder().mode(QuorumMode.WITNESS).build();

	private final int members;

	Topology(int members) {
		this.members = members;
	}

	int members() {
		return this.members;
	}

	/**
	 * Returns the settings that all members share.
	 * @param addresses the addresses of all members
	 * @return the settings
	 */
	ClusterSettings.Builder settings(List<NodeAddress> addresses) {
		ClusterSettings.Builder settings = ClusterSettings.builder();
		return switch (this) {
			case seeds -> settings.seedNodes(addresses);
			case pair -> settings.seedNodes(addresses).quorum(WITH_WITNESS);
			case witness -> settings.contactPoints(List.of(() -> addresses)).quorum(WITH_WITNESS);
		};
	}

}
