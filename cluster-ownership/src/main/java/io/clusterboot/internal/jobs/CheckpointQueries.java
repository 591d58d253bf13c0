package io.clusterboot.internal.jobs;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import io.clusterboot.Capability;
import io.clusterboot.Cluster;
import io.clusterboot.ClusterState;
import io.clusterboot.NodeId;
import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.ownership.v1.JobUpdates;
import io.clusterboot.messaging.HandlerRegistration;
import io.clusterboot.messaging.IncomingMessage;
import io.clusterboot.messaging.Messenger;

/**
 * Asks the other members for their {@link CheckpointCopies}. A member that has just
 * joined can become an owner before they have told it anything.
 */
final class CheckpointQueries implements AutoCloseable {

	private static final String HANDLER = "clusterboot.jobs.checkpoint";

	private static final Duration TIMEOUT = Duration.ofSeconds(3);

	private final Cluster cluster;

	private final Messenger messenger;

	private final SharedJobBoard board;

	private final Runnable registration;

	CheckpointQueries(Cluster cluster, Messenger messenger, SharedJobBoard board) {
		this.cluster = cluster;
		this.messenger = messenger;
		this.board = board;
		this.registration = messenger.handle(HandlerRegistration.of(HANDLER, this::onQuery, String.class));
	}

	/** Completes when each reachable member has answered or failed to. */
	CompletableFuture<Void> collect(String singleton) {
		ClusterState state = this.cluster.state();
		return CompletableFuture.allOf(state.members()
			.stream()
			.filter((member) -> member.reachable() && member.supports(Capability.JOBS)
					&& !member.id().equals(state.self()))
			.map((member) -> ask(member.id(), singleton))
			.toArray(CompletableFuture[]::new));
	}

	private CompletableFuture<Void> ask(NodeId member, String singleton) {
		return this.messenger.<JobUpdates>ask(member, HANDLER, singleton, Map.of(), JobUpdates.class, TIMEOUT)
			.thenAccept((answer) -> this.board.change((board) -> board.onUpdates(member, answer)))
			.exceptionally((failure) -> {
				// as a node without Spring, which has no copies
				Loggers.OWNERSHIP.debug("{} has not sent its checkpoint of '{}': {}", member, singleton,
						String.valueOf(failure));
				return null;
			});
	}

	private JobUpdates onQuery(IncomingMessage message) {
		JobUpdates.Builder answer = JobUpdates.newBuilder();
		this.board.read((board) -> board.checkpoint((String) message.payload())).ifPresent(answer::addCheckpoints);
		return answer.build();
	}

	@Override
	public void close() {
		this.registration.run();
	}

}
