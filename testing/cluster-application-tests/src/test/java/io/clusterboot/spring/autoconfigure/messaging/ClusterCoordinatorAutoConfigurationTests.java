package io.clusterboot.spring.autoconfigure.messaging;

import java.time.Duration;

import io.clusterboot.Cluster;
import io.clusterboot.internal.assembly.CoordinatorServices;
import io.clusterboot.internal.feature.NodeServices;
import io.clusterboot.internal.health.Problem;
import io.clusterboot.messaging.Messenger;
import io.clusterboot.ownership.ClusterLock;
import io.clusterboot.ownership.ClusterLocks;
import io.clusterboot.spring.autoconfigure.entities.ClusterEntitiesAutoConfiguration;
import io.clusterboot.spring.autoconfigure.ownership.ClusterOwnershipAutoConfiguration;
import io.clusterboot.testsupport.Patience;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Tests for {@link ClusterCoordinatorAutoConfiguration}. The first member is the only
 * seed node, and leads.
 */
class ClusterCoordinatorAutoConfigurationTests {

	private static final String NO_MESSAGING = "clusterboot.messaging.enabled=false";

	private final ApplicationContextRunner withoutLocks = TwoNodes.runner()
		.withConfiguration(AutoConfigurations.of(ClusterCoordinatorAutoConfiguration.class));

	private final ApplicationContextRunner complete = this.withoutLocks.withConfiguration(
			AutoConfigurations.of(ClusterOwnershipAutoConfiguration.class, ClusterEntitiesAutoConfiguration.class));

	@Test
	void aLeaderWithoutMessagingGrantsLocks() {
		assertGrantsLocks(this.complete.withPropertyValues(NO_MESSAGING));
	}

	@Test
	void aLeaderWithoutTheAutoConfigurationOfOwnershipGrantsLocks() {
		assertGrantsLocks(this.withoutLocks);
	}

	@Test
	void theApplicationGetsNoApi() {
		this.complete.withPropertyValues(NO_MESSAGING)
			.run((context) -> assertThat(context).hasSingleBean(CoordinatorServices.class)
				.doesNotHaveBean(Messenger.class)
				.doesNotHaveBean(ClusterLocks.class));
	}

	@Test
	void backsOffIfTheApplicationHasLocks() {
		this.complete.run((context) -> assertThat(context).doesNotHaveBean(CoordinatorServices.class));
	}

	@Test
	@Tag("long")
	void aLeaderThatGrantsNothingIsAProblemOfTheMemberThatAsks() {
		underLeader(TwoNodes.runner().withPropertyValues(NO_MESSAGING), (leader, member) -> {
			assertThat(member.getBean(ClusterLocks.class).acquireAsync("a", Duration.ZERO)).failsWithin(Patience.LIMIT);
			await().atMost(Patience.LIMIT.plusSeconds(15))
				.untilAsserted(() -> assertThat(NodeServices.of(member.getBean(Cluster.class)).problems().current())
					.extracting(Problem::type)
					.containsExactly(Problem.Type.SILENT_LEADER));
		});
	}

	private void assertGrantsLocks(ApplicationContextRunner first) {
		underLeader(first, (leader, member) -> {
			try (ClusterLock lock = member.getBean(ClusterLocks.class).acquire("a", Patience.LIMIT)) {
				assertThat(lock.isHeld()).isTrue();
			}
		});
	}

	private void underLeader(ApplicationContextRunner first, TwoNodes.Both test) {
		first.run((leader) -> {
			Cluster cluster = leader.getBean(Cluster.class);
			TwoNodes.await("the first member leads", () -> cluster.self().equals(cluster.state().leader()));
			this.complete.withPropertyValues("clusterboot.seed-nodes=" + cluster.self().address()).run((member) -> {
				test.accept(leader, member);
				assertThat(cluster.state().leader()).isEqualTo(cluster.self());
			});
		});
	}

}
