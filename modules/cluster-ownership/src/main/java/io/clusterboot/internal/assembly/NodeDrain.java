package io.clusterboot.internal.assembly;

import java.util.concurrent.atomic.AtomicBoolean;

import io.clusterboot.NodeAddress;
import io.clusterboot.internal.history.HistoryEntryType;
import io.clusterboot.internal.ownership.DefaultOwnership;
import io.clusterboot.internal.runtime.ClusterRuntime;
import io.clusterboot.messaging.HandlerRegistration;
import io.clusterboot.messaging.IncomingMessage;
import io.clusterboot.messaging.Messenger;

/**
 * Takes this node out of service on request of a member, in the order of a shutdown. The
 * process continues, and running jobs are not interrupted, however long they take.
 */
final class NodeDrain implements AutoCloseable {

	private final ClusterRuntime cluster;

	private final ShutdownSequence shutdown;

	private final AtomicBoolean started = new AtomicBoolean();

	private final Runnable handler;

	NodeDrain(ClusterRuntime cluster, Messenger messenger, ShutdownSequence shutdown) {
		this.cluster = cluster;
		this.shutdown = shutdown;
		this.handler = messenger
			.handle(HandlerRegistration.of(DefaultOwnership.DRAIN_HANDLER, this::onRequest, String.class));
	}

	private String onRequest(IncomingMessage request) {
		if (this.started.compareAndSet(false, true)) {
			NodeAddress self = this.cluster.self().address();
			this.cluster.mutableHistory()
				.recordDecision(HistoryEntryType.COMMAND, self,
						self + " was asked to drain by a command at " + request.sender().address());
			Thread thread = new Thread(this.shutdown::drain, "cluster-drain");
			thread.setDaemon(true);
			thread.start();
		}
		return "";
	}

	@Override
	public void close() {
		this.handler.run();
	}

}
