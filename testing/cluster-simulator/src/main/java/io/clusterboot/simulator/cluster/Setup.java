package io.clusterboot.simulator.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

import io.clusterboot.NodeAddress;
import io.clusterboot.settings.ClusterSettings;
import org.jspecify.annotations.Nullable;

/**
 * The configuration of a simulated cluster.
 *
 * @param seed the source of all randomness
 * @param nodes the settings of each node, whose address must be that of
 * {@link SimulatedCluster#address} or {@link SimulatedCluster#loopbackAddress}
 * @param wire whether frames pass the real wire encoding, so that bytes are counted
 * @param processor the processors of the nodes; null if work takes no time
 */
public record Setup(long seed, List<ClusterSettings> nodes, boolean wire, Processor.@Nullable Model processor) {

	/**
	 * Creates the setup.
	 * @throws IllegalArgumentException if the address of a node does not match its index
	 */
	public Setup(long seed, List<ClusterSettings> nodes, boolean wire, Processor.@Nullable Model processor) {
		this.seed = seed;
		this.nodes = List.copyOf(nodes);
		this.wire = wire;
		this.processor = processor;
		for (int i = 0; i < nodes.size(); i++) {
			NodeAddress address = nodes.get(i).address();
			if (!address.equals(SimulatedCluster.address(i)) && !address.equals(SimulatedCluster.loopbackAddress(i))) {
				throw new IllegalArgumentException(
						"Node " + i + " must have the address " + SimulatedCluster.address(i) + " and not " + address);
			}
		}
	}

	/**
	 * Creates the configuration of nodes with equal settings.
	 * @param seed the source of all randomness
	 * @param size the number of nodes
	 * @param seedNodes the number of seed nodes, starting with the first node
	 * @param customizer customizes the settings of each node
	 * @return the setup, without wire encoding
	 */
	public static Setup of(long seed, int size, int seedNodes, UnaryOperator<ClusterSettings.Builder> customizer) {
		List<NodeAddress> seeds = new ArrayList<>();
		for (int i = 0; i < seedNodes; i++) {
			seeds.add(SimulatedCluster.address(i));
		}
		List<ClusterSettings> nodes = new ArrayList<>();
		for (int i = 0; i < size; i++) {
			ClusterSettings.Builder settings = ClusterSettings.builder()
				.name("simulation")
				.address(SimulatedCluster.address(i))
				.seedNodes(seeds);
			nodes.add(customizer.apply(settings).build());
		}
		return new Setup(seed, nodes, false, null);
	}

}
