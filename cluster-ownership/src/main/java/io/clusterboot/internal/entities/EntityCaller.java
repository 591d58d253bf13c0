package io.clusterboot.internal.entities;

import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.entities.EntityCycleException;
import io.clusterboot.internal.entities.protocol.Hosts;
import io.clusterboot.internal.entities.protocol.Reply;
import io.clusterboot.internal.entities.protocol.Routes;
import io.clusterboot.internal.entities.protocol.Shards;
import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.logging.RateLimitedLog;
import io.clusterboot.internal.messaging.Arguments;
import io.clusterboot.internal.runtime.KeyDelay;
import io.clusterboot.messaging.HandlerFailedException;
import io.clusterboot.messaging.MessageNames;
import io.clusterboot.messaging.MessageObserver;
import io.clusterboot.messaging.UndeliveredException;
import io.clusterboot.messaging.UndeliveredException.Reason;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;

/**
 * Sends calls to the hosts of their entities. It repeats a call only after a
 * {@link Reply.Redirect}, which proves that the call has not started.
 */
final class EntityCaller {

	/**
	 * An attempt with less time would end with an unknown outcome instead of a clear one.
	 */
	private static final long SHORTEST_ATTEMPT_MS = 50;

	private final RateLimitedLog log = new RateLimitedLog(Loggers.ENTITIES);

	private final Map<String, CalledType> types = new ConcurrentHashMap<>();

	/** The calls between two attempts. */
	private final Set<Attempts> pausing = ConcurrentHashMap.newKeySet();

	private final AtomicLong pausingBytes = new AtomicLong();

	private final EntityNetwork network;

	private final EntitySettings settings;

	private final Executor executor;

	private final @Nullable MessageObserver observer;

	private volatile boolean stopping;

	private volatile boolean closed;

	EntityCaller(EntityNetwork network, EntitySettings settings, Executor executor,
			@Nullable MessageObserver observer) {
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

		private final long deadline = EntityWorkers.now() + EntityCaller.this.settings.timeout().toMillis();

		private final EntityCall call;

		private final int shard;

		private final CalledType type;

		private final MessageObserver.@Nullable Sending observation;

		private @Nullable NodeId host;

		private int count;

		private Attempts(EntityCall call) {
			this.call = call;
			this.shard = Shards.of(call.entity().id());
			this.type = EntityCaller.this.types.computeIfAbsent(call.entity().type(),
					(name) -> new CalledType(new Routes(name), new AtomicLong()));
			MessageObserver observer = EntityCaller.this.observer;
			this.observation = (observer != null) ? observer.sending(new MessageObserver.OutgoingMessage(
					Objects.requireNonNullElse(this.type.routes().choose(this.shard, hosts()), hosts().self()),
					call.method(), MessageNames.of(Arguments.class), true, Map.of())) : null;
		}

		private Hosts hosts() {
			return EntityCaller.this.network.hosts(this.call.entity().type());
		}

		private void send() {
			long left = this.deadline - EntityWorkers.now();
			this.count++;
			KeyDelay delay = EntityCaller.this.network.delay();
			this.host = this.type.routes().choose(this.shard, hosts());
			if (EntityCaller.this.closed || this.result.isDone()) {
				notCalled(Reason.STOPPED, this.result.isDone() ? "the call was cancelled" : "this node has stopped");
			}
			else if (left < SHORTEST_ATTEMPT_MS || (delay != null && delay.outlasts(left))) {
				notCalled(Reason.NO_ROUTEE,
						((delay != null) ? delay.describe() : whyNoHost()) + " (clusterboot.entities.timeout is "
								+ EntityCaller.this.settings.timeout().toMillis() + " ms)");
			}
			else if (this.host == null) {
				accept(new Reply.Redirect(null));
			}
			else {
				EntityCaller.this.network.send(this.host, this.call,
						(this.observation != null) ? this.observation.headers() : Map.of(), left, this);
			}
		}

		private String whyNoHost() {
			if (this.host != null) {
				return "no host has taken the call. The last choice, " + this.host.address()
						+ ", has no lease from a leader, drains, accepts no connection, or names a holder that this node cannot reach";
			}
			if (!EntityCaller.this.network.isMember()) {
				return "this node is in no cluster";
			}
			return hosts().all().isEmpty() ? "no member hosts that type"
					: "no host of that type is reachable and UP, or all are on standby";
		}

		@Override
		public void accept(Reply reply) {
			if (reply instanceof Reply.Value value) {
				endObservation(null);
				this.result.complete(value.bytes());
			}
			else if (reply instanceof Reply.Failure failure) {
				fail(failure.type().equals(EntityCycleException.class.getName())
						? new EntityCycleException(failure.message())
						: new HandlerFailedException(Objects.requireNonNull(this.host), this.call.method(),
								failure.type(), failure.message()));
			}
			else if (reply instanceof Reply.Undelivered undelivered) {
				fail(new UndeliveredException(undelivered.reason(), undelivered.detail(), undelivered.mayBeHandled()));
			}
			else {
				onRedirect(((Reply.Redirect) reply).holder());
			}
		}

		private void onRedirect(@Nullable NodeAddress holder) {
			this.type.routes().onRedirect(this.shard, holder);
			if (EntityCaller.this.stopping && holder == null
					&& (this.host == null || this.host.equals(hosts().self()))) {
				notCalled(Reason.STOPPED, "this node goes out of service, and knows no other host");
				return;
			}
			long pause = Math.min(Routes.pauseAfter(this.count), this.deadline - EntityWorkers.now());
			if (pause <= 0) {
				send();
				return;
			}
			long before = this.type.pausingBytes().get();
			if (before > 0 && EntityCaller.this.settings.limits()
				.freeBytes(before, EntityCaller.this.pausingBytes.get()) <= 0) {
				notCalled(Reason.QUEUE_FULL,
						"calls of " + before + " bytes already wait for a host (clusterboot.entities.queue-size)");
				return;
			}
			countBytes(this.call.bytes(Map.of()));
			EntityCaller.this.pausing.add(this);
			CompletableFuture.delayedExecutor(pause, TimeUnit.MILLISECONDS, EntityCaller.this.executor)
				.execute(this::resume);
			if (EntityCaller.this.closed) {
				resume();
			}
		}

		private void resume() {
			if (EntityCaller.this.pausing.remove(this)) {
				countBytes(-this.call.bytes(Map.of()));
				send();
			}
		}

		private void countBytes(int change) {
			this.type.pausingBytes().addAndGet(change);
			EntityCaller.this.pausingBytes.addAndGet(change);
		}

		private void notCalled(Reason reason, String cause) {
			fail(new UndeliveredException(reason, this.call.entity() + " was not called: " + cause, false));
		}

		private void fail(RuntimeException failure) {
			endObservation(failure);
			this.result.completeExceptionally(failure);
		}

		private void endObservation(@Nullable RuntimeException failure) {
			if (this.observation != null) {
				try {
					this.observation.ended(failure);
				}
				catch (RuntimeException ex) {
					EntityCaller.this.log.log(Level.WARN, "observer", "The observation of a message failed: " + ex, ex);
				}
			}
		}

	}

}
