package io.clusterboot.internal.jobs;

import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

import io.clusterboot.Cluster;
import io.clusterboot.ClusterState;
import io.clusterboot.LoadChangedEvent;
import io.clusterboot.Member;
import io.clusterboot.NodeId;
import io.clusterboot.internal.feature.Alarm;
import io.clusterboot.internal.feature.NodeServices;
import io.clusterboot.internal.feature.Timer;
import io.clusterboot.internal.jobs.JobBoard.Batch;
import io.clusterboot.internal.jobs.v1.JobUpdates;
import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.ownership.DaemonThreads;
import io.clusterboot.internal.time.PeerWait;
import io.clusterboot.internal.time.Timing;
import io.clusterboot.messaging.Failover;
import io.clusterboot.messaging.HandlerRegistration;
import io.clusterboot.messaging.IncomingMessage;
import io.clusterboot.messaging.Messenger;
import io.clusterboot.messaging.UndeliveredException;
import io.clusterboot.messaging.UndeliveredException.Reason;
import org.jspecify.annotations.Nullable;

/**
 * Connects the {@link JobBoard} with the messages and the state of the cluster. Safe for
 * use by many threads.
 */
final class SharedJobBoard implements AutoCloseable {

	private static final String HANDLER = "clusterboot.jobs";

	private static final String LIST_HANDLER = "clusterboot.jobs.list";

	private static final String CHECKPOINT_HANDLER = "clusterboot.jobs.checkpoint";

	/**
	 * How long routine changes wait. It is no whole number of seconds, or members would
	 * see a job only at the moments at which it starts.
	 */
	private static final long ROUTINE_MS = 4500;

	/**
	 * The minimum time between two rounds of updates, so that frequent jobs share them.
	 */
	private static final long PAUSE_MS = 50;

	private static final long RETRY_MS = 1000;

	/** The minimum time between two notifications, each of which reads all jobs. */
	private static final long NOTIFICATION_PAUSE_MS = 100;

	/** A broken connection fails an update at once, so this only spares a slow member. */
	private static final PeerWait UPDATE_TIMEOUT = PeerWait.SLOW_CONNECTION;

	private static final PeerWait CHECKPOINT_TIMEOUT = PeerWait.NEWS;

	/** How long a member that stops waits until the others have its last runs. */
	private static final long FLUSH_TIMEOUT_MS = 1000;

	private final Cluster cluster;

	private final Timing timing;

	private final Messenger messenger;

	private final JobBoard board;

	private final Timer timer;

	private final Alarm sending;

	private final Alarm routine;

	private final Alarm notification;

	/** For listeners and for what follows a flush, which may wait for the application. */
	private final Executor callbacks = new DaemonThreads("cluster-jobs").oneAtATime();

	private final List<Runnable> registrations;

	private final Cluster.Subscription subscription;

	private final List<Runnable> listeners = new CopyOnWriteArrayList<>();

	/** The members that have not answered the last batch yet, or that have no board. */
	private final Set<NodeId> busy = new HashSet<>();

	/** Those of them that will never answer, such as nodes without Spring. */
	private final Set<NodeId> withoutBoard = new HashSet<>();

	/** The digests whose lists were recently asked for. */
	private final Set<String> asked = new HashSet<>();

	private final LeaderAge leaderAge = new LeaderAge();

	private ClusterState state;

	/** Null while no flush waits. */
	private @Nullable CompletableFuture<Void> flushed;

	private boolean publishing;

	private long sentAt = Timer.now();

	SharedJobBoard(Cluster cluster, Timing timing, Messenger messenger) {
		this.cluster = cluster;
		this.timing = timing;
		this.messenger = messenger;
		this.state = cluster.state();
		this.board = new JobBoard(this.state);
		this.timer = NodeServices.of(cluster).newTimer();
		this.sending = new Alarm(this.timer, guarded(this::send));
		this.routine = new Alarm(this.timer, guarded(() -> change(JobBoard::hurry)));
		this.notification = new Alarm(this.timer, guarded(this::notifyListeners));
		this.registrations = Stream
			.of(HandlerRegistration.of(HANDLER, this::onUpdates, JobUpdates.class),
					HandlerRegistration.of(LIST_HANDLER, (message) -> read(JobBoard::ownJobs), String.class),
					HandlerRegistration.of(CHECKPOINT_HANDLER, this::onCheckpointQuery, String.class))
			.map(messenger::handle)
			.toList();
		this.subscription = NodeServices.observe(cluster, (event) -> {
			if (!(event instanceof LoadChangedEvent)) {
				change((board) -> {
				});
			}
		});
	}

