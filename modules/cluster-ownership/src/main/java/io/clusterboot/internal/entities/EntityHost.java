package io.clusterboot.internal.entities;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

import io.clusterboot.NodeId;
import io.clusterboot.entities.EntityIds;
import io.clusterboot.internal.entities.protocol.EntityStatistics;
import io.clusterboot.internal.entities.protocol.HostedType;
import io.clusterboot.internal.entities.protocol.Hosts;
import io.clusterboot.internal.entities.protocol.IdList;
import io.clusterboot.internal.entities.protocol.Mailbox;
import io.clusterboot.internal.entities.protocol.Mailboxes;
import io.clusterboot.internal.entities.protocol.Placement;
import io.clusterboot.internal.entities.protocol.RangeGate;
import io.clusterboot.internal.entities.protocol.Reply;
import io.clusterboot.internal.entities.protocol.ShardAnnouncement;
import io.clusterboot.internal.entities.protocol.ShardLock;
import io.clusterboot.internal.entities.protocol.Ticket;
import io.clusterboot.internal.feature.Alarm;
import io.clusterboot.internal.feature.NodeServices;
import io.clusterboot.internal.feature.Timer;
import io.clusterboot.internal.health.Problem;
import io.clusterboot.internal.health.Watchdog;
import io.clusterboot.internal.logging.Notices;
import io.clusterboot.internal.ownership.ShardClaim;
import io.clusterboot.internal.sharing.Finding;
import io.clusterboot.internal.sharing.Question;
import io.clusterboot.messaging.MessageObserver;
import io.clusterboot.messaging.UndeliveredException.Reason;
import io.clusterboot.ownership.OwnedKey;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;

/**
 * Hosts entities: passes calls to their mailboxes, and drives the {@link Placement} of
 * each type on the thread {@code cluster-entities}, which runs no code of the
 * application.
 */
final class EntityHost {

	private final Notices notices;

	private final Map<String, Hosted> types = new LinkedHashMap<>();

	private final Alarm alarm;

	private final CompletableFuture<Void> retired = new CompletableFuture<>();

	private final CompletableFuture<Void> drained = new CompletableFuture<>();

	private final EntityNetwork network;

	private final EntityWorkers workers;

	private final Executor executor;

	private final Duration timeout;

	private final int maxInstances;

	private final Watchdog watchdog;

	private volatile boolean paused;

	private volatile boolean stopping;

	EntityHost(List<EntityType> types, EntityNetwork network, EntitySettings settings, Executor executor,
			@Nullable MessageObserver observer, NodeServices node, Timer timer) {
		this.notices = node.notices();
		this.alarm = new Alarm(timer, this::tick);
		this.watchdog = node.watchdog();
		this.network = network;
		this.executor = executor;
		this.timeout = settings.timeout();
		this.maxInstances = settings.limits().instances();
		this.workers = new EntityWorkers(new Mailboxes(settings.limits(), this::wake), timer, executor,
				new TurnRunner(observer, this.notices), (name) -> Objects.requireNonNull(this.types.get(name)).type,
				watchdog::onWork);
		types.forEach((type) -> this.types.put(type.name(), new Hosted(type)));
	}

	void start() {
		this.watchdog.watchWork(() -> runningTurns().stream());
		this.watchdog.start();
		wake();
	}

	Set<String> typeNames() {
		return this.types.keySet();
	}

	/** Takes a call, on a thread that must not block. */
	void onCall(NodeId sender, EntityCall call, Ticket ticket, Map<String, String> headers, long startWithinMs,
			Consumer<Reply> onReply) {
		Hosted hosted = this.types.get(call.entity().type());
		if (hosted != null && hosted.reader != null && call.method().equals(IdReader.REFRESH)) {
			hosted.reader.pollSoon();
			wake();
			onReply.accept(new Reply.Value(null));
			return;
		}
		EntityMethod method = (hosted != null) ? hosted.type.methods().get(call.method()) : null;
		if (hosted == null || method == null) {
			// the holder may run another version, which has the method
			Reply redirect = (hosted != null) ? this.workers.call((now) -> hosted.state.redirectFor(call.entity().id()))
					: null;
			onReply.accept(
					(redirect != null) ? redirect
							: new Reply.Undelivered(
									Reason.NO_HANDLER, call.entity() + " was not called: its host has no method "
											+ call.method() + ". It may run another version of the application",
									false));
			return;
		}
		int bytes = call.bytes(headers);
		// the time counts from the arrival, also if the call takes a detour
		ReceivedCall received = new ReceivedCall(sender, call, ticket, headers, hosted.type, method, false, bytes,
				Timer.now() + startWithinMs,
				this.stopping ? hosted.atShutdown(sender, call.entity(), onReply) : onReply, this.workers.later);
		this.workers.offer((now) -> this.workers.mailboxes.onCall(hosted.state, call.entity().id(), received, now));
	}

