package io.clusterboot.internal.ownership;

import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

import io.clusterboot.NodeAddress;
import io.clusterboot.internal.messaging.Codecs;
import io.clusterboot.internal.messaging.DefaultMessenger;
import io.clusterboot.internal.runtime.ClusterRuntime;
import io.clusterboot.internal.transport.grpc.GrpcTransport;
import io.clusterboot.messaging.MessagingSettings;
import io.clusterboot.settings.ClusterSettings;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link OwnershipReadiness}, on a node that never joins. */
class OwnershipReadinessTests {

	@Test
	void onlyTheWaitForMissingSeedNodesHasALimit() {
		GrpcTransport transport = new GrpcTransport(null, (server) -> {
		}, (channel) -> {
		}, MessagingSettings.DEFAULT.maxPayloadBytes());
		AtomicLong now = new AtomicLong();
		try (ClusterRuntime cluster = new ClusterRuntime(
				ClusterSettings.builder().name("ready").address(new NodeAddress("127.0.0.1", 0)).build(), transport);
				DefaultMessenger messenger = new DefaultMessenger(cluster, transport.conversations(),
						MessagingSettings.DEFAULT, new Codecs(List.of()), Runnable::run);
				OwnershipRuntime runtime = new OwnershipRuntime(cluster, messenger, Capacity.DEFAULT)) {
			OwnershipReadiness withSeed = new OwnershipReadiness(runtime, List.of(Processes.node(1).address()),
					now::get);
			OwnershipReadiness withWitness = new OwnershipReadiness(runtime, List.of(), now::get);
			assertThat(withSeed.objection()).isPresent();
			assertThat(withWitness.objection()).isPresent();
			now.set(30_000);
			assertThat(withSeed.objection()).isEmpty();
			assertThat(withWitness.objection()).isPresent();
		}
	}

}
