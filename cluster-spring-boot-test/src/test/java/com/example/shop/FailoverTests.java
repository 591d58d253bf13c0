package com.example.shop;

import java.time.Duration;

import io.clusterboot.ownership.ClusterLock;
import io.clusterboot.ownership.ClusterLocks;
import io.clusterboot.spring.test.AutoConfigureTestCluster;
import io.clusterboot.spring.test.TestCluster;
import io.clusterboot.spring.test.TestMember;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The example of {@code docs/guides/test-with-replicas.md}.
 */
@Tag("slow")
@SpringBootTest
@AutoConfigureTestCluster(members = 3)
class FailoverTests {

	@Autowired
	private TestCluster cluster;

	@Test
	void aLockPassesOnAfterACrash() throws InterruptedException {
		TestMember holder = this.cluster.others().get(0);
		ClusterLock first = holder.getBean(ClusterLocks.class).acquire("order-17", Duration.ofSeconds(30));
		ClusterLocks locks = this.cluster.self().getBean(ClusterLocks.class);
		assertThat(locks.tryAcquire("order-17", Duration.ZERO)).isNull();

		this.cluster.crash(holder);
		try (ClusterLock next = locks.acquire("order-17", Duration.ofSeconds(30))) {
			assertThat(next.token()).isGreaterThan(first.token());
		}
	}

}
