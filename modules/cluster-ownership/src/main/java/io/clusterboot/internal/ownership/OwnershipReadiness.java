package io.clusterboot.internal.ownership;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.LongSupplier;

import io.clusterboot.NodeAddress;
import io.clusterboot.internal.Validity;
import io.clusterboot.internal.logging.Loggers;

/**
 * Finds out when locks and entities begin to work on this member. The proof is the grant
 * of a private lock, so it waits for nothing that a replica holds which is to be
 * replaced.
 */
public final class OwnershipReadiness {

	/** A platform may start the next seed node only when this node is ready. */
	private static final long SEED_NODES_MS = 30_000;

	private final OwnershipRuntime runtime;

	private final List<NodeAddress> seedNodes;

	private final LongSupplier clock;

	private final ShardClaim probe;

	private long askedAt = Validity.NEVER;

	private volatile boolean done;

	public OwnershipReadiness(OwnershipRuntime runtime, List<NodeAddress> seedNodes, LongSupplier clock) {
		this.runtime = runtime;
		this.seedNodes = seedNodes;
		this.clock = clock;
		this.probe = new ShardClaim(runtime, "readiness/" + UUID.randomUUID(), this::finish);
		this.probe.start();
	}

	private void finish() {
		this.done = true;
		this.probe.release();
	}

	/** Returns why the application is not ready yet. */
	public synchronized Optional<String> objection() {
		if (this.done) {
			return Optional.empty();
		}
		long now = this.clock.getAsLong();
		if (this.askedAt == Validity.NEVER) {
			this.askedAt = now;
			Loggers.OWNERSHIP.info(
					"The application becomes ready when the leader grants it locks (clusterboot.readiness.ownership)");
		}
		List<NodeAddress> missing = this.seedNodes.stream()
			.filter((seed) -> this.runtime.state().member(seed).isEmpty())
			.toList();
		if (now - this.askedAt >= SEED_NODES_MS && !missing.isEmpty()) {
			Loggers.OWNERSHIP.warn("Readiness no longer waits for locks: the seed nodes {} are missing, "
					+ "and may start only after this member is ready. "
					+ "Requests that need a lock or an entity fail until there is a leader. Let your "
					+ "platform start the seed nodes at the same time", missing);
			finish();
			return Optional.empty();
		}
		return Optional.of("No leader has granted a lock to this member yet");
	}

}
