package io.clusterboot.spring.autoconfigure.entities;

import io.clusterboot.Cluster;
import io.clusterboot.internal.spring.entities.HostedEntities;
import io.clusterboot.spring.ClusterEntities;
import io.clusterboot.spring.ClusterEntity;
import org.junit.jupiter.api.Test;

import static io.clusterboot.spring.autoconfigure.entities.EntityApplications.local;
import static io.clusterboot.spring.autoconfigure.entities.EntityApplications.member;
import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link ClusterEntitiesAutoConfiguration}. */
class ClusterEntitiesAutoConfigurationTests {

	@Test
	void memberWithOnlyTheInterfaceCallsTheHost() {
		member(Counting.class).run((host) -> member()
			.withPropertyValues("clusterboot.seed-nodes=" + host.getBean(Cluster.class).self().address())
			.run((caller) -> {
				assertThat(host.getBean(ClusterEntities.class).get(Counter.class, "a").add(1)).isEqualTo(1);
				assertThat(caller.getBean(ClusterEntities.class).get(Counter.class, "a").add(2)).isEqualTo(3);
				assertThat(caller).doesNotHaveBean(HostedEntities.class);
			}));
	}

	@Test
	void runsWithoutACluster() {
		local(Counting.class)
			.run((context) -> assertThat(context.getBean(ClusterEntities.class).get(Counter.class, "a").add(1))
				.isEqualTo(1));
	}

	interface Counter {

		int add(int amount);

	}

	@ClusterEntity(Counter.class)
	static class Counting implements Counter {

		private int count;

		@Override
		public int add(int amount) {
			this.count += amount;
			return this.count;
		}

	}

}
