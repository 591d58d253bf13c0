package io.clusterboot.internal.entities;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.clusterboot.InvalidSettingException;
import io.clusterboot.NodeId;
import io.clusterboot.entities.EntityCycleException;
import io.clusterboot.entities.EntityIds;
import io.clusterboot.internal.entities.protocol.EntityStatistics;
import io.clusterboot.internal.entities.protocol.Hosts;
import io.clusterboot.internal.entities.protocol.Reply;
import io.clusterboot.internal.entities.protocol.Ticket;
import io.clusterboot.internal.entities.v1.EntityReport;
import io.clusterboot.internal.feature.NodeServices;
import io.clusterboot.internal.feature.Timer;
import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.logging.Notices;
import io.clusterboot.internal.messaging.Arguments;
import io.clusterboot.internal.messaging.BoundedExecutor;
import io.clusterboot.internal.ownership.OwnershipRuntime;
import io.clusterboot.internal.runtime.ClusterRuntime;
import io.clusterboot.messaging.Failover;
import io.clusterboot.messaging.HandlerFailedException;
import io.clusterboot.messaging.MessageObserver;
import io.clusterboot.messaging.Messenger;
import io.clusterboot.messaging.UndeliveredException;
import io.clusterboot.ownership.OwnedKey;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;

/**
 * The entities of one node: it calls them, and may host some types. It has a thread only
 * if it hosts. Safe for use by many threads.
 */
public final class EntityRuntime implements AutoCloseable {

	private final EntityNetwork network;

	private final EntitySettings settings;

	private final Executor executor;

	private final @Nullable MessageObserver observer;

	private final EntityCaller caller;

	private final NodeServices node;

	private final Timer timer;

	private volatile @Nullable EntityHost host;

	private @Nullable Runnable stopServing;

	private boolean stopping;

	private EntityRuntime(EntityNetwork network, EntitySettings settings, Executor executor,
			@Nullable MessageObserver observer, NodeServices node) {
		this.node = node;
		this.timer = node.newTimerWithThread("cluster-entities");
		this.network = network;
		this.settings = settings;
		this.executor = executor;
		this.observer = observer;
		this.caller = new EntityCaller(network, settings, BoundedExecutor.forCallbacks(executor), observer,
				node.notices(), this.timer);
	}

	/**
	 * Creates the entities of a member.
	 * @param executor runs entities and the callbacks of their callers, many in parallel
	 */
	public static EntityRuntime clustered(ClusterRuntime cluster, Messenger messenger, OwnershipRuntime ownership,
			Supplier<CompletableFuture<List<OwnedKey>>> owners, EntitySettings settings, Executor executor,
			@Nullable MessageObserver observer) {
		return new EntityRuntime(new ClusteredNetwork(cluster, messenger, ownership, owners), settings, executor,
				observer, cluster.services());
	}

	/** Creates the entities of an application without a cluster, which hosts them all. */
	public static EntityRuntime local(EntitySettings settings, Executor executor, @Nullable MessageObserver observer,
			NodeServices node, BooleanSupplier started) {
		return new EntityRuntime(new LocalNetwork(BoundedExecutor.forCallbacks(executor), started), settings, executor,
				observer, node);
	}

	/**
	 * Asks a member whose metadata has {@link Hosts#METADATA_KEY} for its entities.
	 */
	public static CompletableFuture<List<EntityStatistics>> statisticsOf(NodeId host, Messenger messenger,
			Duration timeout) {
		return messenger
			.<EntityReport>ask(host, ClusteredNetwork.SHARDS_HANDLER, EntityReport.getDefaultInstance(), Map.of(),
					EntityReport.class, timeout, Failover.ALWAYS)
			.thenApply((report) -> EntityWire.fromWire(Objects.requireNonNull(report)));
	}

