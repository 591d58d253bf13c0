package com.example.carts;

import java.time.Duration;

import io.clusterboot.ownership.Ownership;
import io.clusterboot.spring.test.AutoConfigureTestCluster;
import io.clusterboot.spring.test.TestCluster;
import io.clusterboot.spring.test.TestMember;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.annotation.DirtiesContext;

/**
 * The example of a job that moves in {@code docs/reference/testing.md}.
 */
@Tag("slow")
@DirtiesContext
@SpringBootTest
@AutoConfigureTestCluster(members = 3)
class CleanupTests {

	private final ConditionFactory await = Awaitility.await().atMost(Duration.ofMinutes(1)).ignoreExceptions();

	@Autowired
	private TestCluster cluster;

	@Autowired
	private Ownership ownership;

	@Test
	void theJobMovesWhenItsOwnerCrashes() {
		// self() cannot crash, so first move the job to another member
		TestMember first = this.cluster.others().get(1);
		this.await.until(() -> {
			this.ownership.move("cleanup", first.address()).join();
			return this.cluster.ownerOf("cleanup") == first;
		});
		awaitRunOn(first);
		this.cluster.crash(first);
		awaitRunOn(this.cluster.ownerOf("cleanup"));
	}

	private void awaitRunOn(TestMember member) {
		Cleanup cleanup = member.getBean(Cleanup.class);
		int before = cleanup.runs();
		this.await.until(() -> cleanup.runs() > before);
	}

}
