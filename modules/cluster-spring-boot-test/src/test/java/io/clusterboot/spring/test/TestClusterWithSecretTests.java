package io.clusterboot.spring.test;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for a {@link TestCluster} of an application that has a secret, as most have.
 */
@SpringBootTest(properties = { "clusterboot.security.secret=the-secret-of-this-test-which-is-long-enough",
		"clusterboot.downing.stable-after=1s" })
@AutoConfigureTestCluster(members = 3)
@Tag("slow")
class TestClusterWithSecretTests {

	@Autowired
	private TestCluster cluster;

	@Test
	void theMembersJoinAndCanBeSeparated() {
		assertThat(this.cluster).hasMembersUp(3).isAgreed();
		TestMember alone = this.cluster.leader();
		this.cluster.partition(alone);
		this.cluster
			.awaitUp(this.cluster.members().stream().filter((member) -> member != alone).toArray(TestMember[]::new));
		assertThat(alone.cluster().isPrimary()).isFalse();
	}

}
