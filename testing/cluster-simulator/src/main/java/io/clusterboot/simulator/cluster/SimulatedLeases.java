package io.clusterboot.simulator.cluster;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

import io.clusterboot.NodeId;
import io.clusterboot.internal.protocol.Input;
import io.clusterboot.internal.protocol.LeaseResult;
import io.clusterboot.internal.protocol.Output;
import org.jspecify.annotations.Nullable;

/**
 * Carries requests between the nodes and the store that serves as the witness. All nodes
 * reach it, regardless of the network between them. While it is away for a node, that
 * node gets no answer, but some of its writes take effect, late and in any order.
 */
final class SimulatedLeases {

	private static final int MAX_DELAY_MS = 50;

	private static final int MAX_LATE_MS = 15_000;

	private final SimulatedCluster cluster;

	private final Store original = new Store(new SimulatedLease(), new LinkedHashMap<>());

	private @Nullable Store copy;

	/** The token of the lease that an owner has released last. */
	private final Map<NodeId, Long> released = new HashMap<>();

	/** The time until which requests of a node are not answered, in virtual ms. */
	private final Map<SimulatedNode, Long> awayUntil = new HashMap<>();

	/** What the process of a node has seen of a Kubernetes Lease. */
	private final Map<SimulatedNode, Sighting> sightings = new HashMap<>();

	SimulatedLeases(SimulatedCluster cluster) {
		this.cluster = cluster;
	}

	/** Leaves requests of a node unanswered until a time. */
	void away(SimulatedNode node, long until) {
		this.awayUntil.merge(node, until, Math::max);
	}

	/** Answers a request after a delay, unless the process has terminated. */
	void ask(SimulatedNode node, Output.LeaseRequest request, SplittableRandom random) {
		long process = node.process();
		long sentAt = this.cluster.now();
		ProcessThreads threads = node.threads();
		AtomicBoolean answered = new AtomicBoolean();
		Consumer<LeaseResult> answer = (result) -> threads.query(() -> {
			if (node.process() == process && !answered.getAndSet(true)) {
				node.arrive(new Input.LeaseAnswered(request, result));
				if (result instanceof LeaseResult.Read read && read.reading() != null) {
					node.readings.accept(read.reading(), this.cluster.now() - sentAt);
				}
			}
		});
		if (threads.takeTime()) {
			this.cluster.after(request.timeout().toMillis(), () -> {
				if (!answered.get()) {
					answer.accept(new LeaseResult.Failed("no answer in time"));
				}
			});
		}
		threads.query(() -> send(node, request, random, answer));
	}

	private void send(SimulatedNode node, Output.LeaseRequest request, SplittableRandom random,
			Consumer<LeaseResult> answer) {
		long process = node.process();
		if (request instanceof Output.ReadLease && SimulatedStore.of(node) == SimulatedStore.PLAIN) {
			this.cluster.after(1, () -> answer.accept(new LeaseResult.Unsupported()));
		}
		else if (isAway(node)) {
			sometimesLate(random, () -> perform(node, process, request));
			// a store that refuses connections fails at once
			long timeout = random.nextBoolean() ? request.timeout().toMillis() : MAX_DELAY_MS;
			this.cluster.after(timeout, () -> answer.accept(new LeaseResult.Failed("no answer in time")));
		}
		else {
			// the answer of an overloaded store comes just in time
			long back = (random.nextInt(200) == 0) ? random.nextLong(request.timeout().toMillis() / 2) : delay(random);
			this.cluster.after(delay(random), () -> {
				LeaseResult result = perform(node, process, request);
				this.cluster.after(back, () -> answer.accept(result));
			});
		}
	}

	private LeaseResult perform(SimulatedNode node, long process, Output.LeaseRequest request) {
		SimulatedLease lease = lease(node);
		long now = this.cluster.now();
		if (request instanceof Output.AcquireLease acquire) {
			// the node repeats its last release, as a real one does
			lease.release(acquire.owner(), this.released.getOrDefault(acquire.owner(), 0L), false, now);
			return lease.acquire(acquire.owner(), acquire.validity(), now);
		}
		if (request instanceof Output.TakeLease take) {
			return lease.take(take.revision(), take.entry(), now);
		}
		if (request instanceof Output.RenewLease renew) {
			return lease.renew(renew.token(), renew.entry(), now);
		}
		return read(node, process);
	}

	LeaseResult.Read read(SimulatedNode node, long process) {
		SimulatedLease lease = lease(node);
		if (SimulatedStore.of(node) != SimulatedStore.KUBERNETES) {
			return lease.read(this.cluster.now() - lease.writtenAt());
		}
		Sighting first = this.sightings.merge(node, new Sighting(process, lease.revision(), node.monotonicTime()),
				(before, next) -> (before.process() == process && before.revision() == next.revision()) ? before
						: next);
		return lease.read(node.monotonicTime() - first.at());
	}

	void release(SimulatedNode node, Output.ReleaseLease release, SplittableRandom random) {
		long token = lease(node).tokenOf(release.owner(), this.cluster.now());
		if (token != 0) {
			this.released.put(release.owner(), token);
			send(node, random, () -> lease(node).release(release.owner(), token, false, this.cluster.now()));
		}
	}

	void release(SimulatedNode node, Output.ReturnLease release, boolean keysFree, SplittableRandom random) {
		// after the answer to a request that is taking the lease
		this.cluster.after(MAX_DELAY_MS, () -> send(node, random, () -> {
			if (keysFree || release.guard() == null) {
				lease(node).release(release.owner(), release.token(), keysFree, this.cluster.now());
			}
			else {
				lease(node).renew(release.token(), release.guard(), this.cluster.now());
			}
		}));
	}

	private void send(SimulatedNode node, SplittableRandom random, Runnable write) {
		if (isAway(node)) {
			sometimesLate(random, write);
		}
		else {
			this.cluster.after(delay(random), write);
		}
	}

	private void sometimesLate(SplittableRandom random, Runnable request) {
		if (random.nextInt(4) == 0) {
			this.cluster.after(random.nextBoolean() ? delay(random) : random.nextInt(MAX_LATE_MS), request);
		}
	}

	private static long delay(SplittableRandom random) {
		return 1 + random.nextInt(MAX_DELAY_MS);
	}

	boolean isAway(SimulatedNode node) {
		return this.cluster.now() < this.awayUntil.getOrDefault(node, 0L);
	}

	SimulatedLease lease(SimulatedNode node) {
		return store(node).lease();
	}

	/** Returns the rows of the processes in the database of a node, by their ids. */
	Map<String, SimulatedRegistry.Row> rows(SimulatedNode node) {
		return store(node).rows();
	}

	private Store store(SimulatedNode node) {
		if (SimulatedStore.of(node) != SimulatedStore.COPY) {
			return this.original;
		}
		if (this.copy == null) {
			this.copy = new Store(this.original.lease().copy(), new LinkedHashMap<>(this.original.rows()));
		}
		return this.copy;
	}

	private record Store(SimulatedLease lease, Map<String, SimulatedRegistry.Row> rows) {
	}

	/** When a process first read a revision, by its own clock. */
	private record Sighting(long process, long revision, long at) {
	}

}
