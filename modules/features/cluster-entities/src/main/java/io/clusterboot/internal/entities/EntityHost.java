package io.clusterboot.internal.entities;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

import io.clusterboot.NodeId;
import io.clusterboot.internal.entities.protocol.EntityStatistics;
import io.clusterboot.internal.entities.protocol.Mailboxes;
import io.clusterboot.internal.entities.protocol.Placement;
import io.clusterboot.internal.entities.protocol.Reply;
import io.clusterboot.internal.entities.protocol.ScheduledRun;
import io.clusterboot.internal.entities.protocol.ShardAnnouncement;
import io.clusterboot.internal.entities.protocol.Ticket;
import io.clusterboot.internal.entities.protocol.Turn;
import io.clusterboot.internal.feature.Alarm;
import io.clusterboot.internal.feature.NodeServices;
import io.clusterboot.internal.feature.Timer;
import io.clusterboot.internal.health.Problem;
import io.clusterboot.internal.health.Watchdog;
import io.clusterboot.internal.sharing.Finding;
import io.clusterboot.internal.sharing.Question;
import io.clusterboot.messaging.MessageObserver;
import org.jspecify.annotations.Nullable;

/**
 * Hosts entities: has a {@link TypeHost} for each type, drives them on the thread
 * {@code cluster-entities}, which runs no code of the application, and takes them out of
 * service.
 */
final class EntityHost {

	private final Map<String, TypeHost> types = new LinkedHashMap<>();

	private final Alarm alarm;

	private final CompletableFuture<Void> retired = new CompletableFuture<>();

	private final CompletableFuture<Void> drained = new CompletableFuture<>();

	private final EntityWorkers workers;

	private final Executor executor;

	private final Duration timeout;

	private final Watchdog watchdog;

	private volatile boolean paused;

	/** Completes when the scheduled runs have ended, after {@link #stopRuns}. */
	private volatile CompletableFuture<Void> runsEnded = new CompletableFuture<>();

	EntityHost(List<EntityType> types, EntityNetwork network, EntitySettings settings, Executor executor,
			@Nullable MessageObserver observer, NodeServices node, Timer timer) {
		this.alarm = new Alarm(timer, this::tick);
		this.watchdog = node.watchdog();
		this.executor = executor;
		this.timeout = settings.timeout();
		this.workers = new EntityWorkers(new Mailboxes(settings.limits(), this::wake), timer, executor,
				new TurnRunner(observer, node.notices()), (name) -> Objects.requireNonNull(this.types.get(name)).type,
				watchdog::onWork);
		types.forEach((type) -> this.types.put(type.name(),
				new TypeHost(type, network, this.workers, this.alarm, executor, settings)));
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
		TypeHost host = this.types.get(call.entity().type());
		if (host != null) {
			host.onCall(sender, call, ticket, headers, startWithinMs, onReply);
		}
		else {
			onReply.accept(TypeHost.unknownMethod(call));
		}
	}

	void onAnnouncement(NodeId from, String type, ShardAnnouncement announcement) {
		TypeHost host = this.types.get(type);
		if (host != null) {
			host.onAnnouncement(from, announcement);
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
			for (TypeHost host : this.types.values()) {
				drained &= host.tick(this.paused);
			}
			completeIf(this.types.values().stream().allMatch(TypeHost::isRetired), this.retired);
			completeIf(drained, this.drained);
			CompletableFuture<Void> runs = this.runsEnded;
			completeIf(this.workers.read(this.workers.mailboxes::haveRunsEnded), runs);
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
		return this.workers.read(() -> this.types.values().stream().map((host) -> host.state.statistics()).toList());
	}

	List<Problem> problems() {
		return this.types.values().stream().flatMap(TypeHost::problems).toList();
	}

	/** See {@link Question#ENTITY}. */
	List<Finding> find(String subject) {
		String[] key = subject.split(",", 2);
		TypeHost host = this.types.get(key[0]);
		return (host != null) ? this.workers.call((now) -> host.state.find(key[1], now)) : List.of();
	}

	/** Hands the types that are always on over, as on standby, or takes them again. */
	void setPaused(boolean paused) {
		this.paused = paused;
		wake();
	}

	/** Lets scheduled runs begin. */
	void startRuns() {
		this.workers.run((now) -> this.workers.mailboxes.allowRuns(true, now));
		this.runsEnded = new CompletableFuture<>();
	}

	/** Lets no further run begin, and completes when the present ones have ended. */
	CompletableFuture<Void> stopRuns() {
		this.workers.run((now) -> this.workers.mailboxes.allowRuns(false, now));
		return this.runsEnded;
	}

	/** Interrupts the scheduled runs that began by a time, and returns their number. */
	int interruptRuns(long begunBy) {
		return this.workers.call((now) -> {
			List<Turn> runs = this.workers.mailboxes.runningTurns()
				.stream()
				.filter((turn) -> turn.kind() == Turn.Kind.CALL && turn.call() instanceof ScheduledRun)
				.filter((turn) -> turn.startedAt() <= begunBy)
				.toList();
			runs.forEach(Turn::interruptThread);
			return runs.size();
		});
	}

	/** See {@link Placement#stop}. It concerns only the types with schedules. */
	void handOverScheduled() {
		this.workers.run((now) -> this.types.values()
			.stream()
			.filter((host) -> !host.type.rules().isEmpty())
			.forEach((host) -> host.placement.stop(now)));
		wake();
	}

	/** See {@link Placement#retire}. */
	CompletableFuture<Void> retire(long successorWaitMs) {
		this.workers.run((now) -> this.types.values().forEach((host) -> host.retire(successorWaitMs, now)));
		wake();
		return this.retired;
	}

	/** See {@link Placement#drain}. */
	CompletableFuture<Void> drain(long successorWaitMs) {
		this.workers.run((now) -> this.types.values().forEach((host) -> host.placement.drain(successorWaitMs, now)));
		wake();
		return this.drained;
	}

	/** See {@link Placement#abort}. */
	void abort() {
		this.workers.run((now) -> this.types.values().forEach((host) -> host.placement.abort(now)));
		wake();
	}

	void close() {
		abort();
		this.workers.detour.drain();
	}

}