	void onAnnouncement(NodeId from, String type, ShardAnnouncement announcement) {
		Hosted hosted = this.types.get(type);
		if (hosted != null) {
			this.workers.offer((now) -> {
				hosted.placement.onAnnouncement(from, announcement, now);
				this.workers.later.execute(this::wake);
			});
		}
	}

	/**
	 * Lets the placements take their next steps soon. Any thread may call it at any time.
	 */
	void wake() {
		this.alarm.setFor(Long.MIN_VALUE);
	}

	private void tick() {
		try {
			boolean drained = true;
			for (Hosted hosted : this.types.values()) {
				drained &= hosted.tick();
			}
			completeIf(this.types.values().stream().allMatch((hosted) -> hosted.retired), this.retired);
			completeIf(drained, this.drained);
		}
		catch (RuntimeException | Error ex) {
			this.workers.onInternalFailure(ex);
			this.alarm.setFor(Timer.now() + EntityWorkers.RETRY_MS);
		}
	}

	/** The next stage of the shutdown follows on the thread that completes a stage. */
	private void completeIf(boolean ended, CompletableFuture<Void> stage) {
		if (ended && !stage.isDone()) {
			this.executor.execute(() -> stage.complete(null));
		}
	}

	private List<WatchedTurn> runningTurns() {
		return this.workers.read(() -> this.workers.mailboxes.runningTurns()
			.stream()
			.map((turn) -> new WatchedTurn(turn, (EntityInstance) turn.instance(), this.workers, this.timeout))
			.toList());
	}

	List<EntityStatistics> statistics() {
		return this.workers
			.read(() -> this.types.values().stream().map((hosted) -> hosted.state.statistics()).toList());
	}

	/** Takes no lock, as health must not wait for busy entities. */
	List<Problem> problems() {
		return this.types.values()
			.stream()
			.filter((hosted) -> !hosted.draining)
			.flatMap((hosted) -> Stream.concat(Stream.ofNullable(hosted.waker), Stream.ofNullable(hosted.reader)))
			.flatMap((poller) -> Stream.ofNullable(poller.problem))
			.toList();
	}

	/** See {@link Question#ENTITY}. */
	List<Finding> find(String subject) {
		String[] key = subject.split(",", 2);
		Hosted hosted = this.types.get(key[0]);
		return (hosted != null) ? this.workers.call((now) -> hosted.state.find(key[1], now)) : List.of();
	}

	/** Hands the types that are always on over, as on standby, or takes them again. */
	void setPaused(boolean paused) {
		this.paused = paused;
		wake();
	}

	/** See {@link Placement#retire}. */
	CompletableFuture<Void> retire(long successorWaitMs) {
		this.stopping = true;
		this.workers
			.run((now) -> this.types.values().forEach((hosted) -> hosted.placement.retire(successorWaitMs, now)));
		wake();
		return this.retired;
	}

	/** See {@link Placement#drain}. */
	CompletableFuture<Void> drain(long successorWaitMs) {
		this.workers
			.run((now) -> this.types.values().forEach((hosted) -> hosted.placement.drain(successorWaitMs, now)));
		wake();
		return this.drained;
	}

	/** See {@link Placement#abort}. */
	void abort() {
		this.workers.run((now) -> this.types.values().forEach((hosted) -> hosted.placement.abort(now)));
		wake();
	}

	void close() {
		abort();
		this.workers.detour.drain();
	}

	private final class Hosted implements Placement.Output, RangeGate.Output, DeadlineWaker.Target {

		private final EntityType type;

		private final HostedType state;

		private final Placement placement;

		private final ShardLog shardLog;

		private final @Nullable DeadlineWaker waker;

		private final @Nullable IdReader reader;

		private final @Nullable RangeGate gate;

		private volatile boolean draining;

		private volatile boolean retired;

		private Hosted(EntityType type) {
			Mailboxes mailboxes = EntityHost.this.workers.mailboxes;
			this.type = type;
			this.waker = (type.deadlines() != null) ? new DeadlineWaker(type, this, EntityHost.this.notices) : null;
			EntityType.Listing listing = type.listing();
			this.reader = (listing != null) ? new IdReader(type.name(), listing, this::onList, EntityHost.this.notices)
					: null;
			this.gate = (listing != null && listing.ids() instanceof EntityIds.Range range
					&& EntityHost.this.network instanceof ClusteredNetwork)
							? new RangeGate(type.name(), range.size(), this) : null;
			this.state = mailboxes.addType(type.name(), TimeUnit.MILLISECONDS.convert(type.idleTimeout()),
					listing != null);
			this.shardLog = new ShardLog(this.state.statistics());
			this.placement = new Placement(this.state, mailboxes, EntityHost.this.network.hosts(type.name()),
					EntityHost.this.network.timing(), this.gate, this, Timer.now());
		}

