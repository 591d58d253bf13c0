package io.clusterboot.internal.runtime;

import java.util.List;
import java.util.Map;

import io.clusterboot.InvalidSettingException;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.internal.transport.grpc.GrpcTransport;
import io.clusterboot.testsupport.Patience;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests that the metadata of an application belongs to its process.
 */
class MetadataOverGrpcTests {

	private final TestCluster cluster = new TestCluster();

	@AfterEach
	void close() {
		this.cluster.close();
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void entriesArriveWheneverTheyArePutDuringAStart() {
		this.cluster.form(1);
		try (ClusterRuntime node = unboundNode(List.of(this.cluster.node(0).self().address()))) {
			assertThat(node.putMetadata(Map.of("unbound", "1"))).succeedsWithin(Patience.LIMIT);
			node.bind();
			assertThat(node.putMetadata(Map.of("bound", "2"))).succeedsWithin(Patience.LIMIT);
			node.join();
			awaitMetadata(node, Map.of("unbound", "1", "bound", "2"));
		}
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void theEntriesOfTheApplicationOutlastARejoinAndThoseOfFeaturesDoNot() {
		ClusterRuntime node = this.cluster.form(2).node(1);
		assertThat(node.putMetadata(Map.of("shelf", "7"))).succeedsWithin(Patience.LIMIT);
		assertThat(node.putMetadata(Map.of("clusterboot.feature", "on"))).succeedsWithin(Patience.LIMIT);
		assertThat(node.putMetadata(Map.of("clusterboot.entities", "cart"))).succeedsWithin(Patience.LIMIT);
		assertThat(node.putMetadata(Map.of("shelf", "x".repeat(5000)))).failsWithin(Patience.LIMIT);
		NodeId former = node.self();
		assertThat(this.cluster.node(0).down(former.address())).succeedsWithin(Patience.LIMIT);
		this.cluster.await("a new incarnation", () -> !node.self().equals(former));
		assertThat(node.putMetadata(Map.of("outside", "8"))).succeedsWithin(Patience.LIMIT);
		awaitMetadata(node, Map.of("shelf", "7", "outside", "8", "clusterboot.entities", "cart"));
	}

	@Test
	void tooManyBytesAreRefusedAndLoggedBeforeTheJoin() {
		Map<String, String> large = Map.of("a", "x".repeat(5000));
		try (ClusterRuntime node = unboundNode(List.of())) {
			assertThatThrownBy(node.putMetadata(large)::join).hasCauseInstanceOf(InvalidSettingException.class);
			node.bind();
			assertThatThrownBy(node.putMetadata(large)::join).hasCauseInstanceOf(InvalidSettingException.class);
			this.cluster.await("two notices",
					() -> node.services().notices().count("membership.metadata-refused") == 2);
		}
	}

	private static ClusterRuntime unboundNode(List<NodeAddress> seeds) {
		return new ClusterRuntime(Patience.settings().address(new NodeAddress("127.0.0.1", 0)).seedNodes(seeds).build(),
				new GrpcTransport(null, (server) -> {
				}, (channel) -> {
				}));
	}

	private void awaitMetadata(ClusterRuntime node, Map<String, String> expected) {
		this.cluster.await("the metadata " + expected,
				() -> this.cluster.node(0)
					.state()
					.member(node.self())
					.filter((member) -> member.metadata().equals(expected))
					.isPresent());
	}

}
