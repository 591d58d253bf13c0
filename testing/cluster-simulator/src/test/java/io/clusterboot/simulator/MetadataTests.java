package io.clusterboot.simulator;

import java.util.Map;

import io.clusterboot.simulator.cluster.Setup;
import io.clusterboot.simulator.cluster.SimulatedCluster;
import io.clusterboot.simulator.cluster.SimulatedNode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests metadata that changes while the request to join is on its way.
 */
class MetadataTests {

	@ParameterizedTest
	@ValueSource(longs = { 1, 2, 3, 4, 5 })
	void theLastValueBeforeTheWelcomeReachesAllMembers(long seed) {
		SimulatedCluster cluster = new SimulatedCluster(Setup.of(seed, 3, 1, (settings) -> settings));
		cluster.nodes(0, 2).forEach(SimulatedNode::start);
		cluster.runUntil("two members", 60_000, () -> cluster.agreedOn(cluster.nodes(0, 2)));
		SimulatedNode joiner = cluster.node(2);
		joiner.start();
		Map<String, String> last = Map.of();
		for (int step = 0; step < 10_000 && joiner.state().selfMember().isEmpty(); step++) {
			last = Map.of("step", String.valueOf(step));
			joiner.putMetadata(last);
			cluster.runFor(1);
		}
		cluster.runFor(10_000);
		assertThat(cluster.nodes()).map((node) -> node.state().member(joiner.id()).orElseThrow().metadata().get("step"))
			.containsOnly(last.get("step"));
	}

}
