package io.clusterboot.internal.assembly;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;

import io.clusterboot.NodeAddress;
import io.clusterboot.internal.feature.ShutdownStage;
import io.clusterboot.internal.health.ListenerCalls;
import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.ownership.Capacity;
import io.clusterboot.internal.ownership.DefaultClusterLocks;
import io.clusterboot.internal.ownership.DefaultOwnership;
import io.clusterboot.internal.ownership.OwnershipReadiness;
import io.clusterboot.internal.ownership.OwnershipRuntime;
import io.clusterboot.internal.runtime.ClusterRuntime;
import io.clusterboot.internal.suspension.Suspensions;
import io.clusterboot.messaging.Messenger;

/**
 * The services of a node that can own work: singletons, locks, and the commands that take
 * its work away. Create them before the node joins, and close them before the messenger.
 */
public final class OwnershipServices implements AutoCloseable {

	private static final String WORK_TIMEOUT = "clusterboot.shutdown-work-timeout";

	private final ClusterRuntime cluster;

	private final Messenger messenger;

	private final ShutdownSequence shutdown;

	private final OwnershipRuntime runtime;

	private final DefaultOwnership ownership;

	private final DefaultClusterLocks locks;

	private final NodeDrain drain;

	private final NodeStandby standby;

	private final Suspensions suspensions;

	private final List<Runnable> offerActions = new CopyOnWriteArrayList<>();

	/** Whether {@link #offerWork} was called. */
	private volatile boolean offered;

	/**
	 * Starts the services.
	 * @param cluster the membership
	 * @param messenger the messaging
	 * @param maxPayloadBytes the size of its largest payload
	 * @param shutdown receives the steps that end the services
	 * @param events receives the events of ownership, on the thread of the owner
	 */
	public OwnershipServices(ClusterRuntime cluster, Messenger messenger, int maxPayloadBytes,
			ShutdownSequence shutdown, Consumer<Object> events) {
		this.cluster = cluster;
		this.messenger = messenger;
		this.shutdown = shutdown;
		this.runtime = new OwnershipRuntime(cluster, messenger, Capacity.of(maxPayloadBytes));
		ListenerCalls calls = cluster.services().watchdog().listenerCalls();
		this.ownership = new DefaultOwnership(cluster, messenger, this.runtime,
				(event) -> calls.run(event.getClass(), () -> events.accept(event)));
		this.locks = new DefaultClusterLocks(this.runtime);
		shutdown.node().onShutdown(ShutdownStage.WORK, this.ownership::stop, (failure) -> interruptWork());
		shutdown.node()
			.onShutdown(ShutdownStage.LOCKS, this.runtime::finish, (failure) -> warnNotEnded(
					this.runtime.hasOtherWorkingThread() ? WORK_TIMEOUT : "clusterboot.leave-timeout"));
		shutdown.giveLocksTheTimeForWorkIf(this.runtime::hasOtherWorkingThread);
		// after a leave command, the application continues without its cluster
		this.runtime.whenLeaving(shutdown::handOver);
		this.standby = new NodeStandby(cluster, messenger, this.ownership);
		this.drain = new NodeDrain(cluster, messenger, shutdown);
		this.suspensions = new Suspensions(cluster, cluster.timing(), messenger);
	}

	/**
	 * Begins a shutdown ahead of its stages: work moves as soon as it has a successor.
	 * The caller then decides when the scheduled runs of entities stop, and must call
	 * {@link #endStayingWork} between the stages WORK and SAVING.
	 * @param mayStay whether a singleton without a successor outlasts the stage WORK
	 */
	public void offerWork(Predicate<String> mayStay) {
		if (!this.shutdown.timeout().isZero()) {
			this.offered = true;
			this.ownership.offerAll(mayStay);
			this.offerActions.forEach(Runnable::run);
		}
	}

	/** Ends the singletons that have stayed, and blocks for up to the time for work. */
	public void endStayingWork() {
		if (this.offered) {
			this.ownership.stopStaying()
				.orTimeout(this.shutdown.workTimeout().toMillis(), TimeUnit.MILLISECONDS)
				.exceptionally((late) -> {
					interruptWork();
					return null;
				})
				.join();
		}
	}

	private void interruptWork() {
		warnNotEnded(WORK_TIMEOUT);
		this.ownership.interrupt();
	}

	private void warnNotEnded(String property) {
		Loggers.OWNERSHIP.warn("Singletons or locks of this member have not ended within {} ms "
				+ "({}). Other members take them over when their leases end. "
				+ "Check whether their work is complete. If it needs more time, raise that property, and "
				+ "let your platform wait as long", this.shutdown.stageLimitMs(), property);
	}

	public DefaultOwnership ownership() {
		return this.ownership;
	}

	/** Begins to find out when locks and entities work. Call it before the node joins. */
	public OwnershipReadiness createReadiness(List<NodeAddress> seedNodes) {
		return new OwnershipReadiness(this.runtime, seedNodes, this.cluster::now);
	}

	public DefaultClusterLocks locks() {
		return this.locks;
	}

	public Suspensions suspensions() {
		return this.suspensions;
	}

	/** See {@link OwnershipRuntime#failWaitingAttempts}. */
	public void failWaitingAttempts(Duration wait) {
		this.runtime.failWaitingAttempts(wait);
	}

	/**
	 * Adds an action to {@link #offerWork}, for further work that moves with the jobs.
	 */
	public void onOffer(Runnable action) {
		this.offerActions.add(action);
	}

	/** Returns whether {@link #offerWork} has begun the shutdown. */
	public boolean hasOffered() {
		return this.offered;
	}

	public ClusterRuntime cluster() {
		return this.cluster;
	}

	public Messenger messenger() {
		return this.messenger;
	}

	public ShutdownSequence shutdown() {
		return this.shutdown;
	}

	/** Returns what claims keys from the leader. */
	public OwnershipRuntime runtime() {
		return this.runtime;
	}

	@Override
	public void close() {
		this.suspensions.close();
		this.standby.close();
		this.drain.close();
		this.runtime.close();
		this.locks.endIdleThreads();
	}

}
