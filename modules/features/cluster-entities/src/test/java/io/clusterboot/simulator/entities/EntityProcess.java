package io.clusterboot.simulator.entities;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;

import io.clusterboot.ClusterState;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.entities.EntityIds;
import io.clusterboot.internal.entities.protocol.Call;
import io.clusterboot.internal.entities.protocol.CallOrder;
import io.clusterboot.internal.entities.protocol.HostedType;
import io.clusterboot.internal.entities.protocol.Hosts;
import io.clusterboot.internal.entities.protocol.IdList;
import io.clusterboot.internal.entities.protocol.Mailbox;
import io.clusterboot.internal.entities.protocol.MailboxLimits;
import io.clusterboot.internal.entities.protocol.Mailboxes;
import io.clusterboot.internal.entities.protocol.Placement;
import io.clusterboot.internal.entities.protocol.RangeGate;
import io.clusterboot.internal.entities.protocol.Reply;
import io.clusterboot.internal.entities.protocol.Routes;
import io.clusterboot.internal.entities.protocol.RunScheduler;
import io.clusterboot.internal.entities.protocol.ScheduledRun;
import io.clusterboot.internal.entities.protocol.ShardAnnouncement;
import io.clusterboot.internal.entities.protocol.ShardLock;
import io.clusterboot.internal.entities.protocol.Ticket;
import io.clusterboot.internal.entities.protocol.Turn;
import io.clusterboot.internal.ownership.ProcessWatch;
import io.clusterboot.internal.ownership.ShardClaim;
import io.clusterboot.internal.ownership.v1.OwnershipKey;
import io.clusterboot.internal.time.Timing;
import io.clusterboot.messaging.UndeliveredException.Reason;
import io.clusterboot.ownership.OwnedKey;
import io.clusterboot.settings.ClusterSettings;
import io.clusterboot.simulator.cluster.SimulatedNode;

/** A process that hosts and calls entities. It checks the invariants at each turn. */
final class EntityProcess implements Placement.Output, RangeGate.Output, RunScheduler.Output {

	private static final long TICK_MS = 25;

	/** Low enough for evictions and full lanes. */
	private static final MailboxLimits LIMITS = new MailboxLimits(25, 1000, 1 << 20, 4, 2);

	final SimulatedNode node;

	final EntitySimulation simulation;

	final SimulatedLocks locks;

	final Routes routes = new Routes(EntitySimulation.TYPE);

	final CallOrder<SimulatedCall> order;

	final Mailboxes mailboxes;

	final HostedType type;

	/** The size of its range; 0 without one. */
	final int size;

	private final MailboxLimits limits;

	private final RangeGate gate;

	/** The token of each instance. */
	final Map<String, Long> instances = new HashMap<>();

	Hosts hosts;

	int postponed;

	int ticks;

	/** Whether activations wait, as for a connection pool that starts. */
	boolean cold;

	private final Map<String, Turn> turns = new HashMap<>();

	private final Set<Queued> queued = new HashSet<>();

	private final Deque<Runnable> whilePaused = new ArrayDeque<>();

	private final long number;

	private final long clockOffset;

	private final boolean withoutPromises;

	final Placement placement;

	private boolean waking;

	private long placementDueAt;

	private long resumedAt = Long.MIN_VALUE;

	private int openCalls;

	private Runnable leave;

	private boolean left;

	private long retireAt = Long.MAX_VALUE;

	EntityProcess(SimulatedNode node, EntitySimulation simulation) {
		this.node = node;
		this.simulation = simulation;
		this.number = node.process();
		this.order = new CallOrder<>(simulation.random.nextLong());
		this.locks = new SimulatedLocks(this);
		this.hosts = new Hosts(new NodeId(node.address(), 1), false, false, Set.of(), Map.of(), List.of());
		this.size = simulation.size;
		this.limits = simulation.isAlwaysOn() ? MailboxLimits.DEFAULT : LIMITS;
		this.mailboxes = new Mailboxes(this.limits, this::wake);
		this.type = simulation.rules.isEmpty()
				? this.mailboxes.addType(EntitySimulation.TYPE, 5000, simulation.isAlwaysOn())
				: this.mailboxes.addType(EntitySimulation.TYPE, 5000, simulation.rules, this);
		this.clockOffset = simulation.rules.isEmpty() ? 0 : simulation.clockOffsets.applyAsLong(node);
		this.withoutPromises = simulation.withoutPromises.test(node);
		this.gate = (this.size > 0) ? new RangeGate(EntitySimulation.TYPE, this.size, this) : null;
		this.placement = new Placement(this.type, this.mailboxes, this.hosts,
				new Timing(ClusterSettings.builder().build()), this.gate, this, now());
		if (simulation.isAlwaysOn()) {
			after(simulation.startMs, () -> this.mailboxes.allowRuns(this.leave == null, now()));
			after(TICK_MS, this::readList);
		}
		node.setBeforeLeaving((leave) -> this.leave = leave);
		after(TICK_MS, this::tick);
	}

