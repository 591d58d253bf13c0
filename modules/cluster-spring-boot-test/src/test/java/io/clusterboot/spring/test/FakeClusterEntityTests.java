package io.clusterboot.spring.test;

import io.clusterboot.Cluster;
import io.clusterboot.spring.ClusterEntities;
import org.junit.jupiter.api.Test;

import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for an application with entities and a {@link FakeCluster} bean. */
class FakeClusterEntityTests {

	@Test
	void entitiesRunAsWithoutACluster() {
		new ApplicationContextRunner().withUserConfiguration(TestClusterEntityTests.Application.class)
			.withBean(Cluster.class, FakeCluster::new)
			.run((context) -> assertThat(
					context.getBean(ClusterEntities.class).get(TestClusterEntityTests.Counter.class, "a").next())
				.isOne());
	}

}
