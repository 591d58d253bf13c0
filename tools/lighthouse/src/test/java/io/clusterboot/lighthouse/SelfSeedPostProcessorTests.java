package io.clusterboot.lighthouse;

import java.util.List;

import io.clusterboot.NodeAddress;
import io.clusterboot.settings.ClusterSettings;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link SelfSeedPostProcessor}.
 */
class SelfSeedPostProcessorTests {

	private static final NodeAddress SELF = NodeAddress.parse("10.0.0.5:7946");

	private static final NodeAddress OTHER = NodeAddress.parse("10.0.0.6:7946");

	@Test
	void addsItselfAsTheOnlySeedNode() {
		assertThat(seeds(SELF)).containsExactly(SELF);
	}

	@Test
	void addsItselfToOtherSeedNodes() {
		assertThat(seeds(SELF, OTHER)).containsExactly(OTHER, SELF);
	}

	@Test
	void addsItselfOnlyOnce() {
		assertThat(seeds(SELF, SELF, OTHER)).containsExactly(SELF, OTHER);
	}

	@Test
	void doesNotAddItselfWithoutAFixedPort() {
		assertThat(seeds(SELF.withPort(0), OTHER)).containsExactly(OTHER);
	}

	private List<NodeAddress> seeds(NodeAddress self, NodeAddress... configured) {
		ClusterSettings.Builder builder = ClusterSettings.builder().address(self).seedNodes(List.of(configured));
		return SelfSeedPostProcessor.withSelf(builder.build()).seedNodes();
	}

}
