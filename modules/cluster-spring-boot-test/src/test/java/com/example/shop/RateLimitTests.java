package com.example.shop;

import io.clusterboot.Member;
import io.clusterboot.spring.test.FakeCluster;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The example of a unit test in {@code docs/reference/testing.md}.
 */
class RateLimitTests {

	private final FakeCluster cluster = new FakeCluster("web");

	private final RateLimit limit = new RateLimit(this.cluster, 600);

	@Test
	void membersShareTheLimit() {
		Member other = this.cluster.addMember("web");
		assertThat(this.limit.share()).isEqualTo(300);
		this.cluster.removeMember(other);
		assertThat(this.limit.share()).isEqualTo(600);
	}

}
