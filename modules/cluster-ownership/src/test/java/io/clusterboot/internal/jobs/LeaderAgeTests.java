package io.clusterboot.internal.jobs;

import io.clusterboot.ClusterState;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link LeaderAge}.
 */
class LeaderAgeTests {

	@Test
	void beginsAnewWithAnotherLeaderAndAfterATimeWithoutOne() {
		NodeId first = new NodeId(new NodeAddress("a", 7946), 1);
		NodeId second = new NodeId(new NodeAddress("b", 7946), 1);
		LeaderAge age = new LeaderAge();
		assertThat(age.observe(ledBy(null).build(), 5)).isZero();
		assertThat(age.observe(ledBy(first).build(), 10)).isZero();
		assertThat(age.observe(ledBy(first).build(), 17)).hasNanos(7);
		assertThat(age.observe(ledBy(null).build(), 20)).isZero();
		assertThat(age.observe(ledBy(first).build(), 30)).isZero();
		assertThat(age.observe(ledBy(second).build(), 40)).isZero();
	}

	@Test
	void doesNotCountTheTimeInWhichKeysWait() {
		NodeId leader = new NodeId(new NodeAddress("a", 7946), 1);
		LeaderAge age = new LeaderAge();
		age.observe(ledBy(leader).build(), 0);
		assertThat(age.observe(ledBy(leader).keysWait(true).build(), 3)).isZero();
		assertThat(age.observe(ledBy(leader).build(), 3600)).isZero();
	}

	private static ClusterState.Builder ledBy(NodeId leader) {
		return ClusterState.builder("shop", new NodeId(new NodeAddress("c", 7946), 1)).leader(leader);
	}

}
