package io.clusterboot.internal.entities;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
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
import io.clusterboot.internal.entities.protocol.Placement;
import io.clusterboot.internal.entities.protocol.RangeGate;
import io.clusterboot.internal.entities.protocol.Reply;
import io.clusterboot.internal.entities.protocol.RunScheduler;
import io.clusterboot.internal.entities.protocol.ScheduledRun;
import io.clusterboot.internal.entities.protocol.ShardAnnouncement;
import io.clusterboot.internal.entities.protocol.ShardLock;
import io.clusterboot.internal.entities.protocol.Ticket;
import io.clusterboot.internal.feature.Alarm;
import io.clusterboot.internal.feature.Timer;
import io.clusterboot.internal.health.Problem;
import io.clusterboot.internal.jobs.schedule.FailoverPause;
import io.clusterboot.internal.logging.Notices;
import io.clusterboot.internal.ownership.ShardClaim;
import io.clusterboot.messaging.UndeliveredException.Reason;
import io.clusterboot.ownership.OwnedKey;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;

/**
 * One type at an {@link EntityHost}. It passes the calls of the type to their mailboxes,
 * connects its {@link Placement} to the network and its schedules to the clock, and polls
 * its ids and its deadlines.
 */
final class TypeHost implements Placement.Output, RangeGate.Output, RunScheduler.Output, DeadlineWaker.Target {

	final EntityType type;

	/** The lock of the workers guards it. */
	final HostedType state;

	/** The lock of the workers guards it. */
	final Placement placement;

	private final EntityNetwork network;

	private final EntityWorkers workers;

	/** Causes a {@link #tick}. */
	private final Alarm alarm;

	private final Executor executor;

	private final EntitySettings settings;

	private final Notices notices;

	private final ShardLog shardLog;

	private final @Nullable DeadlineWaker waker;

	private final @Nullable IdReader reader;

	private final @Nullable RangeGate gate;

	private volatile boolean draining;

	private volatile boolean retired;

	/** Whether it has begun to retire. */
	private volatile boolean stopping;

	TypeHost(EntityType type, EntityNetwork network, EntityWorkers workers, Alarm alarm, Executor executor,
			EntitySettings settings) {
		this.type = type;
		this.network = network;
		this.workers = workers;
		this.alarm = alarm;
		this.executor = executor;
		this.settings = settings;
		this.notices = workers.runner.notices;
		this.waker = (type.deadlines() != null) ? new DeadlineWaker(type, this, this.notices) : null;
		EntityType.Listing listing = type.listing();
		this.reader = (listing != null) ? new IdReader(type.name(), listing, this::onList, this.notices) : null;
		this.gate = (listing != null && listing.ids() instanceof EntityIds.Range range
				&& network instanceof ClusteredNetwork) ? new RangeGate(type.name(), range.size(), this) : null;
		long idleMs = TimeUnit.MILLISECONDS.convert(type.idleTimeout());
		this.state = type.rules().isEmpty() ? workers.mailboxes.addType(type.name(), idleMs, listing != null)
				: workers.mailboxes.addType(type.name(), idleMs, type.rules(), this);
		this.shardLog = new ShardLog(this.state.statistics(), this.notices);
		this.placement = new Placement(this.state, workers.mailboxes, network.hosts(type.name()), network.timing(),
				this.gate, this, Timer.now());
	}