	/**
	 * Starts to host types, once. Calls may arrive at once. It has no effect on a node
	 * that goes out of service.
	 * @throws IllegalArgumentException if there are too many types, or two with one name
	 * @throws InvalidSettingException if the metadata has no room for their names, or the
	 * member none for their ranges
	 */
	public synchronized void host(List<EntityType> types) {
		List<String> names = types.stream().map(EntityType::name).toList();
		if (names.size() > EntityType.MAX_TYPES || Set.copyOf(names).size() < names.size()) {
			throw new IllegalArgumentException("A member can host up to " + EntityType.MAX_TYPES
					+ " types of entities with different names, but has " + names);
		}
		checkRanges(types);
		if (this.host != null) {
			throw new IllegalStateException("This member hosts entities already");
		}
		if (!types.isEmpty() && !this.stopping) {
			EntityHost host = new EntityHost(types, this.network, this.settings, this.executor, this.observer,
					this.node, this.timer);
			this.stopServing = this.network.serve(host);
			this.host = host;
			host.start();
			Loggers.ENTITIES.info("Hosting entities: {}{}", String.join(", ", names),
					types.stream().allMatch((type) -> type.rules().isEmpty()) ? ""
							: ". Their scheduled runs begin when all lifecycle beans have started");
			types.forEach(this::checkConcurrency);
		}
	}

	/** A host refuses a list for which it has no room, so none of its ids would run. */
	private void checkRanges(List<EntityType> types) {
		int ids = types.stream()
			.flatMap((type) -> Stream.ofNullable(type.listing()))
			.mapToInt((listing) -> (listing.ids() instanceof EntityIds.Range range) ? range.size() : 0)
			.sum();
		int room = this.settings.limits().instances();
		if (ids > room) {
			throw new InvalidSettingException("clusterboot.entities.max-instances",
					"is " + room + ", but the ranges of this member have " + ids
							+ " ids, and it must be able to run all of them. Set it to at least " + ids
							+ ", or use smaller ranges");
		}
	}

	private void checkConcurrency(EntityType type) {
		int calls = this.settings.limits().calls();
		type.rules()
			.stream()
			.flatMap((rule) -> Stream.ofNullable(rule.limit()))
			.filter((limit) -> limit.resource().equals(type.name()) && limit.runs() > calls)
			.findFirst()
			.ifPresent((limit) -> Loggers.ENTITIES.warn(
					"concurrentRuns is too high: {} allows {} runs at once, but only {} get a thread. Raise clusterboot.entities.concurrency",
					type.name(), limit.runs(), calls));
	}

	/**
	 * Calls an entity, without blocking.
	 * @return the encoded result, null for none. It fails with an
	 * {@link UndeliveredException}, a {@link HandlerFailedException} or an
	 * {@link EntityCycleException}
	 */
	public CompletableFuture<byte @Nullable []> call(EntityCall call) {
		return this.caller.call(call);
	}

	/** Asks the reachable hosts of a type to read its list of ids, without blocking. */
	public void refresh(String type) {
		EntityCall call = new EntityCall(new EntityKey(type, "*"), IdReader.REFRESH, new Arguments(List.of()),
				CallChain.NONE);
		for (NodeId to : this.network.hosts(type).reachable().values()) {
			this.network.send(to, call, Ticket.NONE, Map.of(), this.settings.timeout().toMillis(), (reply) -> {
				if (reply instanceof Reply.Undelivered failure) {
					boolean unlisted = failure.reason() == UndeliveredException.Reason.NO_HANDLER;
					notices().log(unlisted ? Level.WARN : Level.DEBUG, "entities.not-refreshed", type,
							"Ids not refreshed: " + type + " on " + to.address() + ". "
									+ (unlisted
											? "Its @ClusterEntity has no 'ids' there. Unless an update "
													+ "is adding them, call refresh only for a type with 'ids'"
											: failure.detail()),
							null);
				}
			});
		}
	}

