package io.clusterboot.spring.autoconfigure.actuate;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

import io.clusterboot.NodeAddress;
import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.logging.Printable;
import io.clusterboot.ownership.OwnedKey;
import org.jspecify.annotations.Nullable;

/** Finds out what the move of a singleton waits for. */
final class MoveProgress {

	/** An owner without running work hands over well within this time. */
	private static final Duration TIMEOUT = Duration.ofSeconds(2);

	private static final long POLL_INTERVAL_MS = 100;

	private static final int MAX_RUNS = 10;

	private MoveProgress() {
	}

	/**
	 * Moves a singleton, and waits briefly until its owner has released it.
	 * @return what the move waits for; null if it has ended, or if no leader knows
	 */
	static @Nullable String move(ClusterEndpoint endpoint, @Nullable String singleton, @Nullable String to) {
		OwnedKey before = find(endpoint, singleton).orElse(null);
		endpoint.command(Command.ForCluster.MOVE.operation(), singleton, to);
		if (before == null || (to != null && before.owner().equals(NodeAddress.parse(to)))) {
			return null;
		}
		long deadline = System.nanoTime() + TIMEOUT.toNanos();
		while (find(endpoint, singleton).filter((key) -> key.token() == before.token()).isPresent()) {
			if (System.nanoTime() - deadline >= 0) {
				String message = "The move of '" + singleton + "' waits for " + work(endpoint, before) + " on "
						+ before.owner() + ". If that never ends, restart that member or declare it down";
				Loggers.OWNERSHIP.info(Printable.of(message));
				return message;
			}
			LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(POLL_INTERVAL_MS));
		}
		return null;
	}

	private static Optional<OwnedKey> find(ClusterEndpoint endpoint, @Nullable String singleton) {
		return Optional.ofNullable(endpoint.owners())
			.flatMap((keys) -> keys.stream().filter((key) -> !key.lock() && key.key().equals(singleton)).findAny());
	}

	private static String work(ClusterEndpoint endpoint, OwnedKey key) {
		List<String> runs = endpoint.describeJobs()
			.jobs()
			.stream()
			.filter((job) -> job.singleton().equals(key.key()) && job.state().equals("running"))
			.limit(MAX_RUNS)
			.map((job) -> "the run of '" + job.name() + "'"
					+ ((job.lastRun() != null) ? " that began at " + job.lastRun().started() : ""))
			.toList();
		return runs.isEmpty() ? "the stop of the singleton" : String.join(" and ", runs);
	}

}
