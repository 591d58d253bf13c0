package io.clusterboot.internal.runtime;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

import io.clusterboot.ClusterState;
import io.clusterboot.ContactPointProvider;
import io.clusterboot.NodeAddress;
import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.logging.RateLimitedLog;
import io.clusterboot.internal.node.Input;
import org.slf4j.event.Level;

/**
 * Looks up the contact points of a node on a dedicated thread. A node needs them to join,
 * and its group needs them to find other groups. In the primary group, only the leader
 * looks them up.
 */
final class ContactPointLookup {

	private static final long INTERVAL_MS = 1000;

	/** A member skips all but every fifth lookup. */
	private static final int MEMBER_INTERVALS = 5;

	private final RateLimitedLog log = new RateLimitedLog(Loggers.NETWORK);

	private final List<ContactPointProvider> providers;

	private final Supplier<ClusterState> state;

	private final Consumer<Input> inputs;

	private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor((task) -> {
		Thread thread = new Thread(task, "cluster-contact-points");
		thread.setDaemon(true);
		return thread;
	});

	private long intervals;

	ContactPointLookup(List<ContactPointProvider> providers, Supplier<ClusterState> state, Consumer<Input> inputs) {
		this.providers = providers;
		this.state = state;
		this.inputs = inputs;
	}

	void start() {
		if (!this.providers.isEmpty()) {
			Future<?> unused = this.timer.scheduleWithFixedDelay(this::tick, 0, INTERVAL_MS, TimeUnit.MILLISECONDS);
		}
	}

	void stop() {
		this.timer.shutdownNow();
	}

	private void tick() {
		ClusterState state = this.state.get();
		boolean member = state.clusterId() != null;
		boolean searches = !state.isPrimary() || state.self().equals(state.leader());
		if (member && !(searches && ++this.intervals % MEMBER_INTERVALS == 0)) {
			return;
		}
		Input.ContactPointsFound found = lookUp();
		this.inputs.accept(found);
		// a node that is not a member reports the problems as the reason
		if (member && !found.problems().isEmpty() && !this.timer.isShutdown()) {
			this.log.log(Level.WARN, "contact-points", "The lookup of contact points failed: "
					+ String.join("; ", found.problems()) + ". New nodes may not find the cluster");
		}
	}

	private Input.ContactPointsFound lookUp() {
		Set<NodeAddress> addresses = new TreeSet<>();
		List<String> problems = new ArrayList<>();
		for (ContactPointProvider provider : this.providers) {
			try {
				Collection<NodeAddress> found = provider.findContactPoints();
				addresses.addAll(found);
				if (found.isEmpty()) {
					problems.add(provider + ": no node found");
				}
			}
			catch (Throwable ex) {
				// Includes errors of the application, which would end all further
				// lookups.
				problems.add(provider + ": " + Objects.requireNonNullElse(ex.getMessage(), ex));
				Loggers.NETWORK.debug("The lookup of {} failed", provider, ex);
			}
		}
		return new Input.ContactPointsFound(List.copyOf(addresses), problems);
	}

}