	/** Runs an action after a change of the jobs that members have, or of the members. */
	void onChange(Runnable listener) {
		this.listeners.add(listener);
	}

	synchronized <T> T read(Function<JobBoard, T> query) {
		updateState();
		return query.apply(this.board);
	}

	synchronized void change(Consumer<JobBoard> change) {
		updateState();
		change.accept(this.board);
		planSending();
		if (this.board.takeCompositionChanged()) {
			this.notification.setFor(Timer.now() + NOTIFICATION_PAUSE_MS);
		}
	}

	/** See {@link JobReports#leaderAge}. */
	synchronized Duration leaderAge() {
		return this.leaderAge.observe(this.cluster.state(), System.nanoTime());
	}

	/** A message may arrive before the event about the state that it depends on. */
	private void updateState() {
		ClusterState present = this.cluster.state();
		boolean changed = !present.equals(this.state);
		this.state = present;
		this.leaderAge.observe(present, System.nanoTime());
		if (changed) {
			this.board.onState(present);
			this.withoutBoard.removeIf((member) -> present.member(member).isEmpty() && this.busy.remove(member));
		}
	}

	private String onUpdates(IncomingMessage message) {
		change((board) -> board.onUpdates(message.sender(), (JobUpdates) message.payload()));
		return "";
	}

	/**
	 * Asks the other members for their {@link CheckpointCopies}, as a member that has
	 * just joined can become an owner before they have told it anything. Completes when
	 * each reachable member has answered or failed to.
	 */
	CompletableFuture<Void> collectCheckpoints(String singleton) {
		ClusterState state = this.cluster.state();
		return CompletableFuture.allOf(state.members()
			.stream()
			.filter((member) -> member.reachable() && !member.id().equals(state.self()))
			.map((member) -> askForCheckpoint(member.id(), singleton))
			.toArray(CompletableFuture[]::new));
	}

	private CompletableFuture<Void> askForCheckpoint(NodeId member, String singleton) {
		return this.messenger
			.<JobUpdates>ask(member, CHECKPOINT_HANDLER, singleton, Map.of(), JobUpdates.class,
					scaled(CHECKPOINT_TIMEOUT))
			.thenAccept((answer) -> change((board) -> board.onUpdates(member, answer)))
			.exceptionally((failure) -> {
				// as a node without Spring, which has no copies
				Loggers.OWNERSHIP.debug("{} has not sent its checkpoint of '{}': {}", member, singleton,
						String.valueOf(failure));
				return null;
			});
	}

	private Duration scaled(PeerWait wait) {
		return Duration.ofMillis(this.timing.of(wait));
	}

	private JobUpdates onCheckpointQuery(IncomingMessage message) {
		JobUpdates.Builder answer = JobUpdates.newBuilder();
		read((board) -> board.checkpoint((String) message.payload())).ifPresent(answer::addCheckpoints);
		return answer.build();
	}

	/** Publishes the list of this member, and asks for those that it does not know. */
	private void exchangeLists() {
		Optional<String> own;
		Map<String, NodeId> missing;
		synchronized (this) {
			updateState();
			own = this.publishing ? Optional.empty() : this.board.unpublishedList();
			this.publishing |= own.isPresent();
			missing = this.board.missingLists();
			missing.keySet().removeIf((digest) -> !this.asked.add(digest));
			planSending();
		}
		own.ifPresent(this::publish);
		missing.forEach(this::askForList);
	}

	private void publish(String list) {
		Future<?> unused = this.cluster.putMetadata(Map.of(JobList.KEY, list)).whenCompleteAsync((done, failure) -> {
			if (failure != null) {
				Loggers.OWNERSHIP.debug("The metadata does not name the jobs: {}", String.valueOf(failure));
			}
			exchangeListsAfter((failure != null) ? RETRY_MS : PAUSE_MS, (board) -> this.publishing = false);
		}, this.timer);
	}

