package io.clusterboot.internal.runtime;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

import io.clusterboot.ClusterState;
import io.clusterboot.ContactPointProvider;
import io.clusterboot.NodeAddress;
import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.logging.RateLimitedLog;
import io.clusterboot.internal.protocol.Input;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;

/**
 * Looks up the contact points of a node on a dedicated thread. A node needs them to join,
 * and its group needs them to find other groups. In the primary group, only the leader
 * looks them up, but each member keeps its entry in a {@link ContactPointRegistry}.
 */
final class ContactPointLookup {

	private static final long INTERVAL_MS = 1000;

	/** Measured on the clock, because a registry that is away may block each tick. */
	private static final long MEMBER_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(5);

	private static final long DEREGISTRATION_TIMEOUT_MS = 2000;

	private final RateLimitedLog log = new RateLimitedLog(Loggers.NETWORK);

	private final List<ContactPointProvider> providers;

	private final List<ContactPointRegistry> registries;

	private final Supplier<ClusterState> state;

	private final Consumer<Input> inputs;

	private final LongSupplier nanoTime;

	final VitalTimer timer = new VitalTimer("cluster-contact-points");

	private @Nullable Future<?> ticks;

	private long lookedUpAt;

	ContactPointLookup(List<ContactPointProvider> providers, Supplier<ClusterState> state, Consumer<Input> inputs) {
		this(providers, state, inputs, System::nanoTime);
	}

	ContactPointLookup(List<ContactPointProvider> providers, Supplier<ClusterState> state, Consumer<Input> inputs,
			LongSupplier nanoTime) {
		this.nanoTime = nanoTime;
		this.lookedUpAt = nanoTime.getAsLong();
		this.providers = providers;
		this.registries = providers.stream()
			.filter(ContactPointRegistry.class::isInstance)
			.map(ContactPointRegistry.class::cast)
			.toList();
		this.state = state;
		this.inputs = inputs;
	}

	/** Starts with the address that the node has bound. */
	synchronized void start(String cluster, NodeAddress self) {
		if (!this.providers.isEmpty() && !this.timer.isShutdown()) {
			this.ticks = this.timer.scheduleWithFixedDelay(() -> tick(cluster, self), 0, INTERVAL_MS,
					TimeUnit.MILLISECONDS);
		}
	}

	/** Interrupts the lookup, and begins to remove the entries of this node. */
	synchronized void stop() {
		if (this.ticks != null && this.ticks.cancel(true)) {
			this.registries.forEach((registry) -> this.timer.execute(registry::deregister));
		}
		this.timer.shutdown();
	}

	/** Waits briefly after {@link #stop}. An entry that remains expires. */
	void awaitDeregistration() {
		try {
			if (!this.registries.isEmpty()
					&& !this.timer.awaitTermination(DEREGISTRATION_TIMEOUT_MS, TimeUnit.MILLISECONDS)) {
				Loggers.NETWORK.debug("This node stops before it has been removed from {}", this.registries);
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	private void tick(String cluster, NodeAddress self) {
		List<String> problems = new ArrayList<>();
		List<ContactPointProvider> available = new ArrayList<>(this.providers);
		for (ContactPointRegistry registry : this.registries) {
			try {
				registry.register(cluster, self);
			}
			catch (Throwable ex) {
				problems.add(problem(registry, ex));
				available.remove(registry);
			}
		}
		ClusterState state = this.state.get();
		boolean member = state.clusterId() != null;
		boolean searches = !state.isPrimary() || state.self().equals(state.leader());
		long now = this.nanoTime.getAsLong();
		if (!member || (searches && now - this.lookedUpAt >= MEMBER_INTERVAL_NANOS)) {
			this.lookedUpAt = now;
			List<NodeAddress> addresses = lookUp(available, member, problems);
			this.inputs.accept(new Input.ContactPointsFound(addresses, problems));
		}
		// a node that is not a member reports the problems as the reason
		if (member && !problems.isEmpty() && !this.timer.isShutdown()) {
			this.log.log(Level.WARN, "contact-points", "The lookup of contact points failed: "
					+ String.join("; ", problems) + ". New nodes may not find the cluster");
		}
	}

	private static List<NodeAddress> lookUp(List<ContactPointProvider> providers, boolean member,
			List<String> problems) {
		Set<NodeAddress> addresses = new TreeSet<>();
		for (ContactPointProvider provider : providers) {
			if (!member && provider instanceof ContactPointRegistry registry && registry.isRecovering()) {
				problems.add(provider + ": available again, waiting for running nodes to register");
				continue;
			}
			try {
				Collection<NodeAddress> found = provider.findContactPoints();
				addresses.addAll(found);
				if (found.isEmpty()) {
					problems.add(provider + ": no node found");
				}
			}
			catch (Throwable ex) {
				problems.add(problem(provider, ex));
			}
		}
		return List.copyOf(addresses);
	}

	/** Also takes errors of the application, which would end all further lookups. */
	private static String problem(ContactPointProvider provider, Throwable failure) {
		Loggers.NETWORK.debug("The lookup of {} failed", provider, failure);
		return provider + ": " + Objects.requireNonNullElse(failure.getMessage(), failure);
	}

}
