package io.clusterboot.internal.spring.ports;

import java.util.concurrent.atomic.AtomicBoolean;

import io.clusterboot.NodeAddress;
import io.clusterboot.internal.ownership.DefaultOwnership;
import io.clusterboot.internal.runtime.ClusterRuntime;
import io.clusterboot.internal.runtime.HistoryEntryType;
import io.clusterboot.messaging.HandlerRegistration;
import io.clusterboot.messaging.IncomingMessage;
import io.clusterboot.messaging.Messenger;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.ApplicationContext;

/**
 * Takes this node out of service on request of a member, in the order of a shutdown. The
 * process continues, and running jobs are not interrupted, however long they take.
 */
public final class NodeDrain implements AutoCloseable {

	private final ClusterRuntime cluster;

	private final DefaultOwnership ownership;

	private final @Nullable ShutdownDelay delay;

	private final ApplicationContext context;

	private final AtomicBoolean started = new AtomicBoolean();

	private final Runnable handler;

	public NodeDrain(ClusterRuntime cluster, Messenger messenger, DefaultOwnership ownership,
			@Nullable ShutdownDelay delay, ApplicationContext context) {
		this.cluster = cluster;
		this.ownership = ownership;
		this.delay = delay;
		this.context = context;
		this.handler = messenger
			.handle(HandlerRegistration.of(DefaultOwnership.DRAIN_HANDLER, this::onRequest, String.class));
	}

	private String onRequest(IncomingMessage request) {
		if (this.started.compareAndSet(false, true)) {
			NodeAddress self = this.cluster.self().address();
			this.cluster.mutableHistory()
				.recordDecision(HistoryEntryType.COMMAND, self,
						self + " was asked to drain by a command at " + request.sender().address());
			Thread thread = new Thread(this::drain, "cluster-drain");
			thread.setDaemon(true);
			thread.start();
		}
		return "";
	}

	private void drain() {
		AvailabilityChangeEvent.publish(this.context, ReadinessState.REFUSING_TRAFFIC);
		if (this.delay != null) {
			this.delay.await("Draining");
		}
		this.ownership.handOver().join();
		this.cluster.leave().join();
	}

	@Override
	public void close() {
		this.handler.run();
	}

}
