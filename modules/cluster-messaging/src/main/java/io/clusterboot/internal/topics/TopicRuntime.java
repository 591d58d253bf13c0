package io.clusterboot.internal.topics;

import java.security.SecureRandom;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

import io.clusterboot.Cluster;
import io.clusterboot.ClusterEvent;
import io.clusterboot.MembershipEndedEvent;
import io.clusterboot.NodeId;
import io.clusterboot.internal.feature.Alarm;
import io.clusterboot.internal.feature.NodeServices;
import io.clusterboot.internal.feature.Timer;
import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.logging.Notices;
import io.clusterboot.internal.logging.Printable;
import io.clusterboot.internal.messaging.BoundedExecutor;
import io.clusterboot.internal.messaging.Detour;
import io.clusterboot.internal.messaging.InternalHandlers;
import io.clusterboot.internal.runtime.ClusterRuntime;
import io.clusterboot.internal.topics.protocol.Delivery;
import io.clusterboot.internal.topics.protocol.TopicFrame;
import io.clusterboot.internal.topics.protocol.TopicLimits;
import io.clusterboot.internal.topics.protocol.TopicOutput;
import io.clusterboot.internal.topics.protocol.TopicProtocol;
import io.clusterboot.messaging.HandlerRegistration;
import io.clusterboot.messaging.IncomingMessage;
import io.clusterboot.messaging.Messenger;
import io.clusterboot.messaging.UndeliveredException;
import io.clusterboot.messaging.UndeliveredException.Reason;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;

/**
 * Passes messages, frames, events and the time to the {@link TopicProtocol}, and performs
 * its outputs. Each thread calls the protocol itself, under one lock, which also keeps
 * the frames in order. Nothing blocks or runs code of users under this lock.
 */
final class TopicRuntime {

	/** How long a publisher waits for slow subscribers. */
	private static final long MAX_WAIT_MS = 1000;

	/** The pause after a tick that has failed. */
	private static final long RETRY_MS = 100;

	final Notices notices;

	private final ReentrantLock lock = new ReentrantLock();

	/** Signalled when a publisher may no longer have to wait. */
	private final Condition progress = this.lock.newCondition();

	final Timer timer;

	/** Completes the futures that the application or the shutdown waits for. */
	private final Executor callbacks;

	private final Alarm alarm;

	private final Detour detour;

	private final Map<String, Inbox<?>> inboxes = new HashMap<>();

	private final CompletableFuture<Void> finished = new CompletableFuture<>();

	private final Cluster cluster;

	private final Messenger messenger;

	private final BooleanSupplier mayWait;

	private final int maxMessageBytes;

	private final TopicProtocol protocol;

	private final Cluster.Subscription events;

	/** Why this node can neither publish nor receive. */
	private volatile @Nullable UndeliveredException unusable;

	TopicRuntime(Cluster cluster, Messenger messenger, int maxPayloadBytes, Executor executor,
			BooleanSupplier mayWait) {
		int batchBytes = maxPayloadBytes - TopicFrameCodec.OVERHEAD_BYTES;
		TopicLimits limits = TopicLimits.forBatchesOf(batchBytes);
		this.cluster = cluster;
		this.messenger = messenger;
		this.mayWait = mayWait;
		NodeServices services = NodeServices.of(cluster);
		this.notices = services.notices();
		this.timer = services.newTimerWithThread("cluster-topics");
		this.callbacks = BoundedExecutor.forCallbacks(executor);
		this.alarm = new Alarm(this.timer, () -> guarded(this::tick));
		this.detour = new Detour(this.lock, this.timer);
		this.maxMessageBytes = Math.min(batchBytes, limits.logBytes());
		long process = new SecureRandom().nextLong();
		ClusterRuntime.of(cluster).ifPresent((node) -> node.putInitialMetadata(TopicProtocol.flagOf(process)));
		this.protocol = new TopicProtocol(cluster.state(), process, limits, new Output());
		run(this.protocol::start);
		ClusterRuntime.of(cluster)
			.ifPresent((node) -> run((now) -> this.protocol.stretchTimeouts(node.timing()::stretch)));
		// it stays until the messenger closes, so that late frames are not dead letters
		messenger
			.handle(HandlerRegistration.of(InternalHandlers.TOPICS, this::onFrame, byte[].class).runningOnEventLoop());
		this.events = NodeServices.observe(cluster, this::onEvent);
	}