	void readList() {
		Collection<String> ids = (this.size > 0) ? EntityIds.range(this.size).list()
				: this.simulation.lists.apply(this.node);
		if (ids != null) {
			this.mailboxes.onList(this.type, new IdList(ids), now());
		}
	}

	long now() {
		return this.node.monotonicTime();
	}

	boolean isRunning() {
		return this.node.isRunning() && this.node.process() == this.number;
	}

	void after(long millis, Runnable action) {
		this.simulation.cluster.at(this.simulation.cluster.now() + millis, () -> input(action));
	}

	void input(Runnable action) {
		if (isRunning() && this.node.isPaused()) {
			this.whilePaused.add(action);
		}
		else if (isRunning()) {
			action.run();
			for (Turn turn = nextTurn(); turn != null; turn = nextTurn()) {
				check(turn);
				run(turn);
			}
		}
	}

	private Turn nextTurn() {
		return this.mailboxes.next(now(), Turn::token);
	}

	/** Threads resume in any order, so a call may come before the overdue tick. */
	void onResumed() {
		this.resumedAt = this.simulation.cluster.now();
		while (!this.whilePaused.isEmpty()) {
			input(this.simulation.random.nextBoolean() ? this.whilePaused.removeFirst()
					: this.whilePaused.removeLast());
		}
	}

	void onState(ClusterState state) {
		input(() -> {
			this.locks.session.onState(state, now());
			this.locks.coordinator.onState(state, now());
			this.hosts = Hosts.of(state, EntitySimulation.TYPE);
			this.placement.onHosts(this.hosts, now());
			wake();
		});
	}

	void onSettled() {
		if (this.node.keyTerm() != null) {
			this.locks.coordinator.onTerm(this.node.keyTerm(), now());
		}
	}

	void wake() {
		if (!this.waking) {
			this.waking = true;
			after(this.simulation.random.nextInt(2), () -> {
				this.waking = false;
				tickPlacement();
			});
		}
	}

	private void tickPlacement() {
		this.ticks++;
		this.placementDueAt = this.placement.tick(now());
	}

	private void tick() {
		this.locks.session.tick(now());
		this.locks.coordinator.tick(now());
		if (now() >= this.placementDueAt) {
			tickPlacement();
		}
		if (now() >= this.mailboxes.dueAt()) {
			this.ticks++;
			this.mailboxes.tick(now());
		}
		this.queued.forEach((call) -> require(now() < call.deadline() + TICK_MS, "a call outlasts its deadline", call));
		if (this.leave == null) {
			if (this.simulation.calling && this.hosts.up().contains(this.hosts.self()) && this.openCalls < 50) {
				callFromAThread();
			}
		}
		else if (this.type.statistics().runs() != null && this.retireAt == Long.MAX_VALUE) {
			this.placement.stop(now());
			// the web server finishes its requests meanwhile, and runs may continue
			this.retireAt = now() + this.simulation.random.nextInt(2) * 3000L;
		}
		else if (this.retireAt != Long.MAX_VALUE && now() < this.retireAt) {
			wake();
		}
		else if (this.openCalls > 0 || !this.placement.isRetired()) {
			this.mailboxes.allowRuns(false, now());
			this.placement.retire(8000, now());
			wake();
		}
		else if (!this.left) {
			this.placement.drain(8000, now());
			wake();
			if (this.placement.isDrained()) {
				this.left = true;
				this.node.putMetadata(ProcessWatch.RELEASED);
				// a real node answers the calls that are on their way after it has left
				after(this.simulation.rules.isEmpty() ? 1000 : 1, this.leave);
				// the process ends even if its node could not leave
				after(11_000, this.node::crash);
			}
		}
		after(TICK_MS, this::tick);
	}

	/** Some calls come in bursts, so that they overlap while a shard moves. */
	private void callFromAThread() {
		SplittableRandom random = this.simulation.random;
		String id = "id-" + random.nextInt(EntitySimulation.IDS);
		int count = switch (random.nextInt(10)) {
			case 0 -> 4;
			case 1, 2, 3 -> 0;
			default -> 1;
		};
		for (int i = 0; i < count; i++) {
			this.openCalls++;
			after(i, () -> call("thread", id, 0, () -> this.openCalls--));
		}
	}

	SimulatedCall call(String sender, String id, int depth, Runnable onEnd) {
		return new SimulatedCall(this, sender, id, depth, onEnd);
	}

