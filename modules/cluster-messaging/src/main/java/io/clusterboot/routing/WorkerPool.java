package io.clusterboot.routing;

import java.lang.reflect.Type;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import java.util.stream.IntStream;

import io.clusterboot.Cluster;
import io.clusterboot.ClusterEvent;
import io.clusterboot.ClusterState;
import io.clusterboot.MemberEvent;
import io.clusterboot.MetadataChangedEvent;
import io.clusterboot.NodeId;
import io.clusterboot.internal.feature.NodeServices;
import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.offers.Offer;
import io.clusterboot.internal.offers.Offers;
import io.clusterboot.messaging.HandlerRegistration;

/**
 * The workers of a pool on this member. Each member with the role and the pool derives
 * from its own snapshot which workers it runs, without a coordinator. Workers are spread
 * evenly, and when a member is removed, the other members start its workers. A
 * {@link Router} with the same settings sends to the workers, from any member.
 * <p>
 * Members see changes of the membership at slightly different times. Therefore, a worker
 * that moves to another member keeps running for a while to handle messages that were
 * already sent to it. A worker also starts with its first message, because the sender may
 * know the assignment earlier than this member. For a short time, two members may run the
 * same worker, so a worker is not a singleton.
 * <p>
 * A Spring application usually calls other members through an interface with
 * {@code @ClusterExchange}, and needs a pool only to limit how much of some work the
 * whole cluster does at once. Such an application creates a pool with
 * {@code ClusterRouterFactory}.
 */
public final class WorkerPool implements AutoCloseable {

	/**
	 * How long a worker that moved still accepts messages, because other members may not
	 * know yet that it moved.
	 */
	private static final Duration MOVED_WORKER_TIMEOUT = Duration.ofSeconds(10);

	private final Cluster cluster;

	private final Offers offers;

	private final RouterSettings settings;

	private final PoolSettings pool;

	private final RouterEnvironment environment;

	private final List<Worker> workers = new ArrayList<>();

	private final List<Runnable> registrations = new ArrayList<>();

	private final CoalescingTask settling;

	private final Cluster.Subscription subscription;

	private volatile Assignment assignment = Assignment.NONE;

	private volatile DelayedTasks.Handle nextSettling = DelayedTasks.Handle.NONE;

	private volatile boolean closed;

	/**
	 * Creates the workers of this member. Call this constructor before the member joins,
	 * or the first messages may find no handler.
	 * @param cluster the cluster of this member
	 * @param registry registers a handler and returns an action that removes it, such as
	 * {@code messenger::handle}
	 * @param settings the settings of the routers that send to the pool; must have a pool
	 * @param factory creates the workers
	 * @param executor starts and stops the workers
	 * @param types the payload types that the workers accept, at least one
	 * @throws IllegalArgumentException if the settings have no pool, or if the registry
	 * has a handler of the same name
	 */
	public WorkerPool(Cluster cluster, Function<? super HandlerRegistration, ? extends Runnable> registry,
			RouterSettings settings, WorkerFactory factory, Executor executor, Type... types) {
		this(cluster, registry, settings, factory, RouterEnvironment.real(executor), types);
	}

	WorkerPool(Cluster cluster, Function<? super HandlerRegistration, ? extends Runnable> registry,
			RouterSettings settings, WorkerFactory factory, RouterEnvironment environment, Type... types) {
		PoolSettings pool = settings.pool();
		if (pool == null) {
			throw new IllegalArgumentException("Router '" + settings.name() + "' has no pool: set clusterboot.routers."
					+ settings.name() + ".pool.max-total");
		}
		this.cluster = cluster;
		this.offers = NodeServices.of(cluster).offers();
		this.settings = settings;
		this.pool = pool;
		this.environment = environment;
		this.settling = new CoalescingTask(environment.executor(), this::settle);
		for (int number = 0; number < pool.maxTotal(); number++) {
			this.workers
				.add(new Worker(Routee.workerName(settings.handler(), number), number, factory, environment.clock()));
		}
		register(registry, types);
		this.registrations
			.add(this.offers.add(new Offer(Offer.Kind.POOL, settings.handler(), String.valueOf(pool.maxTotal()))));
		this.registrations.add(0, this.offers.onChange(this::onOffersChanged));
		this.subscription = NodeServices.observe(cluster, this::changed);
		this.settling.request();
	}

	private void register(Function<? super HandlerRegistration, ? extends Runnable> registry, Type... types) {
		try {
			for (Worker worker : this.workers) {
				this.registrations.add(registry.apply(HandlerRegistration.of(worker.name(), worker, types)));
			}
		}
		catch (RuntimeException ex) {
			this.registrations.forEach(Runnable::run);
			throw ex;
		}
	}

	private void onOffersChanged() {
		try {
			this.settling.request();
		}
		catch (RejectedExecutionException ex) {
			Loggers.MESSAGING.debug("The pool '{}' no longer follows the members, as its executor has stopped",
					this.settings.name(), ex);
		}
	}

	private void changed(ClusterEvent event) {
		if (event instanceof MemberEvent || event instanceof MetadataChangedEvent) {
			this.settling.request();
		}
	}

	/**
	 * Returns the workers that are assigned to this member.
	 * @return their numbers, ascending
	 */
	public List<Integer> workers() {
		ClusterState state = this.cluster.state();
		Assignment places = new Assignment(Routees.hosts(state, this.offers, this.settings, this.assignment),
				this.pool);
		return IntStream.range(0, this.pool.maxTotal())
			.filter((number) -> state.self().equals(places.host(number)))
			.boxed()
			.toList();
	}

	/** Starts and stops workers according to the current assignment. */
	private void settle() {
		ClusterState state = this.cluster.state();
		NodeId self = state.self();
		this.assignment = this.assignment.next(Routees.hosts(state, this.offers, this.settings, this.assignment),
				this.pool);
		boolean again = false;
		for (int number = 0; number < this.workers.size(); number++) {
			boolean here = self.equals(this.assignment.host(number));
			again |= this.workers.get(number).settle(here, MOVED_WORKER_TIMEOUT.toNanos());
		}
		this.nextSettling.cancel();
		if (again && !this.closed) {
			this.nextSettling = this.environment.delayedTasks().after(MOVED_WORKER_TIMEOUT, this.settling::request);
		}
	}

	/**
	 * Stops accepting messages, and closes each worker after its current message. Waiting
	 * messages fail. A member leaves the cluster before it closes its pools, so other
	 * members already run its workers.
	 */
	@Override
	public void close() {
		this.closed = true;
		this.subscription.close();
		this.nextSettling.cancel();
		this.registrations.forEach(Runnable::run);
		this.workers.forEach(Worker::close);
	}

}
