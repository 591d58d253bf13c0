package com.example.shop;

import java.time.Duration;

import io.clusterboot.ownership.AsyncClusterLock;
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
 * The example of {@code docs/guides/test-with-members.md}.
 */
@Tag("slow")
@SpringBootTest
@AutoConfigureTestCluster(members = 3)
class FailoverTests {

	private static final Duration TIMEOUT = Duration.ofSeconds(30);

	@Autowired
	private TestCluster cluster;

	@Test
	void aLockPassesOnAfterACrash() throws InterruptedException {
		TestMember holder = this.cluster.others().get(0);
		ClusterLocks locks = this.cluster.self().getBean(ClusterLocks.class);
		try (AsyncClusterLock first = holder.getBean(ClusterLocks.class).acquireAsync("order-17", TIMEOUT).join()) {
			assertThat(locks.tryAcquire("order-17", Duration.ZERO)).isNull();
			this.cluster.crash(holder);
			try (ClusterLock next = locks.acquire("order-17", TIMEOUT)) {
				assertThat(next.token()).isGreaterThan(first.token());
			}
		}
	}

}
