package io.clusterboot.internal.stores.kubernetes;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;

import io.clusterboot.NodeAddress;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Tests for {@link KubernetesApi} and contact points with a simulated API server.
 */
class KubernetesApiTests {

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
	void findsOnlyRunningPods() {
		assertThat(find(true)).containsExactly(new NodeAddress("127.0.0.1", 7946));
	}

	@Test
	void onlyAServerOutsideTheClusterIsCalledThroughTheProxy() {
		Properties original = (Properties) System.getProperties().clone();
		try {
			System.setProperty("http.proxyHost", "127.0.0.1");
			System.setProperty("http.proxyPort", "1");
			System.setProperty("http.nonProxyHosts", "");
			assertThat(find(true)).hasSize(1);
			assertThatIllegalStateException().isThrownBy(() -> find(false)).withMessageContaining("does not answer");
		}
		finally {
			System.setProperties(original);
		}
	}

	private List<NodeAddress> find(boolean inCluster) {
		KubernetesApi api = this.server.patientClient(inCluster, this.account);
		return List.copyOf(new PodContactPoints(api, "app=shop", 7946).findContactPoints());
	}

}
