package io.clusterboot.system;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

import org.springframework.util.function.ThrowingSupplier;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Checks in the background that routine work, such as a rolling update, raises no alarm:
 * no node reports a problem, is degraded, or logs a problem.
 */
final class Alarms implements AutoCloseable {

	static final String SPLIT = "The cluster is split";

	static final String OTHER_SECRET = "A node with another secret is running";

	static final String OTHER_DATABASE = "uses another database";

	static final String DEGRADED = "DEGRADED";

	/** Each poll costs processor time. The log has the problems that are shorter. */
	private static final long POLL_INTERVAL_MILLIS = 1000;

	private final ScheduledExecutorService poller = Executors.newSingleThreadScheduledExecutor();

	private final Set<String> raised = ConcurrentHashMap.newKeySet();

	private final AtomicInteger answers = new AtomicInteger();

	private final Map<ClusterProcess, Integer> earlierLines = new HashMap<>();

	private final List<ClusterProcess> nodes;

	private final Future<?> polls;

	/** Starts to watch some nodes, which may start and stop meanwhile. */
	Alarms(List<ClusterProcess> nodes) {
		this.nodes = nodes;
		nodes.forEach((node) -> this.earlierLines.put(node, node.logOfAllStarts().size()));
		this.polls = this.poller.scheduleWithFixedDelay(() -> nodes.forEach(this::poll), 0, POLL_INTERVAL_MILLIS,
				TimeUnit.MILLISECONDS);
	}

	private void poll(ClusterProcess node) {
		if (node.isAlive()) {
			node.health().filter((health) -> health.has("details")).ifPresent((health) -> {
				this.answers.incrementAndGet();
				if (health.path("status").asString().equals(DEGRADED) || !health.at("/details/problems").isEmpty()) {
					this.raised.add(node + ": " + health);
				}
			});
		}
	}

	/** Ends the checks, and fails if there was an alarm. */
	@Override
	public void close() {
		boolean hasFailed = this.polls.isDone();
		this.poller.shutdown();
		if (hasFailed) {
			ThrowingSupplier.of(this.polls::get).get();
		}
		for (ClusterProcess node : this.nodes) {
			node.logOfAllStarts()
				.stream()
				.skip(this.earlierLines.getOrDefault(node, 0))
				.filter((line) -> line.contains(SPLIT) || line.contains(OTHER_SECRET) || line.contains(OTHER_DATABASE))
				.forEach((line) -> this.raised.add(node + ": " + line));
		}
		assertThat(this.raised).as("alarms").isEmpty();
		assertThat(this.answers).as("answers with the details of the health").hasPositiveValue();
	}

}
