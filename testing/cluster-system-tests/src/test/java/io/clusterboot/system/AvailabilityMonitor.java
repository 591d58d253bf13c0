package io.clusterboot.system;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Checks in the background that healthy nodes are always ready, and that no two groups
 * are primary at the same time.
 */
final class AvailabilityMonitor implements AutoCloseable {

	private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

	private final List<ClusterProcess> healthy;

	private final List<ClusterProcess> all;

	private final ScheduledExecutorService pollers;

	private final Map<ClusterProcess, Integer> readyAnswers = new ConcurrentHashMap<>();

	private final ConcurrentLinkedQueue<String> violations = new ConcurrentLinkedQueue<>();

	/** The answers of the previous round. */
	private List<Optional<ClusterReport>> previous = List.of();

	/**
	 * Starts the checks.
	 * @param healthy nodes that are ready now and must stay ready
	 * @param others further nodes, started or not, that must not form a second primary
	 * group
	 */
	AvailabilityMonitor(List<ClusterProcess> healthy, List<ClusterProcess> others) {
		this.healthy = List.copyOf(healthy);
		this.all = new ArrayList<>(healthy);
		this.all.addAll(others);
		this.pollers = Executors.newScheduledThreadPool(this.healthy.size() + 1);
		this.healthy.forEach((node) -> poll(() -> checkReadiness(node)));
		poll(this::checkGroups);
	}

	private void poll(Runnable check) {
		this.pollers.scheduleWithFixedDelay(() -> {
			try {
				check.run();
			}
			catch (RuntimeException ex) {
				this.violations.add("Monitoring failed: " + ex);
				throw ex;
			}
		}, 0, POLL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
	}

	/** Ignores missing answers of a node that still listens: then the machine is slow. */
	private void checkReadiness(ClusterProcess node) {
		OptionalInt status = node.readiness();
		if (status.isEmpty()) {
			if (!node.isListening()) {
				this.violations.add(node + " does not listen");
			}
		}
		else if (status.getAsInt() == 200) {
			this.readyAnswers.merge(node, 1, Integer::sum);
		}
		else {
			this.violations.add(node + " is not ready: " + status.getAsInt() + ", " + describe(node.report()));
		}
	}

	/**
	 * Two nodes cannot answer at the same moment, so this compares the answer of the
	 * second node with those of the first one before and after it.
	 */
	private void checkGroups() {
		List<Optional<ClusterReport>> present = this.all.stream().map(ClusterProcess::report).toList();
		for (int i = 0; i < this.previous.size(); i++) {
			for (int j = i + 1; j < this.previous.size(); j++) {
				Optional<ClusterReport> second = this.previous.get(j);
				if (areInDifferentPrimaryGroups(i, this.previous.get(i), j, second)
						&& areInDifferentPrimaryGroups(i, present.get(i), j, second)) {
					this.violations.add("Two primary groups: " + this.all.get(i) + " returns "
							+ describe(present.get(i)) + ", " + this.all.get(j) + " returns " + describe(second));
				}
			}
		}
		this.previous = present;
	}

	/**
	 * Returns whether two nodes are in different primary groups. While a member joins or
	 * leaves, only one of the two may list the other, but both have the same leader.
	 */
	private boolean areInDifferentPrimaryGroups(int i, Optional<ClusterReport> first, int j,
			Optional<ClusterReport> second) {
		if (first.isEmpty() || second.isEmpty() || !first.get().isPrimary() || !second.get().isPrimary()) {
			return false;
		}
		if (!first.get().clusterId().equals(second.get().clusterId())) {
			return true;
		}
		boolean firstLists = first.get().member(this.all.get(j).address()).isPresent();
		boolean secondLists = second.get().member(this.all.get(i).address()).isPresent();
		boolean sameLeader = first.get().leader().equals(second.get().leader());
		return sameLeader ? !firstLists && !secondLists : !firstLists || !secondLists;
	}

	private static String describe(Optional<ClusterReport> report) {
		return report.map((known) -> known.json().toString()).orElse("nothing");
	}

	/** Ends the checks, and fails if any of them failed. */
	@Override
	public void close() {
		this.pollers.shutdown();
		try {
			assertThat(this.pollers.awaitTermination(1, TimeUnit.MINUTES)).as("last requests have ended").isTrue();
		}
		catch (InterruptedException ex) {
			throw new IllegalStateException(ex);
		}
		assertThat(this.violations).as("violations").isEmpty();
		assertThat(this.readyAnswers).as("nodes that were ready").containsOnlyKeys(this.healthy);
	}

}
