package com.example.housekeeping;

import io.clusterboot.internal.spring.report.ReplicaReporter;
import io.clusterboot.spring.autoconfigure.ClusterAutoConfiguration;
import io.clusterboot.spring.autoconfigure.cache.ClusterCacheAutoConfiguration;
import io.clusterboot.spring.autoconfigure.messaging.ClusterMessagingAutoConfiguration;
import io.clusterboot.spring.autoconfigure.ownership.ClusterOwnershipAutoConfiguration;
import io.clusterboot.spring.autoconfigure.report.ReplicaReportAutoConfiguration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.core.simple.JdbcClient;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.RETURNS_MOCKS;
import static org.mockito.Mockito.mock;

/** Runs the examples in {@code docs/reference/replica-report.md}. */
@Tag("slow")
class HousekeepingTests {

	@Test
	void reportNamesOnlyTheMethodThatIsNotMarked() {
		new ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(SslAutoConfiguration.class, ClusterAutoConfiguration.class,
					ClusterMessagingAutoConfiguration.class, ClusterOwnershipAutoConfiguration.class,
					ClusterCacheAutoConfiguration.class, ReplicaReportAutoConfiguration.class))
			.withPropertyValues("clusterboot.port=0")
			.withBean(JdbcClient.class, () -> mock(JdbcClient.class, RETURNS_MOCKS))
			.withUserConfiguration(Housekeeping.class, VisitCounter.class)
			.run((context) -> assertThat(context.getBean(ReplicaReporter.class).report().open()).singleElement()
				.satisfies((item) -> {
					assertThat(item.ids()).containsExactly("job:com.example.housekeeping.Housekeeping.chargeFees");
					assertThat(item.consequence()).isEqualTo("The @Scheduled method runs on each member.");
					assertThat(item.remedy()).startsWith(
							"Add `@OnOneMember(\"chargeFees\")` (io.clusterboot.spring.OnOneMember) to the method. Do not do");
				}));
	}

}