	private void askForList(String digest, NodeId member) {
		Future<?> unused = this.messenger
			.<JobUpdates>ask(member, LIST_HANDLER, "", Map.of(), JobUpdates.class, scaled(UPDATE_TIMEOUT),
					Failover.ALWAYS)
			.whenCompleteAsync((jobs, failure) -> {
				if (jobs != null) {
					change((board) -> board.onList(jobs));
				}
				else {
					Loggers.OWNERSHIP.debug("{} has not sent its jobs: {}", member, String.valueOf(failure));
				}
				// the member may have another list by now
				exchangeListsAfter(RETRY_MS, (board) -> this.asked.remove(digest));
			}, this.timer);
	}

	private void exchangeListsAfter(long delayMs, Consumer<JobBoard> change) {
		this.timer.after(delayMs, guarded(() -> {
			change(change);
			exchangeLists();
		}));
	}

	private static @Nullable Throwable causeOf(@Nullable Throwable failure) {
		return (failure instanceof CompletionException) ? failure.getCause() : failure;
	}

	private void planSending() {
		if (this.board.defersChanges()) {
			this.routine.setFor(Timer.now() + ROUTINE_MS);
		}
		if (!this.busy.containsAll(this.board.receivers())) {
			this.sending.setFor(this.sentAt + PAUSE_MS);
		}
	}

	private void send() {
		List<Batch> batches;
		synchronized (this) {
			this.sentAt = Timer.now();
			batches = this.board.receivers().stream().filter(this.busy::add).map(this.board::take).toList();
		}
		for (Batch batch : batches) {
			Future<?> unused = this.messenger
				.ask(batch.to(), HANDLER, batch.updates(), Map.of(), String.class, scaled(UPDATE_TIMEOUT))
				.whenCompleteAsync((answer, failure) -> {
					if (failure == null) {
						onAnswered(batch.to());
					}
					else {
						onFailed(batch, causeOf(failure));
					}
				}, this.timer);
		}
	}

	private void onAnswered(NodeId member) {
		change((board) -> this.busy.remove(member));
		completeFlush(this.callbacks);
	}

	private void onFailed(Batch batch, @Nullable Throwable failure) {
		Loggers.OWNERSHIP.debug("{} has not received the state of jobs: {}", batch.to(), String.valueOf(failure));
		if (failure instanceof UndeliveredException undelivered && undelivered.reason() == Reason.NO_HANDLER) {
			change((board) -> this.withoutBoard.add(batch.to()));
			completeFlush(this.callbacks);
		}
		else {
			change((board) -> board.onFailed(batch));
			this.timer.after(RETRY_MS, guarded(() -> onAnswered(batch.to())));
		}
	}

	/** Completes when the reachable members have all updates, or after a short time. */
	CompletableFuture<Void> flush() {
		CompletableFuture<Void> done;
		synchronized (this) {
			change(JobBoard::hurry);
			this.flushed = Objects.requireNonNullElseGet(this.flushed, CompletableFuture::new);
			done = this.flushed.copy();
		}
		completeFlush(Runnable::run);
		return done.completeOnTimeout(null, FLUSH_TIMEOUT_MS, TimeUnit.MILLISECONDS);
	}

	private void completeFlush(Executor executor) {
		CompletableFuture<Void> done;
		synchronized (this) {
			Set<NodeId> waiting = new HashSet<>(this.board.receivers());
			waiting.addAll(this.busy);
			waiting.removeAll(this.withoutBoard);
			done = this.flushed;
			if (done == null
					|| waiting.stream().map(this.state::member).flatMap(Optional::stream).anyMatch(Member::reachable)) {
				return;
			}
			this.flushed = null;
		}
		executor.execute(() -> done.complete(null));
	}

	private void notifyListeners() {
		synchronized (this) {
			this.board.prune(Instant.now());
		}
		exchangeLists();
		this.callbacks.execute(guarded(() -> this.listeners.forEach(Runnable::run)));
	}

	private static Runnable guarded(Runnable task) {
		return () -> {
			try {
				task.run();
			}
			catch (RuntimeException ex) {
				Loggers.OWNERSHIP.warn("Could not update the state of jobs. The jobs themselves continue, "
						+ "but the endpoint may show an outdated state. "
						+ "Unless your own code has thrown the exception, report this as a bug", ex);
			}
		};
	}

	@Override
	public void close() {
		this.subscription.close();
		this.registrations.forEach(Runnable::run);
		this.timer.close();
		this.listeners.clear();
	}

}