	void onCall(SimulatedCall call, Ticket ticket, long leftMs, Consumer<Reply> onReply) {
		Queued queued = new Queued(this, call, ticket, now() + leftMs, onReply);
		this.queued.add(queued);
		this.mailboxes.onCall(this.type, call.id, queued, now());
	}

	private void check(Turn turn) {
		String id = turn.mailbox().id();
		require(this.turns.put(id, turn) == null, "turns overlap", id);
		if (turn.kind() == Turn.Kind.DISCARD) {
			return;
		}
		require(this.locks.holds(turn.token()), "a turn starts without a lease", id);
		require(turn.instance().equals(turn.token()), "an instance outlives its token", id);
		require(turn.token() == this.simulation.tokens.merge(id, turn.token(), Math::max), "a token falls", id);
		this.simulation.holders.computeIfAbsent(id, (first) -> new LinkedHashMap<>()).put(turn.token(), this.node);
		require((this.instances.put(id, turn.token()) == null) == (turn.kind() == Turn.Kind.ACTIVATE),
				"an activation is missing or repeated", id);
		require(this.instances.size() <= this.limits.instances(), "too many instances", id);
		for (EntityProcess other : this.simulation.running()) {
			if (other.size != this.size && !other.instances.isEmpty()) {
				require(other.instances.values().stream().noneMatch(other.locks::holds), "two sizes have valid leases",
						id);
				require(other.node.isPaused() || other.resumedAt > this.simulation.cluster.now() - 2000,
						"two sizes run without a pause", id);
			}
			Long token = other.equals(this) ? null : other.instances.get(id);
			if (token != null) {
				require(!other.locks.holds(token), "two instances have valid leases", id);
				require(other.node.isPaused() || other.resumedAt > this.simulation.cluster.now() - 2000,
						"two instances exist without a pause", id);
			}
		}
	}

	private void run(Turn turn) {
		SplittableRandom random = this.simulation.random;
		String id = turn.mailbox().id();
		turn.interruptWith(() -> after(random.nextInt(1400), () -> end(turn)));
		if (turn.kind() == Turn.Kind.CALL && turn.call() instanceof ScheduledRun) {
			require(this.retireAt == Long.MAX_VALUE || this.placement.isLastResort(),
					"a run begins after the stop, although there is a successor", id);
			this.simulation.runs.computeIfAbsent(id, (first) -> new ArrayList<>()).add(wallTime().toEpochMilli());
			after(this.simulation.runMs, () -> end(turn));
			return;
		}
		if (turn.kind() == Turn.Kind.CALL && turn.call() instanceof Queued call) {
			call.call().runs++;
			require(this.queued.remove(call) && call.call().runs == 1, "a call runs twice", call);
			require(now() < call.deadline(), "a call starts late", call);
			long latest = this.simulation.started.merge(call.call().key, call.call().number, Math::max);
			require(latest == call.call().number
					|| (call.call().outcome instanceof Reply.Undelivered unknown && unknown.mayBeHandled()),
					"a call starts after a later one of its sender", call);
			if (this.simulation.blocked.contains(id)) {
				endAfter(() -> this.simulation.blocked.contains(id), turn);
				return;
			}
		}
		if (turn.kind() == Turn.Kind.PASSIVATE && this.simulation.passivationMs > 0) {
			after(this.simulation.passivationMs, () -> end(turn));
		}
		else if (turn.kind() == Turn.Kind.ACTIVATE && this.cold) {
			endAfter(() -> this.cold, turn);
		}
		else if (turn.kind() != Turn.Kind.DISCARD && id.startsWith("id-") && random.nextInt(5) == 0) {
			String total = "total-" + random.nextInt(3);
			if (random.nextInt(4) == 0) {
				// it stands for an open call of an earlier turn, which may be less deep
				call(id, total, 1, () -> {
				});
			}
			call(id, total, turn.depth() + 1, () -> after(0, () -> end(turn)));
		}
		else {
			after(random.nextInt(3), () -> end(turn));
		}
	}

	private void endAfter(BooleanSupplier waits, Turn turn) {
		after(TICK_MS, waits.getAsBoolean() ? () -> endAfter(waits, turn) : () -> end(turn));
	}

	private void end(Turn turn) {
		if (this.turns.remove(turn.mailbox().id(), turn)) {
			if (turn.kind() == Turn.Kind.CALL && turn.call() instanceof Queued call) {
				call.onReply()
					.accept(turn.isAborted() ? new Reply.Undelivered(Reason.STOPPED, "interrupted", true)
							: new Reply.Value(null));
			}
			else if (turn.kind() == Turn.Kind.PASSIVATE || turn.kind() == Turn.Kind.DISCARD) {
				this.instances.remove(turn.mailbox().id());
			}
			boolean fails = turn.kind() == Turn.Kind.CALL && turn.call() instanceof ScheduledRun
					&& this.simulation.fails.test(this.node, turn.mailbox().id());
			this.mailboxes.onEnded(turn, fails ? new Reply.Failure("IOException", "disk full") : null, now());
		}
	}

