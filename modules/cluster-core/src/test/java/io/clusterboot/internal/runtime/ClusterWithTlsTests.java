package io.clusterboot.internal.runtime;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

import io.clusterboot.internal.secret.QuickKeys;
import io.clusterboot.internal.transport.grpc.Authority;
import io.clusterboot.internal.transport.grpc.TlsMaterial;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests clusters of real nodes with certificates.
 */
@Tag("slow")
class ClusterWithTlsTests {

	@TempDir
	private static Path directory;

	private static TlsMaterial ours;

	private static TlsMaterial foreign;

	private final TestCluster cluster = new TestCluster();

	@BeforeAll
	static void issue() throws Exception {
		ours = new Authority(Files.createDirectory(directory.resolve("ours"))).issue("ip:127.0.0.1");
		foreign = new Authority(Files.createDirectory(directory.resolve("foreign"))).issue("ip:127.0.0.1");
	}

	@AfterEach
	void close() {
		this.cluster.close();
	}

	@Test
	void nodesWithCertificatesOfOneAuthorityFormACluster() {
		for (int i = 0; i < 3; i++) {
			add(ours).join();
		}
		this.cluster.awaitAgreement(3);
	}

	@Test
	void aNodeWithoutTlsCannotJoin() {
		assertStaysOutside(ours, null);
	}

	@Test
	void aNodeWithTlsCannotJoinAClusterWithoutTls() {
		assertStaysOutside(null, ours);
	}

	@Test
	void aNodeWithACertificateOfAnotherAuthorityCannotJoin() {
		assertStaysOutside(ours, foreign);
	}

	@Test
	@Tag("long")
	void aNodeWithAnotherSecretFormsNoGroupOfItsOwn() {
		TlsMaterial secret = TlsMaterial.of(new QuickKeys().accepting());
		ClusterRuntime member = add(secret);
		member.join();
		this.cluster.awaitAgreement(1);
		ClusterRuntime outsider = this.cluster.sharing(new InMemoryLeaseStore())
			.add(TlsMaterial.of(new QuickKeys().accepting()),
					(settings) -> settings.seedNodes(List.of())
						.contactPoints(List.of(() -> List.of(member.self().address())))
						.joinTimeout(Duration.ofSeconds(10)));
		outsider.join();
		this.cluster.await("given up or formed", () -> outsider.state().clusterId() != null
				|| outsider.state().blockedBy().toString().contains("join timeout"));
		assertThat(outsider.state().clusterId()).isNull();
		assertThat(outsider.state().blockedBy().toString()).contains("the secret or the cluster name differs");
	}

	@Test
	void aNodeFormsAGroupAlthoughItsOnlyContactHasAnUnknownCertificate() {
		ClusterRuntime stranger = add(foreign);
		stranger.join();
		this.cluster.awaitAgreement(1);
		ClusterRuntime node = this.cluster.sharing(new InMemoryLeaseStore())
			.add(ours,
					(settings) -> settings.seedNodes(List.of())
						.contactPoints(List.of(() -> List.of(stranger.self().address())))
						.formationTimeout(Duration.ofSeconds(2)));
		node.join();
		this.cluster.await("formed", () -> node.state().clusterId() != null);
		assertThat(node.state().clusterId()).isNotEqualTo(stranger.state().clusterId());
	}

	private void assertStaysOutside(@Nullable TlsMaterial inside, @Nullable TlsMaterial outside) {
		add(inside).join();
		add(inside).join();
		this.cluster.awaitAgreement(2);
		ClusterRuntime excluded = add(outside);
		excluded.join();
		this.cluster.await("the reason reported", () -> !excluded.state().blockedBy().isEmpty());
		this.cluster.forget(2);
		this.cluster.awaitAgreement(2);
		assertThat(excluded.state().members()).isEmpty();
	}

	private ClusterRuntime add(@Nullable TlsMaterial tls) {
		return this.cluster.add(tls, (settings) -> settings);
	}

}
