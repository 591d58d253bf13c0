package io.clusterboot.internal.entities;

import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.entities.EntityCycleException;
import io.clusterboot.internal.entities.protocol.CallOrder;
import io.clusterboot.internal.entities.protocol.Hosts;
import io.clusterboot.internal.entities.protocol.Reply;
import io.clusterboot.internal.entities.protocol.Routes;
import io.clusterboot.internal.entities.protocol.Shards;
import io.clusterboot.internal.entities.protocol.Ticket;
import io.clusterboot.internal.feature.Timer;
import io.clusterboot.internal.health.KeyDelay;
import io.clusterboot.internal.logging.Notices;
import io.clusterboot.internal.logging.Printable;
import io.clusterboot.internal.messaging.Arguments;
import io.clusterboot.messaging.HandlerFailedException;
import io.clusterboot.messaging.MessageNames;
import io.clusterboot.messaging.MessageObserver;
import io.clusterboot.messaging.UndeliveredException;
import io.clusterboot.messaging.UndeliveredException.Reason;
import org.jspecify.annotations.Nullable;

/**
 * Sends calls to the hosts of their entities. It repeats a call only after a
 * {@link Reply.Redirect}, which proves that the call has not started. The sender in the
 * {@link CallOrder} is the entity that makes a call, or else the thread.
 */
final class EntityCaller {

	/**
	 * An attempt with less time would end with an unknown outcome instead of a clear one.
	 */
	private static final long SHORTEST_ATTEMPT_MS = 50;

	/** Their pauses take less than 10 ms. */
	private static final int ATTEMPTS_IN_SPLIT = 5;

	private final Notices notices;

	private final Timer timer;

	private final Map<String, CalledType> types = new ConcurrentHashMap<>();

	private final CallOrder<Attempts> order = new CallOrder<>(new SecureRandom().nextLong());

	/** The calls that wait for their next attempt. */
	private final Set<Attempts> pausing = ConcurrentHashMap.newKeySet();

	private final AtomicLong pausingBytes = new AtomicLong();

	private final EntityNetwork network;

	private final EntitySettings settings;

	private final Executor executor;

	private final @Nullable MessageObserver observer;

	private volatile boolean stopping;

	private volatile boolean closed;

	EntityCaller(EntityNetwork network, EntitySettings settings, Executor executor, @Nullable MessageObserver observer,
			Notices notices, Timer timer) {
		this.notices = notices;
		this.timer = timer;
		this.network = network;
		this.settings = settings;
		this.executor = executor;
		this.observer = observer;
	}

	/** See {@link EntityRuntime#call}. */
	CompletableFuture<byte @Nullable []> call(EntityCall call) {
		try {
			call.chain().check(call.entity());
		}
		catch (EntityCycleException ex) {
			return CompletableFuture.failedFuture(ex);
		}
		Attempts attempts = new Attempts(call);
		attempts.send();
		return attempts.result;
	}

	/**
	 * This node goes out of service, so no call waits for a host that has yet to start.
	 */
	void onStopping() {
		this.stopping = true;
	}

	void close() {
		this.closed = true;
		this.pausing.forEach(Attempts::resume);
	}

	private record CalledType(Routes routes, AtomicLong pausingBytes) {
	}

	private final class Attempts implements Consumer<Reply> {

		private final CompletableFuture<byte @Nullable []> result = new CompletableFuture<>();

		private final long deadline = Timer.now() + EntityCaller.this.settings.timeout().toMillis();

		private final EntityCall call;

		private final int shard;

		private final CalledType type;

		private final MessageObserver.@Nullable Sending observation;

		private final CallOrder.Place<Attempts> place;

		private Ticket ticket = Ticket.NONE;

		private @Nullable NodeId host;

		private int count;

		private Attempts(EntityCall call) {
			this.call = call;
			this.shard = Shards.of(call.entity().id());
			this.type = EntityCaller.this.types.computeIfAbsent(call.entity().type(),
					(name) -> new CalledType(new Routes(name), new AtomicLong()));
			MessageObserver observer = EntityCaller.this.observer;
			this.observation = (observer != null) ? observer
				.sending(new MessageObserver.OutgoingMessage(Objects.requireNonNullElse(route(), hosts().self()),
						call.method(), MessageNames.of(Arguments.class), true, Map.of()))
					: null;
			CallChain.Frame frame = CallChain.frame();
			Object sender = (frame != null) ? frame.entity() : Thread.currentThread();
			this.place = EntityCaller.this.order.add(Map.entry(sender, call.entity()), this);
		}

		private @Nullable NodeId route() {
			return this.type.routes().choose(this.shard, hosts());
		}

		private Hosts hosts() {
			return EntityCaller.this.network.hosts(this.call.entity().type());
		}

		/** Makes an attempt, and then those of the calls that have waited for it. */
		private void send() {
			Attempts next = attempt();
			while (next != null && next.endPause()) {
				next = next.attempt();
			}
		}