		/** Returns whether the type has drained. */
		private boolean tick() {
			Hosts hosts = EntityHost.this.network.hosts(this.type.name());
			return EntityHost.this.workers.call((now) -> {
				this.placement.onHosts((EntityHost.this.paused && this.reader != null) ? hosts.onStandby() : hosts,
						now);
				Alarm alarm = EntityHost.this.alarm;
				alarm.setFor(this.placement.tick(now));
				EntityStatistics statistics = this.state.statistics();
				boolean draining = this.placement.isDraining();
				this.draining = draining;
				EntityHost.this.workers.later
					.execute(() -> alarm.setFor(this.shardLog.update(statistics, draining, now)));
				this.retired = this.placement.isRetired();
				poll(draining ? null : this.waker, statistics, now);
				// a host on standby must know the list when it becomes active
				poll((this.retired || EntityHost.this.paused) ? null : this.reader, statistics, now);
				return this.placement.isDrained();
			});
		}

		private void poll(@Nullable Poller poller, EntityStatistics statistics, long now) {
			if (poller != null) {
				EntityHost.this.workers.later.execute(() -> EntityHost.this.alarm
					.setFor(poller.tick(statistics.shards(), EntityHost.this.timeout, EntityHost.this.executor, now)));
			}
		}

		/**
		 * Handles the replies to other members when all hosts stop. Their calls may
		 * continue until this process is killed or its store closes, so each is saved
		 * soon. A host that has drained names the next one, which may still serve.
		 */
		private Consumer<Reply> atShutdown(NodeId sender, EntityKey entity, Consumer<Reply> onReply) {
			Hosts hosts = EntityHost.this.network.hosts(entity.type());
			if (sender.equals(hosts.self())) {
				return onReply;
			}
			return (reply) -> {
				if (reply instanceof Reply.Value && EntityHost.this.workers.call((now) -> this.placement.isLastResort()
						? this.state.instanceOf(entity.id()) : null) instanceof EntityInstance instance) {
					instance.saveSoon();
				}
				onReply.accept(reply.equals(new Reply.Redirect(null)) ? new Reply.Redirect(hosts.next()) : reply);
			};
		}

		/** Each host must have room for all listed ids, as it may be the last one. */
		private void onList(IdList ids) {
			EntityHost.this.workers.run((now) -> {
				long all = ids.size() + EntityHost.this.types.values()
					.stream()
					.filter((other) -> !other.equals(this))
					.flatMap((other) -> Stream.ofNullable(other.state.list()))
					.mapToLong(IdList::size)
					.sum();
				if (all > EntityHost.this.maxInstances) {
					throw new IdReader.Refusal(
							"the lists of all types would have " + all + " ids, but a member has room for "
									+ EntityHost.this.maxInstances + ". Raise clusterboot.entities.max-instances");
				}
				EntityHost.this.workers.mailboxes.onList(this.state, ids, now);
			});
		}

		@Override
		public ShardLock claimTicket(String name) {
			return EntityHost.this.network.claim(name, EntityHost.this.workers.later, EntityHost.this::wake);
		}

		@Override
		public void askForOwners() {
			EntityWorkers workers = EntityHost.this.workers;
			workers.later.execute(
					() -> ((ClusteredNetwork) EntityHost.this.network).askForOwners((keys) -> workers.offer((now) -> {
						Objects.requireNonNull(this.gate).onOwners(keys, now);
						workers.later.execute(EntityHost.this::wake);
					})));
		}

		@Override
		public void onWaitingFor(OwnedKey ticket) {
			EntityHost.this.workers.later.execute(() -> EntityHost.this.notices
				.logOnce(Level.INFO, "entities.range-waits", ticket.key(), "Range waits: " + this.type.name()
						+ " has another size on " + ticket.owner() + ", which holds the lock " + ticket.key()
						+ ". This member runs its partitions once all earlier members with another size have stopped"));
		}

		@Override
		public boolean isResponsibleFor(String id) {
			return EntityHost.this.workers.call((now) -> this.placement.isResponsibleFor(id));
		}

		@Override
		public void wake(EntityKey entity, Consumer<@Nullable EntityInstance> then) {
			EntityWorkers workers = EntityHost.this.workers;
			NodeId self = EntityHost.this.network.hosts(entity.type()).self();
			Consumer<Reply> onReply = (reply) -> then.accept((reply instanceof Reply.Value)
					? (EntityInstance) workers.call((now) -> this.state.instanceOf(entity.id())) : null);
			workers.run((now) -> workers.mailboxes.onCall(this.state, entity.id(), ReceivedCall.wakeUp(self, this.type,
					entity, now + EntityHost.this.timeout.toMillis(), onReply, workers.later), now));
		}

		@Override
		public ShardLock claim(String name) {
			return claimTicket(ShardClaim.PREFIX + name);
		}

		@Override
		public void send(NodeId to, ShardAnnouncement announcement) {
			EntityHost.this.workers.later
				.execute(() -> EntityHost.this.network.announce(to, this.type.name(), announcement));
		}

		@Override
		public void onMovePostponed(Mailbox busy) {
			EntityHost.this.workers.later.execute(() -> EntityHost.this.notices
				.log(Level.INFO, "entities.move-postponed", "Move of a shard postponed: " + busy
						+ " is busy for more than 1 s. This member keeps serving the shard, and tries again later"));
		}

	}

}
