package io.clusterboot.internal.spring.jobs;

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
		assertThat(age.observe(null, 5)).isZero();
		assertThat(age.observe(first, 10)).isZero();
		assertThat(age.observe(first, 17)).hasNanos(7);
		assertThat(age.observe(null, 20)).isZero();
		assertThat(age.observe(first, 30)).isZero();
		assertThat(age.observe(second, 40)).isZero();
	}

}
