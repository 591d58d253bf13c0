package io.clusterboot.simulator.ownership;

import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

import io.clusterboot.ClusterId;
import io.clusterboot.ClusterState;
import io.clusterboot.GroupSettings;
import io.clusterboot.Member;
import io.clusterboot.MemberStatus;
import io.clusterboot.NodeAddress;
import io.clusterboot.QuorumMode;
import io.clusterboot.internal.node.ProtocolState;
import io.clusterboot.internal.state.MemberRecord;
import io.clusterboot.simulator.cluster.SimulatedCluster;
import io.clusterboot.simulator.cluster.SimulatedNode;
import io.clusterboot.simulator.cluster.SimulationListener;
import org.jspecify.annotations.Nullable;

/**
 * The cases in which the reference does not promise one owner. Once one of them has
 * occurred, the invariants of ownership no longer fail a run. They are derived from what
 * an operator has configured and done, never from what the nodes believe.
 */
final class Exceptions implements SimulationListener {

	/** The longest time that groups need to merge in a whole network. */
	private static final long MERGE_MS = 10_000;

	private final Set<GroupSettings> configured = new HashSet<>();

	/**
	 * The seed nodes that have left in order and are not back in a group that grants
	 * keys.
	 */
	private final Set<SimulatedNode> left = new HashSet<>();

	/** Whether most seed nodes have left, or the voters were reconfigured. */
	private boolean forgettable;

	private @Nullable ClusterId lastCluster;

	private boolean applies;

	/** When the network may last have separated nodes. */
	private long separatedAt = -MERGE_MS;

	/** Whether one of the cases has occurred. */
	boolean apply() {
		return this.applies;
	}

	@Override
	public void onStarted(SimulatedNode node) {
		GroupSettings settings = node.settings().groupSettings();
		this.configured.add(new GroupSettings(0, settings.quorum(), settings.seedNodes()));
		this.applies |= settings.quorum() == QuorumMode.NONE || node.settings().quorum().keysAfterExpiry();
		this.forgettable |= this.configured.size() > 1;
	}

	@Override
	public void onSettled(SimulatedNode node) {
		SimulatedCluster cluster = node.cluster();
		if (this.forgettable && cluster.network().isDisturbed()) {
			this.separatedAt = cluster.now();
		}
	}

	@Override
	public void onStatePublished(SimulatedNode node, @Nullable ClusterState before, ClusterState after) {
		List<NodeAddress> seeds = node.settings().seedNodes();
		if (node.settings().quorum().mode() == QuorumMode.SEEDS) {
			for (Member member : after.members()) {
				boolean leaves = member.status() == MemberStatus.LEAVING || member.status() == MemberStatus.EXITING;
				if (leaves && seeds.contains(member.address())) {
					this.left.add(node.cluster().node(SimulatedCluster.indexOf(member.address())));
				}
			}
			this.forgettable |= seeds.size() > 2 && 2 * this.left.size() > seeds.size();
		}
	}

	/**
	 * Nodes store nothing, so those that start again may form a group that knows neither.
	 * In a whole network, the others find them in time.
	 */
	void onTerm(SimulatedNode node) {
		ProtocolState state = Objects.requireNonNull(node.protocolState());
		this.applies |= this.forgettable && this.lastCluster != null && !this.lastCluster.equals(state.clusterId())
				&& node.cluster().now() - this.separatedAt < MERGE_MS;
		this.lastCluster = state.clusterId();
		this.left.removeIf((seed) -> {
			MemberRecord record = state.tables().members().at(seed.address());
			return record != null && record.status() == MemberStatus.UP;
		});
	}

}
