package io.clusterboot.spring.autoconfigure.kubernetes;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

import io.clusterboot.Cluster;
import io.clusterboot.LeaseStore;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.internal.stores.kubernetes.FakeApiServer;
import io.clusterboot.internal.stores.kubernetes.KubernetesApi;
import io.clusterboot.internal.stores.kubernetes.KubernetesLeaseStore;
import io.clusterboot.spring.autoconfigure.ClusterAutoConfiguration;
import io.clusterboot.spring.autoconfigure.contactpoints.ContactPointAutoConfiguration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Tests contact points and the witness with a simulated API server.
 */
class ClusterKubernetesAutoConfigurationTests {

	private static final NodeId OTHER = new NodeId(new NodeAddress("other", 1), 1);

	private static final Duration VALIDITY = Duration.ofMillis(10_200);

	@TempDir
	private Path account;

	private FakeApiServer server;

	@BeforeEach
	void start() throws IOException {
		this.server = new FakeApiServer(this.account);
	}

	@AfterEach
	void stop() {
		this.server.close();
	}

	@Test
	@Tag("slow")
	void aNodeNamesAMissingPermissionAndLeadsOnceItsTokenIsReplaced() throws IOException {
		Files.writeString(this.account.resolve("token"), "expired");
		new ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(SslAutoConfiguration.class, ClusterAutoConfiguration.class,
					ContactPointAutoConfiguration.class, ClusterKubernetesAutoConfiguration.class))
			.withPropertyValues("clusterboot.port=0", "clusterboot.contact-points.port=1",
					"clusterboot.quorum.mode=witness", "clusterboot.formation-timeout=100ms",
					"clusterboot.contact-points.label-selector=app=shop", "clusterboot.kubernetes.lease=true",
					"clusterboot.kubernetes.api-server=" + this.server.url(),
					"clusterboot.kubernetes.service-account-directory=" + this.account)
			.run((context) -> {
				Cluster cluster = context.getBean(Cluster.class);
				await().untilAsserted(() -> assertThat(cluster.state().blockedBy()).containsExactly(
						"pods with the labels app=shop: the Kubernetes API answers 403: pods is forbidden"));
				Files.writeString(this.account.resolve("token"), "valid");
				await().atMost(Duration.ofSeconds(30)).until(cluster::isLeader);
				assertThat(store().acquire("cluster", OTHER, VALIDITY)).isEmpty();
			});
	}

	private LeaseStore store() {
		return new KubernetesLeaseStore(api(), System::nanoTime);
	}

	private KubernetesApi api() {
		return new KubernetesApi(this.server.url(), true, null, this.account.toString());
	}

}
