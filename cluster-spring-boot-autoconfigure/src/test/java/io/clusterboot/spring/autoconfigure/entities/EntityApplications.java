package io.clusterboot.spring.autoconfigure.entities;

import io.clusterboot.spring.autoconfigure.ClusterAutoConfiguration;
import io.clusterboot.spring.autoconfigure.messaging.ClusterMessagingAutoConfiguration;
import io.clusterboot.spring.autoconfigure.ownership.ClusterOwnershipAutoConfiguration;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/** Runners for applications with entities. */
final class EntityApplications {

	private EntityApplications() {
	}

	static ApplicationContextRunner member(Class<?>... beans) {
		return new ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(SslAutoConfiguration.class, ClusterAutoConfiguration.class,
					ClusterMessagingAutoConfiguration.class, ClusterOwnershipAutoConfiguration.class,
					ClusterEntitiesAutoConfiguration.class))
			.withPropertyValues("clusterboot.host=127.0.0.1", "clusterboot.port=0")
			.withUserConfiguration(beans);
	}

	static ApplicationContextRunner local(Class<?>... beans) {
		return member(beans).withPropertyValues("clusterboot.enabled=false");
	}

}
