package io.clusterboot.spring.autoconfigure.ownership;

import java.util.List;

import io.clusterboot.NodeAddress;
import io.clusterboot.internal.spring.ownership.QuorumCheck;
import io.clusterboot.internal.spring.ownership.Singletons;
import io.clusterboot.ownership.ClusterLocks;
import io.clusterboot.settings.ClusterSettings;
import io.clusterboot.spring.ClusterEntity;
import io.clusterboot.spring.OnOneMember;
import io.clusterboot.spring.autoconfigure.ClusterAutoConfiguration;
import io.clusterboot.spring.autoconfigure.actuate.ClusterEndpointAutoConfiguration;
import io.clusterboot.spring.autoconfigure.entities.ClusterEntitiesAutoConfiguration;
import io.clusterboot.spring.autoconfigure.messaging.ClusterMessagingAutoConfiguration;
import io.clusterboot.spring.autoconfigure.metrics.ClusterOwnershipMetricsAutoConfiguration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.actuate.autoconfigure.endpoint.EndpointAutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link QuorumCheck}.
 */
@ExtendWith(OutputCaptureExtension.class)
class QuorumCheckTests {

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(SslAutoConfiguration.class, ClusterAutoConfiguration.class,
				ClusterMessagingAutoConfiguration.class, ClusterOwnershipAutoConfiguration.class,
				ClusterOwnershipMetricsAutoConfiguration.class, EndpointAutoConfiguration.class,
				ClusterEndpointAutoConfiguration.class, ClusterEntitiesAutoConfiguration.class))
		.withPropertyValues("clusterboot.port=0", "spring.jmx.enabled=true",
				"management.endpoints.jmx.exposure.include=cluster");

	@Test
	void onlyInformsAnApplicationWithoutJobsAndLocks(CapturedOutput output) {
		assertThat(line(this.runner, output)).contains("INFO", "take-over is not enabled",
				"management.endpoint.cluster.access=unrestricted");
	}

	@Test
	void warnsAnApplicationWithALock(CapturedOutput output) {
		assertThat(line(this.runner.withBean(Payments.class), output)).contains("WARN");
	}

	@Test
	void warnsAnApplicationWithAJobAndStatesThatItCanTakeOver(CapturedOutput output) {
		assertThat(line(this.runner.withBean(Report.class)
			.withPropertyValues("management.endpoint.cluster.access=UNRESTRICTED"), output))
			.contains("WARN", "take-over is enabled");
	}

	@Test
	void warnsAnApplicationWithAnEntity(CapturedOutput output) {
		assertThat(line(this.runner.withBean(Device.class), output)).contains("WARN");
	}

	@Test
	void runsAtTheStart(CapturedOutput output) {
		this.runner.withPropertyValues("clusterboot.quorum.keys-after-expiry=true")
			.run((context) -> assertThat(output).containsOnlyOnce("keys-after-expiry is true"));
	}

	/** Only the check has the seed node, so that the node contacts no other machine. */
	private static String line(ApplicationContextRunner runner, CapturedOutput output) {
		ClusterSettings settings = ClusterSettings.builder().seedNodes(List.of(NodeAddress.parse("seed:1"))).build();
		runner.run((context) -> new QuorumCheck(settings, context.getBean(Singletons.class), context.getBeanFactory())
			.run());
		return output.getAll().lines().filter((line) -> line.contains("depend on one seed")).findFirst().orElseThrow();
	}

	@ClusterEntity(Runnable.class)
	abstract static class Device implements Runnable {

	}

	record Payments(ClusterLocks locks) {
	}

	@EnableScheduling
	static class Report {

		@OnOneMember("report")
		@Scheduled(cron = "0 0 2 * * *")
		void send() {
		}

	}

}