	/** Runs an input of an event loop, which must not wait for the lock. */
	private void offer(LongConsumer input) {
		if (this.detour.tryLock()) {
			runAndUnlock(input);
		}
		else {
			this.detour.add(() -> guarded(() -> run(input)));
		}
	}

	private void run(LongConsumer input) {
		this.lock.lock();
		runAndUnlock(input);
	}

	private void runAndUnlock(LongConsumer input) {
		try {
			input.accept(Timer.now());
			this.alarm.setFor(this.protocol.dueAt());
			this.progress.signalAll();
		}
		finally {
			this.lock.unlock();
		}
	}

	private <V> V read(Supplier<V> query) {
		this.lock.lock();
		try {
			return query.get();
		}
		finally {
			this.lock.unlock();
		}
	}

	private void onEvent(ClusterEvent event) {
		run((now) -> {
			this.protocol.onEvent(event, now);
			if (event instanceof MembershipEndedEvent && this.protocol.hasLeft()) {
				handOver(0, this.callbacks,
						() -> fail(new UndeliveredException(Reason.STOPPED, "this node has left its cluster", false)));
			}
		});
	}

	private void tick() {
		run((now) -> this.protocol.onTick(this.cluster.state(), now));
	}

	/** A failure must not end the ticks. */
	private void guarded(Runnable task) {
		try {
			task.run();
		}
		catch (RuntimeException | Error ex) {
			this.notices.log(Level.ERROR, "messaging.topic-task-failed", "", "A task of the topics failed: "
					+ Printable.clause(ex)
					+ ". Restart the application if this repeats, and report a bug unless the cause is an OutOfMemoryError",
					ex);
			this.alarm.setFor(Timer.now() + RETRY_MS);
		}
	}

	private @Nullable Object onFrame(IncomingMessage message) {
		TopicFrame frame = TopicFrameCodec.decode((byte[]) message.payload());
		if (frame != null) {
			offer((now) -> this.protocol.onFrame(message.sender(), frame, this.cluster.state(), now));
		}
		return null;
	}

	NodeId self() {
		return this.cluster.self();
	}

	/** Returns the size of the largest {@link LogEntry}. */
	int maxMessageBytes() {
		return this.maxMessageBytes;
	}

	void publish(String topic, byte[] message, boolean afterPause) {
		UndeliveredException failure = this.unusable;
		if (failure != null) {
			throw new UndeliveredException(failure.reason(), String.valueOf(failure.getMessage()), false);
		}
		List<NodeId> slow = List.of();
		this.lock.lock();
		try {
			if (this.protocol.positionToAwait(topic, message.length).isPresent() && this.mayWait.getAsBoolean()) {
				slow = awaitRoom(topic, message.length);
			}
			if (!this.protocol.publish(topic, message, afterPause, Timer.now())) {
				throw leaving(topic);
			}
			this.alarm.setFor(this.protocol.dueAt());
		}
		finally {
			this.lock.unlock();
		}
		if (!slow.isEmpty()) {
			this.notices
				.log(Level.WARN, "messaging.topic-slow-subscribers", topic, "Subscribers are too slow for topic '"
						+ topic + "': " + slow.stream().map(NodeId::address).toList()
						+ ". This member no longer waits for them until they catch up, and they are notified of a gap. "
						+ "Make their listeners faster, or publish less", null);
		}
	}

	private static UndeliveredException leaving(String topic) {
		return new UndeliveredException(Reason.STOPPED,
				"this node is leaving or has left its cluster, so it cannot publish to topic '" + topic + "'", false);
	}

	void reserve(String topic) {
		if (!read(this.protocol::reserve)) {
			throw leaving(topic);
		}
	}

	void release() {
		run(this.protocol::release);
	}

