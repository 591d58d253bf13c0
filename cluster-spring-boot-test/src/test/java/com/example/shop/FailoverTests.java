package com.example.shop;

import io.clusterboot.spring.test.AutoConfigureTestCluster;
import io.clusterboot.spring.test.TestCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The example of several members in {@code docs/reference/testing.md}.
 */
@Tag("slow")
@SpringBootTest
@AutoConfigureTestCluster(members = 3)
class FailoverTests {

	@Autowired
	private TestCluster cluster;

	@Test
	void anotherMemberLeadsAfterACrash() {
		this.cluster.crash(this.cluster.leader());
		this.cluster.awaitUp();
		assertThat(this.cluster).hasMembersUp(2).isAgreed();
	}

}
