package io.clusterboot.simulator;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

import io.clusterboot.ClusterId;
import io.clusterboot.ForeignCluster;
import io.clusterboot.NodeAddress;
import io.clusterboot.internal.protocol.Output;
import io.clusterboot.settings.ClusterSettings;
import io.clusterboot.settings.OnForeignCluster;
import io.clusterboot.simulator.cluster.Setup;
import io.clusterboot.simulator.cluster.SimulatedCluster;
import io.clusterboot.simulator.cluster.SimulatedNode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests two clusters whose nodes list only themselves as seed nodes, and a third node
 * that lists both.
 */
class ForeignClusterTests {

	private Recorder recorder;

	private SimulatedCluster create(Setup setup) {
		SimulatedCluster cluster = new SimulatedCluster(setup);
		this.recorder = Recorder.of(cluster);
		return cluster;
	}

	private static final long TIMEOUT_MS = 120_000;

	@ParameterizedTest
	@ValueSource(longs = { 1, 2, 3, 4, 5, 6, 7, 8 })
	void theSmallerClusterMergesIntoTheLargerOne(long seed) {
		SimulatedCluster cluster = twoClusters(seed, OnForeignCluster.MERGE);
		Set<ClusterId> before = Set.of(clusterId(cluster.node(0)), clusterId(cluster.node(1)));
		cluster.node(2).start();
		cluster.runUntil("the third node is in one of them", 10_000,
				() -> cluster.node(2).state().members().size() == 2);
		ClusterId larger = clusterId(cluster.node(2));
		cluster.runUntil("merged", TIMEOUT_MS, cluster::agreedOnAll);
		assertThat(before).contains(larger);
		assertThat(cluster.nodes()).allSatisfy((node) -> assertThat(clusterId(node)).isEqualTo(larger));
		cluster.runUntil("the dissolved cluster is no longer reported", TIMEOUT_MS,
				() -> cluster.nodes().stream().allMatch((node) -> node.state().foreignClusters().isEmpty()));
		List<SimulatedNode> dissolved = cluster.nodes()
			.stream()
			.filter((node) -> !this.recorder.ends(node).isEmpty())
			.toList();
		assertThat(dissolved).singleElement().satisfies((node) -> {
			assertThat(cluster.nodes(0, 2)).contains(node);
			assertThat(this.recorder.ends(node)).extracting(Output.Terminated::cause)
				.containsExactly(Output.Cause.DISSOLVED);
		});
	}

	@ParameterizedTest
	@ValueSource(longs = { 1, 2, 3, 4, 5, 6, 7, 8 })
	@Tag("slow")
	void bothClustersContinueAndAreReportedIfConfigured(long seed) {
		SimulatedCluster cluster = twoClusters(seed, OnForeignCluster.REPORT);
		cluster.node(2).start();
		cluster.runUntil("the third node is in one of them", 10_000,
				() -> cluster.node(2).state().members().size() == 2);
		SimulatedNode third = cluster.node(2);
		SimulatedNode other = clusterId(cluster.node(0)).equals(clusterId(third)) ? cluster.node(1) : cluster.node(0);
		ForeignCluster seenByThird = new ForeignCluster(clusterId(other), other.address(), 1);
		ForeignCluster seenByOther = new ForeignCluster(clusterId(third), third.address(), 2);
		cluster.runUntil("both know, and have a leader", TIMEOUT_MS,
				() -> third.state().foreignClusters().equals(List.of(seenByThird))
						&& other.state().foreignClusters().equals(List.of(seenByOther))
						&& third.state().leader() != null);
		int views = this.recorder.history(third).size();
		cluster.runFor(10 * TIMEOUT_MS);
		assertThat(third.state().foreignClusters()).containsExactly(seenByThird);
		assertThat(other.state().foreignClusters()).containsExactly(seenByOther);
		assertThat(this.recorder.history(third)).as("no new state is published").hasSize(views);
		assertThat(cluster.nodes()).allSatisfy((node) -> assertThat(this.recorder.ends(node)).isEmpty());
		other.crash();
		cluster.runUntil("no longer reported", TIMEOUT_MS, () -> third.state().foreignClusters().isEmpty());
	}

	private SimulatedCluster twoClusters(long seed, OnForeignCluster onForeignCluster) {
		SimulatedCluster cluster = create(Setup.of(seed, 3, 2, (settings) -> alone(settings, onForeignCluster)));
		cluster.node(0).start();
		cluster.node(1).start();
		cluster.runUntil("each is a cluster of its own", 10_000,
				() -> cluster.agreedOn(List.of(cluster.node(0))) && cluster.agreedOn(List.of(cluster.node(1))));
		Set<ClusterId> ids = cluster.nodes(0, 2)
			.stream()
			.map(ForeignClusterTests::clusterId)
			.collect(Collectors.toSet());
		assertThat(ids).hasSize(2);
		return cluster;
	}

	private static ClusterSettings.Builder alone(ClusterSettings.Builder builder, OnForeignCluster onForeignCluster) {
		ClusterSettings settings = builder.build();
		List<NodeAddress> seeds = settings.seedNodes().contains(settings.address()) ? List.of(settings.address())
				: settings.seedNodes();
		return builder.seedNodes(seeds).onForeignCluster(onForeignCluster);
	}

	private static ClusterId clusterId(SimulatedNode node) {
		ClusterId id = node.state().clusterId();
		assertThat(id).as("cluster of %s", node).isNotNull();
		return id;
	}

}