	/** Hands the entities that are always on to other members, or takes them again. */
	public void setPaused(boolean paused) {
		EntityHost host = this.host;
		if (host != null) {
			host.setPaused(paused);
		}
	}

	/** Lets scheduled runs begin. Call it after {@link #host}. */
	public synchronized void startRuns() {
		EntityHost host = this.host;
		if (host != null) {
			host.startRuns();
		}
	}

	/**
	 * Lets no further scheduled run begin.
	 * @return completes when the present ones have ended
	 */
	public synchronized CompletableFuture<Void> stopRuns() {
		EntityHost host = this.host;
		return (host != null) ? host.stopRuns() : CompletableFuture.completedFuture(null);
	}

	/**
	 * Interrupts the scheduled runs that have not ended within a timeout.
	 * @param begunBy later runs continue; a time of {@link Timer#now}
	 */
	public void interruptRuns(Duration timeout, long begunBy) {
		EntityHost host = this.host;
		int runs = (host != null) ? host.interruptRuns(begunBy) : 0;
		if (runs > 0) {
			Loggers.ENTITIES
				.warn("Scheduled runs of entities have not ended within {} ms (clusterboot.shutdown-work-timeout). "
						+ "The remaining {} are interrupted. "
						+ "Let each run handle one batch, or raise that property", timeout.toMillis(), runs);
		}
	}

	/**
	 * Hands the types with schedules to other members for good, as far as there are any.
	 * Each shard moves when its runs have ended.
	 */
	public void handOverScheduled() {
		EntityHost host = this.host;
		if (host != null) {
			host.handOverScheduled();
		}
	}

	/** Returns the state of each type that this node hosts. */
	public List<EntityStatistics> statistics() {
		EntityHost host = this.host;
		return (host != null) ? host.statistics() : List.of();
	}

	public Notices notices() {
		return this.node.notices();
	}

	/**
	 * Hands all shards over like {@link #drain}, but still serves the calls for which
	 * there is no other host.
	 * @return completes when the present instances have ended
	 */
	public synchronized CompletableFuture<Void> retire(Duration successorWait) {
		EntityHost host = this.host;
		return (host != null) ? host.retire(successorWait.toMillis()) : CompletableFuture.completedFuture(null);
	}

	/** Reports that the shutdown continues before all entities have retired. */
	public void onRetiringLate(Duration timeout) {
		Loggers.ENTITIES.info(
				"Entities are still busy after {} ms. The shutdown continues, and gives them that time again before it interrupts them. "
						+ "A scheduled run gets the time of clusterboot.shutdown-work-timeout",
				timeout.toMillis());
	}

	/**
	 * Hands all shards over, and takes no further ones.
	 * @param successorWait after this time, shards are released without a successor
	 * @return completes when all instances have ended, however long their calls take
	 */
	public synchronized CompletableFuture<Void> drain(Duration successorWait) {
		this.stopping = true;
		this.caller.onStopping();
		EntityHost host = this.host;
		return (host != null) ? host.drain(successorWait.toMillis()) : CompletableFuture.completedFuture(null);
	}

	/** Interrupts and discards the entities that have not drained within a timeout. */
	public void abort(Duration timeout) {
		EntityHost host = this.host;
		if (host != null) {
			Loggers.ENTITIES.warn("Entities of this member have not ended within {} ms (clusterboot.leave-timeout). "
					+ "The remaining {} are interrupted and discarded without passivation, "
					+ "so their unsaved fields are lost. Shorten their calls and passivate methods, or raise that property",
					timeout.toMillis(), host.statistics().stream().mapToInt(EntityStatistics::entities).sum());
			host.abort();
		}
	}

	/** Stops at once. Close it before its executor. */
	@Override
	public synchronized void close() {
		this.stopping = true;
		this.caller.close();
		this.timer.close();
		EntityHost host = this.host;
		if (host != null) {
			Objects.requireNonNull(this.stopServing).run();
			host.close();
		}
	}

}
