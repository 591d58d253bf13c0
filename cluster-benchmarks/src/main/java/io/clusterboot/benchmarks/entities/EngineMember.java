package io.clusterboot.benchmarks.entities;

import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

import io.clusterboot.NodeAddress;
import io.clusterboot.internal.assembly.OwnershipServices;
import io.clusterboot.internal.assembly.ShutdownSequence;
import io.clusterboot.internal.entities.EntityRuntime;
import io.clusterboot.internal.entities.EntitySettings;
import io.clusterboot.internal.messaging.Codecs;
import io.clusterboot.internal.messaging.DefaultMessenger;
import io.clusterboot.internal.runtime.ClusterRuntime;
import io.clusterboot.internal.transport.grpc.GrpcTransport;
import io.clusterboot.messaging.MessagingSettings;
import io.clusterboot.messaging.Messenger;
import io.clusterboot.settings.ClusterSettings;

/** A member of Cluster Boot without Spring, with default settings. */
final class EngineMember implements AutoCloseable {

	final ClusterRuntime cluster;

	final Messenger messenger;

	final OwnershipServices ownership;

	private final ExecutorService executor = Executors.newCachedThreadPool();

	EngineMember(List<NodeAddress> seeds) {
		GrpcTransport transport = new GrpcTransport(null, (server) -> {
		}, (channel) -> {
		});
		this.cluster = new ClusterRuntime(
				ClusterSettings.builder().address(new NodeAddress("127.0.0.1", 0)).seedNodes(seeds).build(), transport);
		this.messenger = new DefaultMessenger(this.cluster, transport.conversations(), MessagingSettings.DEFAULT,
				new Codecs(List.of()), this.executor);
		this.ownership = new OwnershipServices(this.cluster, this.messenger,
				MessagingSettings.DEFAULT.maxPayloadBytes(), new ShutdownSequence(this.cluster, Pair.TIMEOUT),
				(event) -> {
				});
		this.cluster.join();
	}

	EntityRuntime createEntities() {
		return this.ownership.createEntities(EntitySettings.DEFAULT, this.executor, null);
	}

	@Override
	public void close() {
		this.ownership.close();
		this.messenger.close();
		this.cluster.close();
		this.executor.shutdownNow();
	}

}