	/** Waits for slow subscribers, and returns those that it has given up on. */
	private List<NodeId> awaitRoom(String topic, int bytes) {
		long remaining = TimeUnit.MILLISECONDS.toNanos(MAX_WAIT_MS);
		OptionalLong position = this.protocol.positionToAwait(topic, bytes);
		try {
			while (position.isPresent()) {
				if (!this.protocol.isAwaited(topic, position.getAsLong())) {
					// other threads may have used the room
					position = this.protocol.positionToAwait(topic, bytes);
				}
				else if (remaining > 0) {
					remaining = this.progress.awaitNanos(remaining);
				}
				else {
					return this.protocol.disregard(topic, position.getAsLong());
				}
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
		return List.of();
	}

	void subscribe(String topic, boolean own, Inbox<?> inbox) {
		run((now) -> {
			this.inboxes.put(topic, inbox);
			this.protocol.subscribe(topic, own, now);
		});
		UndeliveredException failure = this.unusable;
		if (failure != null) {
			inbox.fail(failure);
		}
	}

	void stayEager(long millis) {
		run((now) -> this.protocol.stayEager(millis, now));
	}

	void unsubscribe(String topic) {
		run((now) -> {
			this.protocol.unsubscribe(topic, now);
			this.inboxes.remove(topic);
		});
	}

	void onHandled(String topic, long subscription, Delivery.Messages messages) {
		run((now) -> this.protocol.onHandled(topic, subscription, messages, now));
	}

	long retainedBytes(String topic) {
		return read(() -> this.protocol.retainedBytes(topic));
	}

	int laggingMembers(String topic) {
		return read(() -> this.protocol.laggingMembers(topic));
	}

	/** Sends the end marks; completes when this node can leave. */
	CompletableFuture<Void> finish() {
		run(this.protocol::finish);
		return this.finished;
	}

	void close() {
		this.events.close();
		run((now) -> {
			this.protocol.finish(now);
			this.timer.close();
		});
		this.detour.drain();
		this.finished.complete(null);
		fail(new UndeliveredException(Reason.STOPPED, "this member has stopped", false));
	}

	private void fail(UndeliveredException failure) {
		this.unusable = failure;
		read(() -> List.copyOf(this.inboxes.values())).forEach((inbox) -> inbox.fail(failure));
	}

	/** Always returns true, because the protocol repeats what was lost. */
	private boolean onNotSent(UndeliveredException failure) {
		if (failure.reason() == Reason.PAYLOAD_TOO_LARGE) {
			this.notices.warn("messaging.topic-too-large",
					"A member does not accept the messages of a topic, and is notified of a gap: "
							+ failure.getMessage());
		}
		return true;
	}

	/** Leaves the lock for a short task that runs no code of the application. */
	private void later(long delayMs, Runnable task) {
		this.timer.after(delayMs, () -> guarded(task));
	}

	/** Passes a task that may block to a worker, unless the topics are closed before. */
	void handOver(long delayMs, Executor worker, Runnable task) {
		later(delayMs, () -> worker.execute(task));
	}

	private final class Output implements TopicOutput {

		private final Predicate<UndeliveredException> returned = TopicRuntime.this::onNotSent;

		@Override
		public void send(NodeId to, TopicFrame frame) {
			try {
				TopicRuntime.this.messenger.tell(to, InternalHandlers.TOPICS, TopicFrameCodec.encode(frame), Map.of(),
						false, this.returned);
			}
			catch (UndeliveredException ex) {
				Loggers.MESSAGING.trace("A frame of a topic was not sent to {}", to, ex);
			}
		}

		@Override
		public void deliver(String topic, long subscription, Delivery delivery) {
			Objects.requireNonNull(TopicRuntime.this.inboxes.get(topic)).add(subscription, delivery);
		}

		@Override
		public void requestFlush() {
			later(TopicProtocol.FLUSH_DELAY_MS, () -> run(TopicRuntime.this.protocol::onFlush));
		}

		@Override
		public void announce(Map<String, String> metadata) {
			later(0, () -> {
				Future<?> unused = TopicRuntime.this.cluster.putMetadata(metadata).exceptionally((failure) -> {
					Loggers.MESSAGING.debug("The membership ended before topics were announced", failure);
					return null;
				});
			});
		}

		@Override
		public void onFinished() {
			handOver(0, TopicRuntime.this.callbacks, () -> TopicRuntime.this.finished.complete(null));
		}

	}

}