	private void require(boolean condition, String violation, Object subject) {
		if (!condition) {
			throw new AssertionError(violation + " at " + this.node.address() + " after "
					+ this.simulation.cluster.now() + " ms: " + subject);
		}
	}

	@Override
	public ShardLock claim(String name) {
		return this.locks.claim(ShardClaim.PREFIX + name);
	}

	@Override
	public ShardLock claimTicket(String name) {
		return this.locks.claim(name);
	}

	/** The question and the answer may be lost, or arrive after the timeout. */
	@Override
	public void askForOwners() {
		AtomicBoolean answered = new AtomicBoolean();
		Consumer<List<OwnedKey>> answer = (keys) -> {
			if (!answered.getAndSet(true)) {
				this.gate.onOwners(keys, now());
				wake();
			}
		};
		after(5000, () -> answer.accept(List.of()));
		ClusterState state = this.node.state();
		if (state == null || state.leader() == null) {
			return;
		}
		this.simulation.sendUnreliably(this.node, state.leader(), (leader) -> {
			List<OwnedKey> keys = Objects
				.requireNonNullElse(leader.locks.coordinator.owners(leader.now()), List.<OwnershipKey>of())
				.stream()
				.map((key) -> new OwnedKey(key.getKey(), true, new NodeAddress(key.getHost(), key.getPort()),
						key.getToken(), Instant.EPOCH))
				.toList();
			this.simulation.sendUnreliably(leader.node, state.self(), (self) -> answer.accept(keys));
		});
	}

	@Override
	public void onWaitingFor(OwnedKey ticket) {
		require(!ticket.key().contains("/" + this.size + "/"), "a host waits for its own size", ticket);
	}

	@Override
	public void send(NodeId to, ShardAnnouncement announcement) {
		NodeId self = this.node.id();
		this.simulation.announcements++;
		ShardAnnouncement.Listed listed = announcement.content().listed();
		require(listed == null || Stream
			.concat(listed.handed().stream(),
					Stream.ofNullable(listed.progress()).flatMap((progress) -> progress.shards().stream()))
			.flatMap((shard) -> Stream.concat(shard.times().owed().stream(), shard.times().running().stream()))
			.mapToLong((runs) -> (long) Long.BYTES * runs.ids().size())
			.sum() < maxPayloadBytes(), "an announcement is too large", to);
		this.simulation.sendUnreliably(this.node, to, (target) -> {
			if (this.simulation.losesAnnouncements.test(this.node, target.node)) {
				return;
			}
			ShardAnnouncement.Listed read = listed;
			if (this.node.equals(this.simulation.withoutList) || target.node.equals(this.simulation.withoutList)) {
				read = null;
			}
			else if (listed != null && (this.withoutPromises || target.withoutPromises)) {
				read = new ShardAnnouncement.Listed(listed.working(), listed.failed(), listed.lent(), listed.handed(),
						null);
			}
			ShardAnnouncement.Content content = announcement.content();
			target.placement.onAnnouncement(self,
					new ShardAnnouncement(announcement.version(), announcement.seen(), announcement.unconfirmed(),
							new ShardAnnouncement.Content(content.refusing(), content.held(), content.offered(),
									content.accepted(), read)),
					target.now());
			target.wake();
		});
	}

	@Override
	public int maxPayloadBytes() {
		return this.simulation.maxPayloadBytes;
	}

	@Override
	public Instant wallTime() {
		return Instant.ofEpochMilli(this.simulation.cluster.now() + this.clockOffset);
	}

	@Override
	public Future<?> setAlarm(ScheduledRun run, Duration delay) {
		CompletableFuture<Void> alarm = new CompletableFuture<>();
		after(delay.toMillis(), () -> {
			if (alarm.complete(null)) {
				this.mailboxes.onAlarm(run);
			}
		});
		return alarm;
	}

	@Override
	public void onFailingShardMoved(NodeId to) {
		this.simulation.passedOn++;
	}

	@Override
	public void onMovePostponed(Mailbox busy) {
		this.postponed++;
	}

	private record Queued(EntityProcess host, SimulatedCall call, Ticket ticket, long deadline,
			Consumer<Reply> onReply) implements Call {

		@Override
		public int depth() {
			return this.call.depth;
		}

		@Override
		public int bytes() {
			return 100;
		}

		@Override
		public boolean isTimer() {
			return false;
		}

		@Override
		public void refuse(Reply reply) {
			this.host.require(this.host.queued.remove(this), "a call has two outcomes", this);
			this.onReply.accept(reply);
		}

	}

}
