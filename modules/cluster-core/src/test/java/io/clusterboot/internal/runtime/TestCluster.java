package io.clusterboot.internal.runtime;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;

import io.clusterboot.ClusterState;
import io.clusterboot.LeaseStore;
import io.clusterboot.MemberStatus;
import io.clusterboot.NodeAddress;
import io.clusterboot.QuorumMode;
import io.clusterboot.internal.transport.Transport;
import io.clusterboot.internal.transport.grpc.GrpcTransport;
import io.clusterboot.internal.transport.grpc.TlsMaterial;
import io.clusterboot.settings.ClusterSettings;
import io.clusterboot.settings.QuorumSettings;
import io.clusterboot.testsupport.Patience;
import org.jspecify.annotations.Nullable;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A cluster of real nodes over gRPC in one JVM. The first node is the seed node of the
 * others.
 */
final class TestCluster implements AutoCloseable {

	private final List<ClusterRuntime> all = new ArrayList<>();

	private final List<ClusterRuntime> nodes = new ArrayList<>();

	private @Nullable NodeAddress seed;

	private @Nullable LeaseStore leases;

	/** Uses a lease store as the witness of the nodes that are started afterwards. */
	TestCluster sharing(LeaseStore leases) {
		this.leases = leases;
		return this;
	}

	/** Adds a node that is bound but has not joined. */
	ClusterRuntime add() {
		return add(null, (settings) -> settings);
	}

	/** Adds a node with its own settings that is bound but has not joined. */
	ClusterRuntime add(@Nullable TlsMaterial tls, UnaryOperator<ClusterSettings.Builder> settings) {
		return add(new NodeAddress("127.0.0.1", 0), tls, settings);
	}

	/** Adds a node at an address that is bound but has not joined. */
	ClusterRuntime add(NodeAddress address, @Nullable TlsMaterial tls,
			UnaryOperator<ClusterSettings.Builder> settings) {
		Transport transport = new GrpcTransport(tls, (server) -> {
		}, (channel) -> {
		});
		ClusterSettings.Builder builder = Patience.settings().address(address);
		if (this.seed != null) {
			builder.seedNodes(List.of(this.seed));
		}
		if (this.leases != null) {
			builder.quorum(QuorumSettings.builder().mode(QuorumMode.WITNESS).build());
		}
		ClusterRuntime node = new ClusterRuntime(settings.apply(builder).build(), transport, this.leases);
		this.all.add(node);
		this.nodes.add(node);
		NodeAddress bound = node.bind();
		if (this.seed == null) {
			this.seed = bound;
		}
		return node;
	}

	/** Starts nodes and waits until they are one cluster. */
	TestCluster form(int count) {
		for (int i = 0; i < count; i++) {
			add().join();
		}
		awaitAgreement(count);
		return this;
	}

	/** The nodes that have neither crashed nor been forgotten. */
	List<ClusterRuntime> nodes() {
		return this.nodes;
	}

	ClusterRuntime node(int index) {
		return this.nodes.get(index);
	}

	/** Closes a node without leaving the cluster. */
	NodeAddress crash(int index) {
		ClusterRuntime node = this.nodes.remove(index);
		NodeAddress address = node.self().address();
		node.close();
		return address;
	}

	/** Excludes a node from later assertions. */
	ClusterRuntime forget(int index) {
		return this.nodes.remove(index);
	}

	/** Waits until all nodes see a leader and the same count of UP members, and agree. */
	void awaitAgreement(int count) {
		await(count + " UP members everywhere", () -> this.nodes.stream().allMatch((node) -> agrees(node, count)));
		assertThat(this.nodes).extracting((node) -> node.state().leader()).containsOnly(node(0).state().leader());
	}

	private boolean agrees(ClusterRuntime node, int count) {
		ClusterState state = node.state();
		// the members of a new cluster agree before its first election
		return state.agreed() && state.leader() != null && state.members().size() == count
				&& Objects.equals(state.clusterId(), node(0).state().clusterId())
				&& state.members()
					.stream()
					.allMatch((member) -> member.status() == MemberStatus.UP && member.reachable());
	}

	/** Waits until a condition is true. */
	void await(String what, BooleanSupplier condition) {
		Duration timeout = Patience.or(Duration.ofSeconds(30));
		long deadline = System.nanoTime() + timeout.toNanos();
		while (!condition.getAsBoolean()) {
			if (System.nanoTime() > deadline) {
				throw new AssertionError("Not " + what + " within " + timeout.toSeconds() + " s:\n" + describe());
			}
			sleep();
		}
	}

	private String describe() {
		StringBuilder text = new StringBuilder();
		for (ClusterRuntime node : this.nodes) {
			text.append(node.self()).append(": ").append(node.state()).append('\n');
		}
		return text.toString();
	}

	private static void sleep() {
		try {
			Thread.sleep(10);
		}
		catch (InterruptedException ex) {
			throw new AssertionError(ex);
		}
	}

	@Override
	public void close() {
		this.all.parallelStream().forEach(ClusterRuntime::close);
	}

}