	/** Takes a call, on a thread that must not block. */
	void onCall(NodeId sender, EntityCall call, Ticket ticket, Map<String, String> headers, long startWithinMs,
			Consumer<Reply> onReply) {
		if (this.reader != null && call.method().equals(IdReader.REFRESH)) {
			this.reader.pollSoon();
			tickSoon();
			onReply.accept(new Reply.Value(null));
			return;
		}
		EntityMethod method = this.type.methods().get(call.method());
		if (method == null) {
			// the holder may run another version, which has the method
			Reply redirect = this.workers.call((now) -> this.state.redirectFor(call.entity().id()));
			onReply.accept((redirect != null) ? redirect : unknownMethod(call));
			return;
		}
		int bytes = call.bytes(headers);
		// the time counts from the arrival, also if the call takes a detour
		ReceivedCall received = new ReceivedCall(sender, call, ticket, headers, this.type, method, false, bytes,
				Timer.now() + startWithinMs, this.stopping ? atShutdown(sender, call.entity(), onReply) : onReply,
				this.workers.later);
		this.workers.offer((now) -> this.workers.mailboxes.onCall(this.state, call.entity().id(), received, now));
	}

	static Reply unknownMethod(EntityCall call) {
		return new Reply.Undelivered(Reason.NO_HANDLER, call.entity() + " was not called: its host has no method "
				+ call.method() + ". It may run another version of the application", false);
	}

	/**
	 * Handles the replies to other members when all hosts stop. Their calls may continue
	 * until this process is killed or its store closes, so each is saved soon. A host
	 * that has drained names the next one, which may still serve.
	 */
	private Consumer<Reply> atShutdown(NodeId sender, EntityKey entity, Consumer<Reply> onReply) {
		Hosts hosts = this.network.hosts(entity.type());
		if (sender.equals(hosts.self())) {
			return onReply;
		}
		return (reply) -> {
			if (reply instanceof Reply.Value && this.workers.call((now) -> this.placement.isLastResort()
					? this.state.instanceOf(entity.id()) : null) instanceof EntityInstance instance) {
				instance.saveSoon();
			}
			onReply.accept(reply.equals(new Reply.Redirect(null)) ? new Reply.Redirect(hosts.next()) : reply);
		};
	}

	void onAnnouncement(NodeId from, ShardAnnouncement announcement) {
		this.workers.offer((now) -> {
			this.placement.onAnnouncement(from, announcement, now);
			this.workers.later.execute(this::tickSoon);
		});
	}

	/** See {@link Placement#retire}. The caller holds the lock of the workers. */
	void retire(long successorWaitMs, long now) {
		this.stopping = true;
		this.placement.retire(successorWaitMs, now);
	}

	boolean isRetired() {
		return this.retired;
	}

	/** Takes no lock, as health must not wait for busy entities. */
	Stream<Problem> problems() {
		return this.draining ? Stream.empty()
				: Stream.concat(Stream.ofNullable(this.waker), Stream.ofNullable(this.reader))
					.flatMap((poller) -> Stream.ofNullable(poller.problem));
	}

	private void tickSoon() {
		this.alarm.setFor(Long.MIN_VALUE);
	}

	/**
	 * Takes the steps that are due.
	 * @param paused whether a type that is always on hands its shards over
	 * @return whether the type has drained
	 */
	boolean tick(boolean paused) {
		Hosts hosts = this.network.hosts(this.type.name());
		return this.workers.call((now) -> {
			this.placement.onHosts((paused && this.reader != null) ? hosts.onStandby() : hosts, now);
			this.alarm.setFor(this.placement.tick(now));
			EntityStatistics statistics = this.state.statistics();
			boolean draining = this.placement.isDraining();
			this.draining = draining;
			this.workers.later.execute(() -> this.alarm.setFor(this.shardLog.update(statistics, draining, now)));
			this.retired = this.placement.isRetired();
			poll(draining ? null : this.waker, statistics, now);
			// a host on standby must know the list when it becomes active
			poll((this.retired || paused) ? null : this.reader, statistics, now);
			return this.placement.isDrained();
		});
	}

	private void poll(@Nullable Poller poller, EntityStatistics statistics, long now) {
		if (poller != null) {
			this.workers.later.execute(() -> this.alarm
				.setFor(poller.tick(statistics.shards(), this.settings.timeout(), this.executor, now)));
		}
	}