		private @Nullable Attempts attempt() {
			long left = this.deadline - Timer.now();
			KeyDelay delay = EntityCaller.this.network.delay();
			this.host = route();
			if (EntityCaller.this.closed || this.result.isDone()) {
				notCalled(Reason.STOPPED, this.result.isDone() ? "the call was cancelled" : "this member has stopped");
			}
			else if (left < SHORTEST_ATTEMPT_MS || (delay != null && delay.outlasts(left))) {
				notCalled(Reason.NO_ROUTEE,
						((delay != null) ? delay.describe() : whyNoHost()) + " (clusterboot.entities.timeout is "
								+ EntityCaller.this.settings.timeout().toMillis() + " ms)");
			}
			else if (!EntityCaller.this.order.maySend(this.place, this.host)) {
				// an earlier call resumes it, at the latest at that call's deadline
				return (pause() && EntityCaller.this.order.maySend(this.place, route())) ? this : null;
			}
			else if (this.host == null) {
				onRedirect(null);
			}
			else {
				this.ticket = EntityCaller.this.order.onSending(this.place, this.host);
				try {
					EntityCaller.this.network.send(this.host, this.call, this.ticket,
							(this.observation != null) ? this.observation.headers() : Map.of(), left, this);
				}
				catch (RuntimeException ex) {
					// later calls would wait for this one indefinitely
					fail(ex);
				}
				return EntityCaller.this.order.onSent(this.place);
			}
			return null;
		}

		private String whyNoHost() {
			if (!EntityCaller.this.network.isMember()) {
				return "this node is in no cluster, or the application has not started";
			}
			if (this.host != null && this.count == 0) {
				return "it has waited for an earlier call of the same thread or entity";
			}
			if (this.host != null) {
				return "no member has accepted the call. The last member that was tried, " + this.host.address()
						+ ", has no lease from a leader, is draining, accepts no connection, or refers to an owner that this member cannot reach";
			}
			return hosts().all().isEmpty() ? "no member hosts that type"
					: "no host of that type is reachable and UP, or all are on standby";
		}

		@Override
		public void accept(Reply reply) {
			if (reply instanceof Reply.Value value) {
				end(null);
				this.result.complete(value.bytes());
			}
			else if (reply instanceof Reply.Failure failure) {
				fail(failure.type().equals(EntityCycleException.class.getName())
						? new EntityCycleException(failure.message())
						: new HandlerFailedException(Objects.requireNonNull(this.host), this.call.method(),
								failure.type(), failure.message(), List.of(), failure.details()));
			}
			else if (reply instanceof Reply.Undelivered undelivered) {
				fail(new UndeliveredException(undelivered.reason(), undelivered.detail(), undelivered.mayBeHandled()));
			}
			else {
				EntityCaller.this.order.onRedirect(this.place);
				if (this.ticket.previous() == 0) {
					onRedirect(((Reply.Redirect) reply).holder());
				}
				else {
					// the host may only miss the earlier call, so the route stays
					send();
				}
			}
		}

		private void onRedirect(@Nullable NodeAddress holder) {
			this.type.routes().onRedirect(this.shard, holder);
			if (EntityCaller.this.stopping && holder == null
					&& (this.host == null || this.host.equals(hosts().self()))) {
				notCalled(Reason.STOPPED, "this member is shutting down, and knows no other host");
				return;
			}
			// a host that still reaches the leader would have taken the call by now
			if (this.count >= ATTEMPTS_IN_SPLIT && EntityCaller.this.network.isCutOff()) {
				notCalled(Reason.NO_ROUTEE, "this member is on a side of a split that has no leader");
				return;
			}
			long pause = Math.min(Routes.pauseAfter(++this.count), this.deadline - Timer.now());
			if (pause <= 0) {
				send();
			}
			else if (pause()) {
				EntityCaller.this.timer.after(pause, this::onPauseEnded);
			}
		}

		/** Leaves the timer, because an attempt may complete the future of the caller. */
		private void onPauseEnded() {
			try {
				EntityCaller.this.executor.execute(this::resume);
			}
			catch (OutOfMemoryError ex) {
				// the executor keeps the task, and runs it with the next one
				EntityCaller.this.notices.warn("entities.no-thread", EntityWorkers.describeNoThread(ex));
			}
		}

		/** Returns false if the call has failed instead. */
		private boolean pause() {
			long before = this.type.pausingBytes().get();
			if (before > 0 && EntityCaller.this.settings.limits()
				.freeBytes(before, EntityCaller.this.pausingBytes.get()) <= 0) {
				notCalled(Reason.QUEUE_FULL,
						"calls of " + before + " bytes already wait for a host (clusterboot.entities.queue-size)");
				return false;
			}
			countBytes(this.call.bytes(Map.of()));
			EntityCaller.this.pausing.add(this);
			if (EntityCaller.this.closed) {
				resume();
			}
			return true;
		}

		private void resume() {
			if (endPause()) {
				send();
			}
		}

		private boolean endPause() {
			boolean paused = EntityCaller.this.pausing.remove(this);
			countBytes(paused ? -this.call.bytes(Map.of()) : 0);
			return paused;
		}

		private void countBytes(int change) {
			this.type.pausingBytes().addAndGet(change);
			EntityCaller.this.pausingBytes.addAndGet(change);
		}

		private void notCalled(Reason reason, String cause) {
			fail(new UndeliveredException(reason, this.call.entity() + " was not called: " + cause, false));
		}

		private void fail(RuntimeException failure) {
			end(failure);
			this.result.completeExceptionally(failure);
		}

		private void end(@Nullable RuntimeException failure) {
			Attempts next = EntityCaller.this.order.onEnded(this.place);
			if (next != null && EntityCaller.this.pausing.contains(next)) {
				EntityCaller.this.executor.execute(next::resume);
			}
			if (this.observation != null) {
				try {
					this.observation.ended(failure);
				}
				catch (RuntimeException ex) {
					EntityCaller.this.notices
						.warn("entities.observation-failed",
								"The observation of a message failed: " + Printable.clause(ex)
										+ ". The message is not affected, but its trace or its metrics may be missing",
								ex);
				}
			}
		}

	}

}
