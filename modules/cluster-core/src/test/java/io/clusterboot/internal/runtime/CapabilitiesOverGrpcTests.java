package io.clusterboot.internal.runtime;

import java.time.Duration;
import java.util.Map;

import io.clusterboot.Capability;
import io.clusterboot.Member;
import io.clusterboot.NodeId;
import io.clusterboot.internal.MetadataRoom;
import io.clusterboot.testsupport.Patience;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that real nodes announce their capabilities.
 */
class CapabilitiesOverGrpcTests {

	private static final Map<String, String> FULL = Map.of("a", "x".repeat(MetadataRoom.APPLICATION_BYTES - 1));

	private final TestCluster cluster = new TestCluster();

	@AfterEach
	void close() {
		this.cluster.close();
	}

	@Test
	void formingAndJoiningNodesAnnounceWithoutChangingTheMetadataOfApplications() {
		this.cluster.form(2);
		awaitAllSupport();
		assertThat(this.cluster.node(0).state().members()).extracting(Member::metadata).containsOnly(Map.of());
	}

	@Test
	void applicationCanUseTheWholeAllowanceFromTheStartAndLater() {
		this.cluster.form(1);
		ClusterRuntime full = this.cluster.add(null, (settings) -> settings.metadata(FULL));
		full.join();
		this.cluster.awaitAgreement(2);
		Member member = this.cluster.node(0).state().member(full.self()).orElseThrow();
		assertThat(member.metadata()).isEqualTo(FULL);
		awaitAllSupport();
		assertThat(full.putMetadata(Map.of("a", "short"))).succeedsWithin(Patience.LIMIT);
		assertThat(full.putMetadata(FULL)).succeedsWithin(Patience.LIMIT);
		assertThat(full.putMetadata(Map.of("b", ""))).failsWithin(Patience.LIMIT)
			.withThrowableThat()
			.withMessageContaining("have 3073 bytes, but the limit is 3072");
		this.cluster.await("the metadata is full again",
				() -> this.cluster.node(0).state().member(full.self()).orElseThrow().metadata().equals(FULL));
		awaitAllSupport();
	}

	@Test
	@Tag("slow")
	void nextIncarnationAnnouncesAgain() {
		this.cluster.form(2);
		ClusterRuntime removed = this.cluster.node(1);
		NodeId before = removed.self();
		assertThat(this.cluster.node(0).down(before.address())).succeedsWithin(Duration.ofSeconds(5));
		this.cluster.await("a new incarnation", () -> !removed.self().equals(before));
		this.cluster.awaitAgreement(2);
		awaitAllSupport();
	}

	private void awaitAllSupport() {
		this.cluster.await("all announce",
				() -> this.cluster.nodes()
					.stream()
					.allMatch((node) -> node.state().allSupport(Capability.ANNOUNCEMENTS)));
	}

}
