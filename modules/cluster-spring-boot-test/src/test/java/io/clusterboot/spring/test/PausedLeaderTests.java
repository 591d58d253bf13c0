package io.clusterboot.spring.test;

import java.time.Duration;
import java.util.concurrent.FutureTask;

import io.clusterboot.ownership.KeyClaim;
import io.clusterboot.ownership.Ownership;
import io.clusterboot.testsupport.Patience;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.test.annotation.DirtiesContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.mockito.Mockito.mock;

/** Tests a pause of the leader that the timeout factor tolerates. */
@SpringBootTest(classes = PausedLeaderTests.Application.class, webEnvironment = WebEnvironment.NONE,
		properties = "clusterboot.timeout-factor=4")
@AutoConfigureTestCluster(members = 2)
@DirtiesContext
@Tag("slow")
class PausedLeaderTests {

	@Test
	void aCheckpointIsConfirmedAfterThePause(@Autowired TestCluster cluster) {
		TestMember leader = cluster.leader();
		TestMember owner = cluster.members()
			.stream()
			.filter((member) -> !member.equals(leader))
			.findAny()
			.orElseThrow();
		try (KeyClaim claim = owner.getBean(Ownership.class).claim("report", mock())) {
			await().atMost(Patience.LIMIT).until(() -> claim.isOwner() && claim.saveCheckpoint("row 1"));
			cluster.pause(leader);
			FutureTask<Boolean> saved = new FutureTask<>(() -> claim.saveCheckpoint("row 2"));
			new Thread(saved).start();
			await().during(Duration.ofSeconds(4)).until(() -> !saved.isDone());
			cluster.resume(leader);
			assertThat(saved).succeedsWithin(Patience.LIMIT).isEqualTo(true);
		}
	}

	@EnableAutoConfiguration
	static class Application {

	}

}
