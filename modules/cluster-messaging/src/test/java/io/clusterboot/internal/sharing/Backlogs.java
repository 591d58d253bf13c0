package io.clusterboot.internal.sharing;

import java.util.Queue;
import java.util.concurrent.CompletableFuture;

import io.clusterboot.Cluster;
import io.clusterboot.NodeId;
import io.clusterboot.internal.feature.NodeServices;
import io.clusterboot.internal.feature.ShutdownStage;
import io.clusterboot.internal.feature.Timer;
import io.clusterboot.internal.sharing.SharedState.Pace;
import io.clusterboot.messaging.Messenger;

/** The example of a feature in {@code architecture.md}. */
final class Backlogs implements AutoCloseable {

	private final Timer timer;

	private final SharedState<String> sizes;

	Backlogs(NodeServices node, Cluster cluster, Messenger messenger, Queue<?> queue) {
		this.timer = node.newTimer();
		this.sizes = new SharedState<>(cluster, messenger, this.timer, "backlog", String.class, Pace.USUAL);
		this.sizes.show(() -> queue.isEmpty() ? "none" : queue.size() + " waiting");
		node.onShutdown(ShutdownStage.TOPICS, () -> CompletableFuture.runAsync(() -> {
			if (!queue.isEmpty()) {
				node.notices().warn("messaging.backlog-lost", "A backlog is lost: " + queue.size());
			}
		}, this.timer));
	}

	String of(NodeId member) {
		return this.sizes.valueOf(member);
	}

	@Override
	public void close() {
		this.sizes.close();
		this.timer.close();
	}

}