	/** Each host must have room for all listed ids, as it may be the last one. */
	private void onList(IdList ids) {
		this.workers.run((now) -> {
			long all = ids.size() + this.workers.mailboxes.types()
				.stream()
				.filter((other) -> !other.equals(this.state))
				.flatMap((other) -> Stream.ofNullable(other.list()))
				.mapToLong(IdList::size)
				.sum();
			int room = this.settings.limits().instances();
			if (all > room) {
				throw new IdReader.Refusal("the lists of all types would have " + all
						+ " ids, but a member has room for " + room + ". Raise clusterboot.entities.max-instances");
			}
			this.workers.mailboxes.onList(this.state, ids, now);
		});
	}

	@Override
	public ShardLock claimTicket(String name) {
		return this.network.claim(name, this.workers.later, this::tickSoon);
	}

	@Override
	public void askForOwners() {
		this.workers.later
			.execute(() -> ((ClusteredNetwork) this.network).askForOwners((keys) -> this.workers.offer((now) -> {
				Objects.requireNonNull(this.gate).onOwners(keys, now);
				this.workers.later.execute(this::tickSoon);
			})));
	}

	@Override
	public void onWaitingFor(OwnedKey ticket) {
		this.workers.later.execute(() -> this.notices.logOnce(Level.INFO, "entities.range-waits", ticket.key(),
				"Range waits: " + this.type.name() + " has another size on " + ticket.owner()
						+ ", which holds the lock " + ticket.key()
						+ ". This member runs its partitions once all earlier members with another size have stopped. "
						+ "Complete the update that changes the size, or roll it back"));
	}

	@Override
	public boolean isResponsibleFor(String id) {
		return this.workers.call((now) -> this.placement.isResponsibleFor(id));
	}

	@Override
	public void wake(EntityKey entity, Consumer<@Nullable EntityInstance> then) {
		NodeId self = this.network.hosts(entity.type()).self();
		Consumer<Reply> onReply = (reply) -> then.accept((reply instanceof Reply.Value)
				? (EntityInstance) this.workers.call((now) -> this.state.instanceOf(entity.id())) : null);
		this.workers.run((now) -> this.workers.mailboxes.onCall(this.state, entity.id(), ReceivedCall.wakeUp(self,
				this.type, entity, now + this.settings.timeout().toMillis(), onReply, this.workers.later), now));
	}

	@Override
	public ShardLock claim(String name) {
		return claimTicket(ShardClaim.PREFIX + name);
	}

	@Override
	public void send(NodeId to, ShardAnnouncement announcement) {
		this.workers.later.execute(() -> this.network.announce(to, this.type.name(), announcement));
	}

	@Override
	public int maxPayloadBytes() {
		return this.network.maxPayloadBytes();
	}

	@Override
	public Instant wallTime() {
		return Instant.now();
	}

	@Override
	public Future<?> setAlarm(ScheduledRun run, Duration delay) {
		return this.workers.timer.schedule(() -> this.workers.run((now) -> this.workers.mailboxes.onAlarm(run)),
				TimeUnit.NANOSECONDS.convert(delay), TimeUnit.NANOSECONDS);
	}

	@Override
	public void onFailingShardMoved(NodeId to) {
		this.workers.later.execute(() -> this.notices.log(Level.WARN, "entities.failing-ids-moved", this.type.name(),
				"Failing ids move to another member: ids of type " + this.type.name() + " have failed at least "
						+ FailoverPause.FAILURES + " times in a row on this member, and move to " + to.address()
						+ ". If they work there, check this member. It gets its share again after a restart, or after a pause of at least 5 min",
				null));
	}

	@Override
	public void onMovePostponed(Mailbox busy) {
		this.workers.later.execute(() -> this.notices.log(Level.INFO, "entities.move-postponed",
				"Move of a shard postponed: " + busy
						+ " is busy for more than 1 s. This member keeps serving the shard, and tries again later. "
						+ "If this repeats, shorten the calls and the passivate method of that entity"));
	}

}
